using RedisInfra.Admin.Servers;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>
/// Runs beside a move: reports its progress several times a second, and cancels the move if it stalls.
/// </summary>
internal sealed class StallGuard(INodes nodes, MoveOptions options, MoveTally tally, MoveStop stop) : IDisposable
{
    private static readonly TimeSpan s_interval = TimeSpan.FromMilliseconds(200);
    private readonly CancellationTokenSource _end = new();

    /// <summary>Runs until <see cref="End"/>.</summary>
    public async Task RunAsync()
    {
        while (!_end.IsCancellationRequested)
        {
            try
            {
                await Task.Delay(s_interval, nodes.Time, _end.Token);
            }
            catch (OperationCanceledException)
            {
                break;
            }
            Report();
            if (tally.Idle > options.StallTimeout)
                stop.Stall($"there was no progress for {options.StallTimeout.TotalSeconds:0} s{Waiting()}");
        }
        Report();
    }

    public void End() => _end.Cancel();

    public void Dispose() => _end.Dispose();

    private string Waiting() => tally.WaitReason is { } reason ? $" ({reason})" : "";

    private void Report()
    {
        if (options.Progress is { } report && tally.Progress() is { } progress)
            report(progress);
    }
}
