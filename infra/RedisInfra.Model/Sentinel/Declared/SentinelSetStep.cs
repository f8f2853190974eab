using System.Collections.Immutable;

namespace RedisInfra.Model.Sentinel.Declared;

/// <summary>One step at one server or Sentinel. It may be repeated.</summary>
public abstract record SentinelSetStep
{
    private SentinelSetStep()
    {
    }

    /// <summary>Make a server without keys a replica.</summary>
    /// <param name="Server">The server: "host:port".</param>
    /// <param name="Master">Its new master: "host:port".</param>
    public sealed record Follow(string Server, string Master) : SentinelSetStep;

    /// <summary>Make a Sentinel watch the master.</summary>
    /// <param name="Sentinel">The Sentinel: "host:port".</param>
    /// <param name="Master">The master: "host:port".</param>
    /// <param name="Quorum">Number of Sentinels that must agree.</param>
    public sealed record Monitor(string Sentinel, string Master, int Quorum) : SentinelSetStep;

    /// <summary>Give a Sentinel the password for the servers.</summary>
    /// <param name="Sentinel">The Sentinel: "host:port".</param>
    public sealed record SignIn(string Sentinel) : SentinelSetStep;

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

    /// <summary>Hand the master's role over to a staying replica.</summary>
    /// <param name="Master">The master: "host:port".</param>
    public sealed record HandOver(string Master) : SentinelSetStep;

    /// <summary>Make a leaving Sentinel stop watching the master.</summary>
    /// <param name="Sentinel">The Sentinel: "host:port".</param>
    public sealed record Retire(string Sentinel) : SentinelSetStep;

    /// <summary>Make the Sentinels forget instances that are gone, one Sentinel after the other.</summary>
    /// <param name="Gone">The instances.</param>
    public sealed record Forget(ImmutableArray<StaleInstance> Gone) : SentinelSetStep;
}
