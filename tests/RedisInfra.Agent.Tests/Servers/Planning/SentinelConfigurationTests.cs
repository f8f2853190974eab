using RedisInfra.Agent.Servers.Planning;

namespace RedisInfra.Agent.Tests.Servers.Planning;

public sealed class SentinelConfigurationTests
{
    private const string Rename = "sentinel rename-command cache ";
    private const string Declared = $"{Rename}SUBSCRIBE PSUBSCRIBE\n";

    [Theory]
    [InlineData($"sentinel myid 1\n{Declared}", "")]
    [InlineData($"{Rename}subscribe psubscribe", "")]
    [InlineData($"{Declared}{Rename}slaveof foo\n{Rename}CONFIG bar", "CONFIG SLAVEOF")]
    [InlineData($"{Declared}{Rename}SLAVEOF an \"odd name", "SLAVEOF")]
    [InlineData($"{Rename}SUBSCRIBE foo", "SUBSCRIBE")]
    [InlineData("sentinel myid 1", "SUBSCRIBE")]
    public void RenamedCommands_Always_AreThoseThatDifferFromTheDeclaration(string current, string commands) =>
        Assert.Equal(commands, string.Join(' ', SentinelConfiguration.RenamedCommands(Declared, current)));
}
