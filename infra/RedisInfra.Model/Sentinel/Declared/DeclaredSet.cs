using System.Collections.Immutable;
using System.Globalization;

namespace RedisInfra.Model.Sentinel.Declared;

/// <summary>A declared set: servers, the Sentinels that watch them, and their settings.</summary>
/// <param name="MasterName">The Sentinels' name for the master.</param>
/// <param name="Members">The servers.</param>
/// <param name="Sentinels">The Sentinels.</param>
/// <param name="Quorum">Number of Sentinels that must agree that the master is down.</param>
public sealed record DeclaredSet(
    string MasterName, ImmutableArray<DeclaredMember> Members, ImmutableArray<DeclaredMember> Sentinels, int Quorum)
{
    /// <summary>
    /// Time in milliseconds without an answer after which a server counts as down; null for no change.
    /// </summary>
    public int? DownAfterMs { get; init; }

    /// <summary>Longest time of a failover in milliseconds; null for no change.</summary>
    public int? FailoverTimeoutMs { get; init; }

    /// <summary>Number of replicas that copy from a new master at once; null for no change.</summary>
    public int? ParallelSyncs { get; init; }

    /// <summary>Least number of replicas that a master needs to accept writes; null for no change.</summary>
    public int? MinReplicas { get; init; }

    /// <summary>Longest lag in seconds with which a replica still counts; null for no change.</summary>
    public int? MinReplicasMaxLagSeconds { get; init; }

    /// <summary>The name of the set in messages.</summary>
    public string Where => $"Sentinel set \"{MasterName}\"";

    /// <summary>The options of each Sentinel, named as in SENTINEL SET.</summary>
    public IEnumerable<(string Option, string Value)> SentinelOptions => Given(
        ("quorum", Quorum), ("down-after-milliseconds", DownAfterMs), ("failover-timeout", FailoverTimeoutMs),
        ("parallel-syncs", ParallelSyncs));

    /// <summary>The options of each server, named as in CONFIG SET.</summary>
    public IEnumerable<(string Option, string Value)> ServerOptions => Given(
        ("min-replicas-to-write", MinReplicas), ("min-replicas-max-lag", MinReplicasMaxLagSeconds));

    private static IEnumerable<(string Option, string Value)> Given(params (string Option, int? Value)[] all) =>
        from one in all
        where one.Value is not null
        select (one.Option, one.Value!.Value.ToString(CultureInfo.InvariantCulture));
}
