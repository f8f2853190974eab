using System.Diagnostics;

namespace RedisInfra.Components.Tests.Zookeeper;

public sealed class StartScriptTests
{
    [Theory]
    [InlineData(null, "[-Xms64m]")]
    [InlineData("-Djute.maxbuffer=4194304 -Xmx9g", "[-Djute.maxbuffer=4194304][-Xmx9g][-Xms64m]")]
    public async Task Start_JvmFlags_ComeBeforeOurOwnArguments(string? flags, string beginning)
    {
        // Without the wait for the agent, and with a program that prints its arguments in place of Java.
        var script = ZookeeperConfig.Scripts["start.sh"]
            .Replace("read -r _ <> /run/redisinfra/gate", "").Replace("exec java", "exec printf '[%s]'");
        var start = new ProcessStartInfo("sh", ["-c", script])
        {
            RedirectStandardOutput = true,
            Environment = { ["CLASSPATH"] = "/lib", ["HEAP_MB"] = "64", ["JVMFLAGS"] = flags },
        };

        using var shell = Process.Start(start)!;

        Assert.StartsWith(beginning, await shell.StandardOutput.ReadToEndAsync());
    }
}
