namespace RedisInfra.Model.Placement.Spreading;

/// <summary>When the coordinator asks the members next. Times count from any fixed moment. Pure.</summary>
/// <param name="View">A digest of the roles and addresses that the coordinator's server has last reported.</param>
internal sealed record SpreadSchedule(string View, TimeSpan DueAt)
{
    /// <summary>A pod may have moved without any trace in the view, or a replica may have been repaired.</summary>
    private static readonly TimeSpan s_settledPause = TimeSpan.FromHours(1);

    private static readonly TimeSpan s_firstWaitPause = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan s_maxWaitPause = TimeSpan.FromMinutes(10);

    /// <summary>A failed switchover pauses the writes of its shard for up to 10 s, so it is repeated rarely.</summary>
    private static readonly TimeSpan s_firstOrderPause = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan s_maxOrderPause = TimeSpan.FromHours(6);

    /// <summary>The schedule of an agent that isn't the coordinator. Any view starts a new schedule.</summary>
    public static SpreadSchedule None { get; } = new("", TimeSpan.MaxValue);

    private TimeSpan WaitPause { get; init; } = s_firstWaitPause;

    private TimeSpan OrderPause { get; init; } = s_firstOrderPause;

    /// <summary>After any change, including a successful switchover, the cluster must become calm first.</summary>
    public SpreadSchedule Seen(string view, TimeSpan now) =>
        view == View ? this : new(view, now + SpreadPlanner.CalmTime);

    public SpreadSchedule After(SpreadDecision decision, TimeSpan now) => decision switch
    {
        SpreadDecision.Wait => this with { DueAt = now + WaitPause, WaitPause = Doubled(WaitPause, s_maxWaitPause) },
        SpreadDecision.SwitchOver =>
            this with { DueAt = now + OrderPause, OrderPause = Doubled(OrderPause, s_maxOrderPause) },
        _ => new(View, now + s_settledPause),
    };

    private static TimeSpan Doubled(TimeSpan pause, TimeSpan max) => 2 * pause < max ? 2 * pause : max;
}
