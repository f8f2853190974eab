namespace RedisInfra.Components.Tests.Servers;

public sealed class ManagedDirectivesTests
{
    [Theory]
    [InlineData("rename-command", "-flushall")]
    [InlineData("rename-command", "`DefaultUser`")]
    [InlineData("tls-port", "`Tls`")]
    [InlineData("bind", "`Clients`")]
    [InlineData("dir", "`Storage`")]
    public void Find_DirectiveWithASubstitute_NamesTheSubstitute(string directive, string substitute) =>
        Assert.Contains(substitute, ManagedDirectives.Create().Find(directive)?.Fix);
}
