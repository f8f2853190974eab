using System.Diagnostics;
using System.Net.Sockets;

namespace Redis.Tests.Harness;

/// <summary>One server process in a folder of its own. Killed by its process id.</summary>
public sealed class RedisServer : IDisposable
{
    /// <summary>The test runner only shows the first lines of a failure.</summary>
    private const int QuotedLogLines = 16;

    private readonly ServerBuild _build;
    private readonly string[] _arguments;
    private readonly Lock _lock = new();
    private Process _process;
    private bool _isKilled;
    private bool _isKeptRunning;

    private RedisServer(ServerBuild build, string folder, int port, string[] arguments)
    {
        (_build, Folder, Port, _arguments) = (build, folder, port, arguments);
        _process = Launch();
    }

    public string Folder { get; }

    public int Port { get; }

    public static RedisServer Start(string folder, int port, params string[] arguments) =>
        Start(TestServers.System, folder, port, arguments);

    /// <summary>A server of a version that <see cref="TestServers"/> knows.</summary>
    public static RedisServer Start(string version, string folder, int port, params string[] arguments)
    {
        Directory.CreateDirectory(folder);
        return new RedisServer(new ServerBuild(version), folder, port, arguments);
    }

    public static string FindOnPath(string program)
    {
        foreach (var folder in (Environment.GetEnvironmentVariable("PATH") ?? "").Split(':'))
        {
            var path = Path.Combine(folder, program);
            if (folder.Length > 0 && File.Exists(path))
                return path;
        }
        throw new InvalidOperationException($"{program} isn't on the PATH. These tests run real servers: "
            + "install Debian's packages redis-server and redis-tools, without starting the service");
    }

    public async Task WaitUntilListeningAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            try
            {
                using var client = new TcpClient();
                await client.ConnectAsync("127.0.0.1", Port, cancellationToken);
                return;
            }
            catch (SocketException)
            {
                if (_process.HasExited)
                    throw DescribeExit();

                await Task.Delay(10, cancellationToken);
            }
        }
    }

    /// <summary>The failure for a server that has ended although the test hasn't killed it; otherwise null.</summary>
    public Exception? FindUnexpectedExit()
    {
        lock (_lock)
            return _isKilled || _isKeptRunning || !_process.HasExited ? null : DescribeExit();
    }

    public void Kill()
    {
        lock (_lock)
        {
            _isKilled = true;
            if (_process.HasExited)
                return;
            _process.Kill();
            _process.WaitForExit();
        }
    }

    /// <summary>
    /// Starts it again whenever it ends by itself, as Kubernetes does. Redis 7.0 fails an assertion when a link of the
    /// cluster bus with TLS is closed at a certain moment, which happens on a busy machine.
    /// </summary>
    public void KeepRunning()
    {
        _isKeptRunning = true;
        _ = RunAsync(_process);

        // Not in a handler of Process.Exited: it runs inside of a lock that WaitForExit needs, too.
        async Task RunAsync(Process process)
        {
            while (true)
            {
                await process.WaitForExitAsync();
                lock (_lock)
                {
                    if (_isKilled || process != _process)
                        return;
                    process = _process = Launch();
                }
            }
        }
    }

    /// <summary>It keeps its sockets and does nothing, until <see cref="Continue"/>.</summary>
    public void Suspend() => Signal(19);

    public void Continue() => Signal(18);

    /// <summary>Again, with other arguments after its own, which count.</summary>
    public void Restart(params string[] more)
    {
        Kill();
        _process.Dispose();
        (_process, _isKilled) = (Launch(more), false);
    }

    /// <summary>Again, and all that it had is gone.</summary>
    public async Task LoseDiskAsync(CancellationToken cancellationToken)
    {
        Kill();
        Directory.Delete(Folder, recursive: true);
        Directory.CreateDirectory(Folder);
        Restart();
        await WaitUntilListeningAsync(cancellationToken);
    }

    public void Dispose()
    {
        Kill();
        _process.Dispose();
    }

    private void Signal(int signal)
    {
        if (Signals.Kill(_process.Id, signal) != 0)
            throw new InvalidOperationException($"no signal to {Port}");
    }

    /// <summary>Also copies the log, because the server's folder is deleted at the end of the test.</summary>
    private Exception DescribeExit()
    {
        var path = Path.Combine(Folder, "log");
        var log = File.Exists(path) ? File.ReadAllLines(path) : [];
        var copy = Path.Combine(Path.GetTempPath(), $"redisinfra-server-{Port}-{_process.Id}.log");
        File.WriteAllLines(copy, log);

        // A crash report names the cause before its stack trace, and then goes on for hundreds of lines.
        var excerpt = log.TakeWhile(line => !line.Contains("STACK TRACE", StringComparison.Ordinal))
            .TakeLast(QuotedLogLines);
        var text = $"The server at port {Port} has ended unexpectedly with exit code {_process.ExitCode} "
            + $"(128 + N means signal N). Its whole log is in {copy}.\n{string.Join('\n', excerpt)}";
        return text.Contains("Address already in use", StringComparison.Ordinal)
            ? new SurroundingsException(text)
            : new InvalidOperationException(text);
    }

    private Process Launch(params string[] more)
    {
        var start = _build.Server([.. _arguments, .. more]);
        start.WorkingDirectory = Folder;
        return Process.Start(start)!;
    }
}
