using RedisInfra.Bench;
using RedisInfra.Cli.Tests.Tools;

namespace RedisInfra.Cli.Tests.Bench;

public sealed class ServerBuildTests
{
    [Theory]
    [InlineData("Redis server v=8.12.0 sha=00000000:1", "redis.conf --cluster-bus-port-protected-mode no")]
    [InlineData("Redis server v=8.8.0 sha=00000000:1", "redis.conf")]
    [InlineData("Valkey server v=9.1.0 sha=00000000:1", "redis.conf")]
    public async Task Server_OfAnyVersion_OnlyAllowsAPlainBusWhereThatIsNeeded(string version, string arguments)
    {
        using var machine = new Machine();
        var program = await machine.AddAsync("server", $"echo '{version}'");
        var build = ServerBuild.System with { ServerProgram = program };

        var command = build.Server(["redis.conf"]);

        Assert.Equal((program, arguments), (command.FileName, string.Join(' ', command.ArgumentList)));
    }
}
