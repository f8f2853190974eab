using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Cluster.Planning;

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
    public static IEnumerable<NodeRecord> Lost(NodeTable known, long sinceMilliseconds)
    {
        return known.Lines.Where(line => !line.IsMyself && line.Hostname is not null && IsLost(line));

        bool IsLost(NodeRecord line) => line.IsFailing || line.Flags.HasFlag(NodeFlags.NoAddress)
            || !line.IsConnected || line.PongReceivedMs <= sinceMilliseconds;
    }

    /// <summary>
    /// The IP for CLUSTER MEET. Null unless the answer comes from the lost member, and that member still knows the
    /// asking member. So two clusters never merge, and a member that was removed while it was away stays removed.
    /// </summary>
    public static string? AddressOf(NodeRecord lost, NodeTable known, NodeTable answer)
    {
        if (answer.Self is not { Ip: not "" } author || author.Id != lost.Id)
            return null;

        var knowsThisMember = answer.Find(known.Self?.Id) is not null;
        return knowsThisMember ? author.Ip : null;
    }

    /// <summary>
    /// Whether two members have a link, and know each other's current addresses. CLUSTER MEET would then only replace
    /// that link, and a request for votes in the 100 ms without a link is never repeated.
    /// </summary>
    public static bool AreLinked(NodeRecord peer, NodeTable known, NodeTable answer)
    {
        return peer is { IsConnected: true, IsFailing: false } && Knows(known, answer) && Knows(answer, known);

        static bool Knows(NodeTable table, NodeTable other) => other.Self is { } self
            && table.Find(self.Id) is { } line && (line.Ip, line.BusPort) == (self.Ip, self.BusPort);
    }

    /// <summary>
    /// The id for CLUSTER REPLICATE if a replica still connects to an old address of its master; otherwise null.
    /// </summary>
    /// <param name="known">What the member knows.</param>
    /// <param name="replication">The member's answer to INFO replication.</param>
    public static string? MovedMaster(NodeTable known, InfoText replication)
    {
        var isLinkDown = replication.Text("master_link_status") == "down";
        if (!isLinkDown || known.Find(known.Self?.Master) is not { Ip: not "" } master)
            return null;

        return master.Ip == replication.Text("master_host") ? null : master.Id.Value;
    }

    /// <summary>The pause before a round. A member may be missing for hours.</summary>
    public static TimeSpan Pause(int round) => round switch
    {
        < 120 => TimeSpan.FromSeconds(1),
        < 150 => TimeSpan.FromSeconds(10),
        _ => TimeSpan.FromSeconds(60),
    };
}
