using System.Diagnostics;
using Redis.Tests.Servers;
using RedisInfra.Components;

namespace Redis.Tests.Scripts;

/// <summary>The pods' pulse.sh beside a server on loopback.</summary>
public sealed class PulseScriptTests : IDisposable
{
    private readonly CancellationTokenSource _deadline = new(TimeSpan.FromSeconds(60));
    private readonly string _folder = ServerFolder.Create("redisinfra-pulse-");
    private readonly int _port = FreePorts.Next();
    private readonly int _pulsePort = FreePorts.Next();
    private readonly RedisServer _server;
    private Process? _pulse;

    public PulseScriptTests() => _server = RedisServer.Start(
        _folder, _port, "--port", $"{_port}", "--save", "", "--enable-debug-command", "yes");

    public void Dispose()
    {
        _server.Dispose();
        _pulse?.Kill(entireProcessTree: true);
        _pulse?.Dispose();
        Directory.Delete(_folder, recursive: true);
        _deadline.Dispose();
    }

    [Fact]
    public async Task Port_IsOpenWhileTheServerIsReady()
    {
        await StartAsync();
        await UntilAsync(open: true);

        _server.Suspend();
        await UntilAsync(open: false);
        _server.Continue();
        await UntilAsync(open: true);

        await CliAsync("REPLICAOF", "127.0.0.1", "1");
        await UntilAsync(open: false);
        await CliAsync("REPLICAOF", "NO", "ONE");
        await UntilAsync(open: true);

        Assert.Equal(
            "ready,not ready: the server does not answer,ready,not ready: no link to the master,ready",
            string.Join(',', Log()));
    }

    [Fact]
    public async Task Port_OfAServerThatIsLoading_IsClosedAndTheServerLives()
    {
        await _server.WaitUntilListeningAsync(_deadline.Token);
        await CliAsync("DEBUG", "POPULATE", "2000");
        await CliAsync("SAVE");
        _server.Restart("--key-load-delay", "20000", "--loading-process-events-interval-bytes", "1024");

        await StartAsync();
        while (Log() is not [.., "not ready: LOADING Redis is loading the dataset in memory"])
            await Task.Delay(50, _deadline.Token);
    }

    [Fact]
    public async Task Server_ThatIsSilent_IsKilled_AndThePulseEndsWithIt()
    {
        await StartAsync(text => text.Replace("sleep 5", "sleep 0.2"));
        await UntilAsync(open: true);

        _server.Suspend();
        await _pulse!.WaitForExitAsync(_deadline.Token);
        Assert.Equal("the server has not answered for 60 s: it is killed", Log()[^1]);
        await UntilAsync(open: false);
    }

    private async Task StartAsync(Func<string, string>? alter = null)
    {
        await _server.WaitUntilListeningAsync(_deadline.Token);
        var info = await CliAsync("INFO", "server");
        var id = info.Split('\n').First(line => line.StartsWith("process_id:", StringComparison.Ordinal));
        var script = Path.Combine(_folder, "pulse.sh");
        var text = WholeScript.Of(ScriptPods.Shared, "pulse.sh")
            .Replace($"{ContainerParts.HealthPort}", $"{_pulsePort}")
            .Replace("sh /etc/redisinfra/cli.sh", "redis-cli")
            .Replace("sh /etc/redisinfra/drift.sh", "true") // AccessScriptTests runs it.
            .Replace("/run/redisinfra", _folder);
        await File.WriteAllTextAsync(script, alter?.Invoke(text) ?? text);
        _pulse = Process.Start(
            "sh", ["-c", $"exec sh {script} {id.Split(':')[1].Trim()} {_port} replication > {_folder}/pulse.log 2>&1"]);
    }

    private async Task UntilAsync(bool open)
    {
        while (PulsePort.IsOpen("127.0.0.1", _pulsePort) != open)
            await Task.Delay(50, _deadline.Token);
    }

    private string[] Log()
    {
        var log = Path.Combine(_folder, "pulse.log");
        return File.Exists(log) ? File.ReadAllLines(log) : [];
    }

    private Task<string> CliAsync(params string[] command) =>
        RedisCli.RunAsync(_deadline.Token, ["-p", $"{_port}", .. command]);
}
