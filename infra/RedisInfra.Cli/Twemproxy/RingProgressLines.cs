using RedisInfra.Admin.Twemproxy.Moving;
using RedisInfra.Cli.Cluster.Commands;

namespace RedisInfra.Cli.Twemproxy;

/// <summary>A line for each step of a move, and one every few seconds.</summary>
internal sealed class RingProgressLines(CommandOutput output, TimeProvider time)
{
    private static readonly TimeSpan s_between = TimeSpan.FromSeconds(2);
    private readonly Lock _lock = new();
    private string _step = "";
    private long _last;

    public void Show(RingMoveProgress progress)
    {
        lock (_lock)
        {
            if (progress.Step == _step && time.GetElapsedTime(_last) < s_between)
                return;

            _step = progress.Step;
            _last = time.GetTimestamp();
        }

        output.Say($"{progress}");
    }
}
