namespace RedisInfra.Provider.Tests;

/// <summary>Counts the calls that reach the fakes, as if each took one round trip. It uses no clock.</summary>
internal sealed class CallMeter
{
    private static readonly AsyncLocal<CallMeter?> s_current = new();
    private int _open;

    /// <summary>The calls that list objects.</summary>
    public int Lists { get; private set; }

    /// <summary>The length of the longest chain of calls in which each began after the one before had ended.</summary>
    public int Depth { get; private set; }

    public int MostAtOnce { get; private set; }

    /// <summary>Runs the work as if on one thread, so that calls end in the order in which they began.</summary>
    public static async Task<CallMeter> OfAsync(Func<Task> work)
    {
        var meter = s_current.Value = new CallMeter();
        await await new TaskFactory(new ConcurrentExclusiveSchedulerPair().ExclusiveScheduler).StartNew(work);
        return meter;
    }

    public static async Task CountAsync(bool isList = false)
    {
        if (s_current.Value is not { } meter)
            return;
        var depth = meter.Depth + 1;
        meter.Lists += isList ? 1 : 0;
        meter.MostAtOnce = Math.Max(meter.MostAtOnce, ++meter._open);
        await Task.Yield();
        meter._open--;
        meter.Depth = Math.Max(meter.Depth, depth);
    }
}
