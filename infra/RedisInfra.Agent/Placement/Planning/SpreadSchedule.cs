namespace RedisInfra.Agent.Placement.Planning;

/// <summary>When the coordinator asks the members next. Times count from any fixed moment. Pure.</summary>
/// <param name="View">A digest of the roles and addresses that the coordinator's server has last reported.</param>
internal sealed record SpreadSchedule(string View, TimeSpan DueAt)
{
    /// <summary>A pod may have moved without any trace in the view, or a replica may have been repaired.</summary>
    private static readonly TimeSpan s_settledPause = TimeSpan.FromHours(1);

    /// <summary>
    /// Roles and slots must be at rest for two looks of the coordinator, so that it doesn't interrupt another tool.
    /// The members themselves say for how long they have been ready.
    /// </summary>
    private static readonly TimeSpan s_restTime = TimeSpan.FromSeconds(20);

    private static readonly TimeSpan s_maxWaitPause = TimeSpan.FromMinutes(10);

    /// <summary>A failed switchover pauses the writes of its shard for up to 10 s, so it is repeated rarely.</summary>
    private static readonly TimeSpan s_firstOrderPause = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan s_maxOrderPause = TimeSpan.FromHours(6);

    /// <summary>The schedule of an agent that isn't the coordinator. Any view starts a new schedule.</summary>
    public static SpreadSchedule None { get; } = new("", TimeSpan.MaxValue);

    /// <summary>When the view has changed, or when the last pause of a settled cluster ends.</summary>
    private TimeSpan Since { get; init; }

    private TimeSpan OrderPause { get; init; } = s_firstOrderPause;

    public SpreadSchedule Seen(string view, TimeSpan now) =>
        view == View ? this : new(view, now + s_restTime) { Since = now };

    public SpreadSchedule After(SpreadDecision decision, TimeSpan now) => decision switch
    {
        // The longer an obstacle lasts, the less often the members are asked.
        SpreadDecision.Wait => this with { DueAt = now + Min((now - Since) / 6, s_maxWaitPause) },
        SpreadDecision.SwitchOver =>
            this with { DueAt = now + OrderPause, OrderPause = Min(2 * OrderPause, s_maxOrderPause) },
        _ => new(View, now + s_settledPause) { Since = now + s_settledPause },
    };

    private static TimeSpan Min(TimeSpan first, TimeSpan second) => first < second ? first : second;
}
