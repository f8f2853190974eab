using System.Collections.Immutable;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Sentinel.Declared;

/// <summary>The result of planning a declared set.</summary>
public abstract record SentinelSetPlan
{
    private SentinelSetPlan()
    {
    }

    /// <summary>The set is as declared and all Sentinels agree; there is nothing to do.</summary>
    public sealed record Settled : SentinelSetPlan;

    /// <summary>Steps to take in order; then observe again.</summary>
    /// <param name="All">The steps, one or more.</param>
    public sealed record Steps(ImmutableArray<SentinelSetStep> All) : SentinelSetPlan;

    /// <summary>Nothing can be done yet: Sentinel or a pod must finish first.</summary>
    /// <param name="Reasons">What must happen first.</param>
    public sealed record NotReady(ImmutableArray<Diagnostic> Reasons) : SentinelSetPlan;

    /// <summary>The change is refused.</summary>
    /// <param name="Reasons">The reasons.</param>
    public sealed record Refused(ImmutableArray<Diagnostic> Reasons) : SentinelSetPlan;
}

/// <summary>One step at one server or Sentinel. It may be repeated.</summary>
public abstract record SentinelSetStep
{
    private SentinelSetStep()
    {
    }

    /// <summary>Set an option of a Sentinel.</summary>
    /// <param name="Sentinel">The Sentinel: "host:port".</param>
    /// <param name="Option">The option, named as in SENTINEL SET.</param>
    /// <param name="Value">The new value.</param>
    /// <param name="Was">The old value; "" if unknown.</param>
    public sealed record Set(string Sentinel, string Option, string Value, string Was) : SentinelSetStep;

    /// <summary>Set an option of a server.</summary>
    /// <param name="Server">The server: "host:port".</param>
    /// <param name="Option">The option, named as in CONFIG SET.</param>
    /// <param name="Value">The new value.</param>
    /// <param name="Was">The old value; "" if unknown.</param>
    public sealed record Configure(string Server, string Option, string Value, string Was) : SentinelSetStep;

    /// <summary>Wait until every Sentinel knows that these servers must not be promoted.</summary>
    /// <param name="Servers">The servers: "host:port" each.</param>
    public sealed record Heard(ImmutableArray<string> Servers) : SentinelSetStep;

    /// <summary>Switch over to a staying replica.</summary>
    /// <param name="Master">The master: "host:port".</param>
    public sealed record Switchover(string Master) : SentinelSetStep;

    /// <summary>
    /// Make a Sentinel forget the replicas that are gone, with SENTINEL RESET. The Sentinel's agent resets it when
    /// other Sentinels are gone, but not when replicas are.
    /// </summary>
    /// <param name="Sentinel">The Sentinel: "host:port".</param>
    public sealed record ForgetReplicas(string Sentinel) : SentinelSetStep;
}
