using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text;

namespace Lab.Tests.Clients;

/// <summary>What one application has experienced during one operation.</summary>
/// <param name="Errors">The failures that the library has reported.</param>
/// <param name="Stall">The longest time for which any lane had no success.</param>
/// <param name="Exits">How often the process has ended by itself.</param>
internal sealed record Experience(IReadOnlyList<string> Errors, TimeSpan Stall, int Exits)
{
    public string SlowestLane { get; init; } = "";
}

/// <summary>A running <see cref="BenchClient"/>. Like a pod's container, it is started again when it exits.</summary>
internal sealed class BenchApplication(CliProject project, BenchClient client, string mode) : IAsyncDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("redisinfra-bench-").FullName;
    private readonly ConcurrentQueue<Line> _lines = [];
    private readonly ConcurrentQueue<TimeSpan> _exits = [];
    private readonly ConcurrentQueue<string> _errorOutput = [];
    private CancellationTokenSource _stop = new();
    private Task _running = Task.CompletedTask;

    public string Name => mode == "sentinels" ? $"{client.Name}, Sentinels" : client.Name;

    /// <summary>The start of the names of the writer's lists.</summary>
    public string List => $"{client.Name.Replace(' ', '-')}-{mode}";

    /// <summary>The numbers whose writes were acknowledged.</summary>
    public IEnumerable<string> Written =>
        _lines.Where(line => line is { Lane: "writer", IsOk: true }).Select(line => line.Text);

    /// <summary>The last lines of both outputs, for the message of a failure.</summary>
    public string Log => string.Join('\n', [Name, .. _lines.TakeLast(5).Select(Format), .. _errorOutput.TakeLast(20)]);

    /// <summary>A clock that only moves forward.</summary>
    public static TimeSpan Now => Stopwatch.GetElapsedTime(0);

    /// <summary>The entries of a binding Secret, as the variables of an application.</summary>
    public static async Task<Dictionary<string, string>> ReadBindingAsync(CliProject project, string secret) =>
        (await project.GetAsync("Secret", secret))!["data"]!.AsObject().ToDictionary(
            entry => $"REDIS__{entry.Key}",
            entry => Encoding.UTF8.GetString(Convert.FromBase64String($"{entry.Value}")));

    /// <summary>Starts the application with these variables, or restarts it.</summary>
    public async Task StartAsync(IReadOnlyDictionary<string, string> binding)
    {
        await StopAsync();
        await File.WriteAllTextAsync($"{_folder}/ca.crt", binding.GetValueOrDefault("REDIS__certificates"));
        _stop = new();
        _running = KeepRunningAsync(binding, _stop.Token);
    }

    public async Task StopAsync()
    {
        await _stop.CancelAsync();
        await _running;
    }

    /// <summary>Whether the application has lanes, and each of them has succeeded since then.</summary>
    public bool HasWorkedSince(TimeSpan since) => !_lines.IsEmpty
        && _lines.GroupBy(line => line.Lane).All(lane => lane.Any(line => line.IsOk && line.At > since));

    public Experience Between(TimeSpan start, TimeSpan end)
    {
        var errors = _lines.Where(line => !line.IsOk && IsWithin(line.At)).Select(Format);
        var slowest = _lines.GroupBy(line => line.Lane).MaxBy(LongestGap)!;
        return new([.. errors], LongestGap(slowest), _exits.Count(IsWithin)) { SlowestLane = slowest.Key };

        bool IsWithin(TimeSpan at) => start <= at && at <= end;

        TimeSpan LongestGap(IEnumerable<Line> lane)
        {
            TimeSpan[] times = [start, .. lane.Where(line => line.IsOk).Select(line => line.At).Where(IsWithin), end];
            return times.Zip(times[1..], (earlier, later) => later - earlier).Max();
        }
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        _stop.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    private static string Format(Line line) => $"{line.Lane}: {line.Text}";

    private async Task KeepRunningAsync(IReadOnlyDictionary<string, string> binding, CancellationToken stop)
    {
        var command = ClientApp.Inside(project, _folder, [.. client.Command, mode]);
        var start = new ProcessStartInfo(command[0], command[1..])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment = { ["LIST"] = List, ["CA_FILE"] = $"{_folder}/ca.crt" },
        };
        foreach (var (name, value) in binding)
            start.Environment[name] = value;

        while (!stop.IsCancellationRequested)
        {
            using var process = Process.Start(start)!;
            process.OutputDataReceived += (_, output) => Record(output.Data ?? "");
            process.ErrorDataReceived += (_, output) => _errorOutput.Enqueue(output.Data ?? "");
            process.BeginOutputReadLine();
            process.BeginErrorReadLine();
            await using (stop.Register(() => process.Kill(entireProcessTree: true)))
                await process.WaitForExitAsync(CancellationToken.None);
            if (!stop.IsCancellationRequested)
                _exits.Enqueue(Now);
        }
    }

    private void Record(string output)
    {
        if (output.Split(' ', 3) is [var lane, var result and ("ok" or "error"), var text])
            _lines.Enqueue(new(Now, lane, result == "ok", text));
    }

    private sealed record Line(TimeSpan At, string Lane, bool IsOk, string Text);
}
