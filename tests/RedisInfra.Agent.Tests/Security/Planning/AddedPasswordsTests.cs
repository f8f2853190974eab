using RedisInfra.Agent.Security.Planning;
using RedisInfra.Contract.Security;

namespace RedisInfra.Agent.Tests.Security.Planning;

public sealed class AddedPasswordsTests
{
    /// <param name="story">What the agent sees, one after another: a digest or "-" for none, and the revision.</param>
    [Theory]
    [InlineData("a1", "a")]
    [InlineData("a1 b1 c1", "c b a")]
    [InlineData("a1 b1 a1", "a b")]
    [InlineData("a1 -1", "a")]
    [InlineData("a1 b1 c2", "c")]
    [InlineData("a1 b1 -2", "")]
    // The kubelet shows the new revision before the new value.
    [InlineData("a1 a2 b2", "b")]
    public void Next_ValuesOfTheSecret_AreOnlyWithdrawnByANewRevision(string story, string accepted)
    {
        IReadOnlyList<AddedPasswords>? known = null;

        foreach (var seen in story.Split(' '))
            known = AddedPasswords.Next(known, [Mounted(seen[0] == '-' ? null : seen[..1], revision: seen[1..])]);

        Assert.Equal(accepted, Assert.Single(known!).AclWords);
    }

    [Fact]
    public void Next_ManyValues_KeepsOnlyTheNewest()
    {
        var known = Enumerable.Range(0, 100).Aggregate(
            (IReadOnlyList<AddedPasswords>?)null, (old, value) => AddedPasswords.Next(old, [Mounted($"{value}")]));

        Assert.Equal(string.Join(' ', Enumerable.Range(79, 21).Reverse()), known![0].AclWords);
    }

    [Fact]
    public void Next_UserHasNoSecretAnyMore_ForgetsItsPasswords() =>
        Assert.Null(AddedPasswords.Next(AddedPasswords.Next(null, [Mounted("a")]), []));

    private static MountedPassword Mounted(string? digest, string revision = "") =>
        new(new PasswordSource("app", "shop", "redis") { Revision = revision }, digest);
}
