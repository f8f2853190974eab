using System.Diagnostics;
using System.Text;
using RedisInfra.Bench.Cluster;

namespace Redis.Tests.Cluster.Migration;

/// <summary>A move in a process of its own, which tells when it begins to move slots.</summary>
internal sealed class MovingProcess : IDisposable
{
    private readonly TaskCompletionSource _moving = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly StringBuilder _output = new();
    private readonly Process _process;

    private MovingProcess(ClusterStep step)
    {
        var start = step.Command(AppContext.BaseDirectory);
        start.RedirectStandardOutput = true;
        start.RedirectStandardError = true;
        // A runtime that is killed would leave a socket in the temporary folder.
        start.Environment["DOTNET_EnableDiagnostics"] = "0";
        _process = Process.Start(start)!;
        _process.OutputDataReceived += (_, line) => Hear(line.Data);
        _process.ErrorDataReceived += (_, line) => Hear(line.Data);
        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();
    }

    public bool HasEnded => _process.HasExited;

    /// <summary>All that it has written.</summary>
    public string Output
    {
        get
        {
            lock (_output)
                return $"{_output}";
        }
    }

    public static MovingProcess Start(ClusterStep step) => new(step);

    /// <summary>Runs to the end, which has to be a good one; gives what it said.</summary>
    public static async Task<string> CompleteAsync(ClusterStep step, CancellationToken cancellationToken)
    {
        using var process = Start(step);
        var exit = await process.EndAsync(cancellationToken);
        Assert.True(exit == 0, $"{string.Join(' ', step.Arguments)}: {exit}\n{process.Output}");
        return process.Output;
    }

    /// <summary>Until it has said that slots move now, or has ended.</summary>
    public async Task MovingAsync(CancellationToken cancellationToken) =>
        await Task.WhenAny(_moving.Task, _process.WaitForExitAsync(cancellationToken)).WaitAsync(cancellationToken);

    /// <summary>kill -9; whether it was still there to be killed.</summary>
    public async Task<bool> KillAsync(CancellationToken cancellationToken)
    {
        const int Killed = 128 + 9;
        _process.Kill();
        return await EndAsync(cancellationToken) == Killed;
    }

    public async Task<int> EndAsync(CancellationToken cancellationToken)
    {
        await _process.WaitForExitAsync(cancellationToken);
        return _process.ExitCode;
    }

    public void Dispose()
    {
        if (!_process.HasExited)
            _process.Kill();
        _process.Dispose();
    }

    private void Hear(string? line)
    {
        if (line is null)
            return;
        lock (_output)
            _output.AppendLine(line);
        if (line.StartsWith("moving ", StringComparison.Ordinal)
            || line.StartsWith("finishing ", StringComparison.Ordinal))
        {
            _moving.TrySetResult();
        }
    }
}
