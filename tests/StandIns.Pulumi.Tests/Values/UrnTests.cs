using Pulumi;

namespace StandIns.Pulumi.Tests.Values;

public sealed class UrnTests
{
    [Fact]
    public void TypeAndName_ChildOfAComponent_AreItsOwn()
    {
        const string urn = "urn:pulumi:dev::prog::a:b:Parent$c:d:Child::name::with colons";
        Assert.Equal("c:d:Child", Urn.Type(urn));
        Assert.Equal("name::with colons", Urn.Name(urn));
        Assert.Throws<ArgumentException>(() => Urn.Type("nonsense"));
        Assert.Throws<ArgumentException>(() => new Urn(""));
    }
}
