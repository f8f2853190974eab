using System.Diagnostics;
using System.Text;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Engine;

namespace Lab.Tests.Harness;

/// <summary>The command line as a process of its own: what it wrote, and how it ended.</summary>
internal sealed class CliRun : IAsyncDisposable
{
    private readonly Process _process;
    private readonly StringBuilder _text = new();
    private readonly Task _reading;

    public CliRun(string program, IEnumerable<string> arguments, IReadOnlyDictionary<string, string?> environment)
    {
        var start = new ProcessStartInfo(program, arguments)
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment = { [PulumiSdk.Variable] = PulumiSdk.Current.Name },
        };
        foreach (var (name, value) in environment)
            start.Environment[name] = value;

        _process = Process.Start(start)!;
        _process.StandardInput.Close();
        _reading = Task.WhenAll(ReadAsync(_process.StandardOutput), ReadAsync(_process.StandardError));
    }

    public static string Launcher { get; } = Path.Combine(Repository.Root, "redisinfra");

    public int Id => _process.Id;

    public bool HasExited => _process.HasExited;

    /// <summary>Both streams so far, in the order in which lines came.</summary>
    public string Text
    {
        get
        {
            lock (_text)
            {
                return _text.ToString();
            }
        }
    }

    public async Task<CliResult> EndAsync(TimeSpan limit)
    {
        using var deadline = new CancellationTokenSource(limit);
        try
        {
            await _process.WaitForExitAsync(deadline.Token);
            await _reading.WaitAsync(deadline.Token);
        }
        catch (OperationCanceledException)
        {
            await KillAsync();
            Assert.Fail($"not ended within {limit.TotalSeconds:0} s:\n{Text}");
        }

        return new CliResult(_process.ExitCode, Text);
    }

    /// <summary>Until it wrote this, or ended.</summary>
    public Task WaitForAsync(string text, TimeSpan limit) =>
        Poll.UntilAsync(() => Task.FromResult(HasExited || Text.Contains(text, StringComparison.Ordinal)), limit,
            () => $"\"{text}\" in:\n{Text}");

    /// <summary>Stops the process below it whose command line has this text, until the result is called.</summary>
    public async Task<Func<Task>> SuspendAsync(string text)
    {
        var id = Below(Id).First(one => File.ReadAllText($"/proc/{one}/cmdline").Contains(text));
        await SignalAsync("STOP", id);
        return () => SignalAsync("CONT", id);
    }

    /// <summary>As Ctrl-C, which a process that was started in the background ignores.</summary>
    public Task InterruptAsync() => SignalAsync("TERM", Id);

    /// <summary>kill -9: this process alone, as an operator or the system would.</summary>
    public async Task KillAsync()
    {
        if (!_process.HasExited)
            _process.Kill();

        await _process.WaitForExitAsync();
    }

    /// <summary>The same for the engine and the providers, too, as when the machine fails.</summary>
    public Task KillAllAsync()
    {
        _process.Kill(entireProcessTree: true);
        return _process.WaitForExitAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await KillAsync();
        _process.Dispose();
    }

    private static IEnumerable<int> Below(int parent) =>
        from thread in Directory.GetDirectories($"/proc/{parent}/task")
        from child in File.ReadAllText($"{thread}/children").Split(' ', StringSplitOptions.RemoveEmptyEntries)
        from id in Below(int.Parse(child)).Prepend(int.Parse(child))
        select id;

    private static async Task SignalAsync(string signal, int id)
    {
        using var kill = Process.Start("kill", ["-s", signal, $"{id}"]);
        await kill.WaitForExitAsync();
        Assert.Equal(0, kill.ExitCode);
    }

    private async Task ReadAsync(StreamReader reader)
    {
        while (await reader.ReadLineAsync() is { } line)
        {
            lock (_text)
            {
                _text.AppendLine(line);
            }
        }
    }
}
