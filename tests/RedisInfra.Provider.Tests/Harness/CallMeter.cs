namespace RedisInfra.Provider.Tests.Harness;

/// <summary>Counts the calls that reach a fake cluster, as if each took one round trip. It uses no clock.</summary>
internal sealed class CallMeter
{
    private int _open;

    /// <summary>The calls that list objects.</summary>
    public int Lists { get; private set; }

    /// <summary>The length of the longest chain of calls in which each began after the one before had ended.</summary>
    public int Depth { get; private set; }

    public int MostAtOnce { get; private set; }

    /// <summary>Runs the work as if on one thread, so that calls end in the order in which they began.</summary>
    public static async Task<CallMeter> OfAsync(FakeKubernetes cluster, Func<Task> work)
    {
        var meter = new CallMeter();
        cluster.Delay = meter.CountAsync;
        await await new TaskFactory(new ConcurrentExclusiveSchedulerPair().ExclusiveScheduler).StartNew(work);
        return meter;
    }

    private async Task CountAsync(FakeKubernetes.Request request)
    {
        var depth = Depth + 1;
        Lists += request.Verb == "list" ? 1 : 0;
        MostAtOnce = Math.Max(MostAtOnce, ++_open);
        await Task.Yield();
        _open--;
        Depth = Math.Max(Depth, depth);
    }
}
