using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Cluster.Members;

/// <summary>
/// Decides how a running member finds the others. If many pods move at once, none knows the address of another, because
/// Redis stores names but never resolves them (redis #15136). Pure.
/// </summary>
public static class RejoinPlanner
{
    /// <summary>
    /// The members that haven't answered since a time. A link counts as connected while Redis still tries the old
    /// address, and a node only counts as failing after the node timeout.
    /// </summary>
    public static IEnumerable<NodeRecord> Lost(NodeTable own, long sinceMilliseconds)
    {
        return own.Lines.Where(line => !line.IsMyself && line.Hostname is not null && IsLost(line));

        bool IsLost(NodeRecord line) => line.IsFailing || line.Flags.HasFlag(NodeFlags.NoAddress)
            || !line.IsConnected || line.PongReceivedMs <= sinceMilliseconds;
    }

    /// <summary>
    /// The IP for CLUSTER MEET; null unless the answer is from this member, and it knows this node. So clusters never
    /// merge, and a node that was removed while it was away stays removed.
    /// </summary>
    public static string? AddressOf(NodeRecord lost, NodeTable own, NodeTable answer) =>
        answer.Self is { Ip: not "" } other && other.Id == lost.Id && answer.Find(own.Self?.Id) is not null
            ? other.Ip : null;

    /// <summary>The id for CLUSTER REPLICATE if a replica still connects to an old address of its master.</summary>
    /// <param name="own">What it knows.</param>
    /// <param name="replication">Its answer to INFO replication.</param>
    public static string? MovedMaster(NodeTable own, InfoText replication) =>
        replication.Text("master_link_status") == "down" && own.Find(own.Self?.Master) is { Ip: not "" } master
            && master.Ip != replication.Text("master_host") ? master.Id.Value : null;

    /// <summary>The pause before a round. A member may be missing for hours.</summary>
    public static TimeSpan Pause(int round) => TimeSpan.FromSeconds(round < 120 ? 1 : round < 150 ? 10 : 60);
}
