using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Contract.Servers;
using RedisInfra.Redis.ClusterNodes;

namespace RedisInfra.Agent.Cluster.Planning;

/// <summary>
/// Redis never elects a replica whose link has been down for long, even if its master has been down for just as long.
/// That would make a shard wait for a person after a long hold, or a long time without a quorum. Pure.
/// </summary>
internal static class OverdueElection
{
    /// <summary>Redis gives an ordered failover up after 5 s.</summary>
    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(6);

    /// <summary>Whether the agent must order the election of a replica that is neither barred nor held.</summary>
    /// <param name="master">The replica's master, as the replica knows it.</param>
    /// <param name="linkDownFor">The time since the replica has read from it.</param>
    /// <param name="validity">The time after which Redis no longer elects a replica.</param>
    /// <param name="testimony">What the other masters have just said; null if they haven't been asked.</param>
    public static bool IsDue(NodeRecord? master, TimeSpan linkDownFor, TimeSpan validity, Testimony? testimony) =>
        master is { HasSlots: true } && master.Flags.HasFlag(NodeFlags.Failed)
        && linkDownFor > validity
        && testimony is { HasQuorum: true } && testimony.Silence >= linkDownFor - MasterOffsets.MaxLag;
}
