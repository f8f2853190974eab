using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Stopping;

/// <summary>What a resource that needs running servers does while there are none.</summary>
/// <param name="IdleIn">The phases in which the resource only records its inputs.</param>
/// <param name="FixedIn">The phases in which a change of the resource's spec is refused.</param>
internal sealed record StopBehavior(StopPhase[] IdleIn, StopPhase[] FixedIn)
{
    private static readonly StopPhase[] s_whileStopped = [StopPhase.Stopped];

    /// <summary>A resource that comes before the workloads has no servers during the start either.</summary>
    private static readonly StopPhase[] s_untilStarted = [StopPhase.Stopped, StopPhase.Starting];

    /// <summary>False if the resource's preview needs the servers that only the update starts.</summary>
    public bool PreviewsStart { get; init; } = true;

    /// <summary>
    /// The resource's work, as the subject of a sentence, if it must be finished before a stop; otherwise null.
    /// </summary>
    public string? WorkToFinish { get; init; }

    /// <summary>The behavior of a type of resource; null if it works without servers.</summary>
    public static StopBehavior? For(ObjectSchema schema) => schema.Token.Split(':')[^1] switch
    {
        nameof(Components.DataImportCheck) => new(IdleIn: s_whileStopped, FixedIn: []) { WorkToFinish = "The restore" },
        nameof(Components.Drain) =>
            new(IdleIn: s_untilStarted, FixedIn: s_untilStarted) { WorkToFinish = "A slot migration" },

        // The DataCheck is never idle, because it decides whether a stop or a start loses data.
        nameof(Components.DataCheck) => new(IdleIn: [], FixedIn: s_untilStarted),

        // The lost PVC of a single server is only replaced at the start, so status reports the loss until then.
        nameof(Components.Volumes) => new(IdleIn: s_whileStopped, FixedIn: s_untilStarted),
        nameof(Components.Rollout) => new(IdleIn: s_whileStopped, FixedIn: []) { PreviewsStart = false },

        // If the members change for the Topology but not for the Drain, an earlier update hasn't finished.
        nameof(Components.Topology) => new(IdleIn: s_whileStopped, FixedIn: s_whileStopped) { PreviewsStart = false },
        _ => null,
    };

    public bool IsIdle(StopPhase phase, bool isPreview) =>
        IdleIn.Contains(phase) || (phase == StopPhase.Starting && isPreview && !PreviewsStart);
}

/// <summary>How far a resource is in the stop and the start of its deployment.</summary>
internal enum StopPhase
{
    Running,

    /// <summary>The deployment is declared as stopped. Its pods may still run.</summary>
    Stopped,

    /// <summary>The deployment is no longer declared as stopped, and the resource hasn't been updated since.</summary>
    Starting,
}

/// <summary>Reads the phase from the inputs of a resource that needs running servers.</summary>
internal static class StopPhases
{
    /// <param name="bag">The inputs or the outputs of the resource.</param>
    public static bool IsStopped(this PropertyBag bag) => bag.Read<bool>(nameof(Components.IStoppableArgs.Stopped));

    public static StopPhase Between(PropertyBag old, PropertyBag declared)
    {
        if (declared.IsStopped())
            return StopPhase.Stopped;
        return old.IsStopped() ? StopPhase.Starting : StopPhase.Running;
    }
}
