using System.Diagnostics;
using RedisInfra.Contract.Backups.Format;

namespace Redis.Tests.Takeover;

/// <summary><c>redisinfra inspect</c> as a process, for servers outside of Kubernetes.</summary>
public sealed class InspectTests : TakeoverFixture
{
    [Theory]
    [InlineData("right-password", true, "topology: standalone")]
    [InlineData("wrong-password", false, "error: RI")]
    public async Task Inspect_NodesWithAPassword_NeverPrintsIt(string password, bool succeeds, string expected)
    {
        await using var old = await StartAsync(BackupTopology.Standalone);
        await old.SendAsync(0, "CONFIG SET requirepass right-password");

        var (exitCode, output) = await InspectAsync("--nodes", $"127.0.0.1:{old[0].Port}", "--password", password);

        Assert.Contains(expected, output);
        Assert.Equal(succeeds, exitCode == 0);
        Assert.DoesNotContain(password, output);
    }

    private async Task<(int ExitCode, string Output)> InspectAsync(params string[] options)
    {
        var program = Path.Combine(AppContext.BaseDirectory, "redisinfra.dll");
        var start = new ProcessStartInfo("dotnet", [program, "inspect", .. options])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        var result = await Process.RunAndCaptureTextAsync(start, Token);
        return (result.ExitStatus.ExitCode, result.StandardOutput + result.StandardError);
    }
}
