using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Health;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Cli.Status;

/// <summary>Asks every member of a cluster for its view.</summary>
internal static class ClusterStatusReader
{
    public static async Task<ClusterStatus> ReadAsync(
        DeployedTopology<ClusterSpec> cluster, CancellationToken cancellationToken)
    {
        var pods = cluster.Pods;
        await using var client = await pods.ConnectAsync(cancellationToken);
        var connector = await new PodConnector(client, pods.Namespace).WithTlsAsync(pods.CaSecret, cancellationToken);
        await using var connections = new ClusterConnections(connector, cluster.Access);
        var observed = await connections.ObserveAsync(cluster.Spec.Desired, cancellationToken);
        return await DescribeAsync(cluster.Spec.Name, connections, observed, cancellationToken);
    }

    /// <summary>The status from the members' views and their INFO.</summary>
    internal static async Task<ClusterStatus> DescribeAsync(
        string name, ClusterConnections connections, ObservedCluster observed, CancellationToken cancellationToken)
    {
        var facts = new Dictionary<string, InfoText>();
        foreach (var (member, info) in await Task.WhenAll(observed.Live.Select(
            view => AskInfoAsync(connections, view.Member, cancellationToken))))
        {
            if (info is not null)
                facts[member] = info;
        }

        IReadOnlyList<HealthFinding> findings =
        [
            .. observed.Live.Where(view => !facts.ContainsKey(view.Member.Name)).Select(view =>
                new HealthFinding(HealthCode.MemberUnreachable, view.Member.Name, "stopped answering")),
            .. ClusterHealth.Check(observed),
        ];
        return new ClusterStatus(
            name,
            findings.All(f => f.Severity != Severity.Error),
            observed.ClaimedSlots.Count,
            [.. observed.Views.Select(view => Describe(view, observed, facts, findings))],
            [.. findings.Select(f => f.ToString())]);
    }

    private static async Task<(string Name, InfoText? Info)> AskInfoAsync(
        ClusterConnections connections, Member member, CancellationToken cancellationToken)
    {
        try
        {
            var replies = await connections.ExecuteAsync(member, [RespCommand.Create("INFO")], cancellationToken);
            return (member.Name, InfoText.Parse(replies[0].Text));
        }
        catch (Exception lost) when (lost.IsRequestFailure())
        {
            return (member.Name, null); // it answered a moment ago: its row shows what is known
        }
    }

    private static MemberStatus Describe(
        NodeView view, ObservedCluster observed, Dictionary<string, InfoText> facts,
        IReadOnlyList<HealthFinding> findings)
    {
        var member = view.Member;
        if (view is NodeView.Unreachable silent)
        {
            // Null, because 0 would mean that the member has no keys.
            return new MemberStatus(
                member.Name, "", member.Shard, null, null, null, null, "", ClusterHealth.Describe(silent.Reason));
        }

        var live = (NodeView.Live)view;
        var wrong = findings.FirstOrDefault(f => f.Member == member.Name && f.Severity == Severity.Error);
        var info = facts.GetValueOrDefault(member.Name);
        var master = live.Self.Master is { } id ? observed.ById(id) : null;
        return new MemberStatus(
            member.Name, live.Self.IsMaster ? "master" : "replica", member.Shard, live.Self.Slots.Count,
            info?.KeyCount ?? live.KeyCount, info?.Number("used_memory"),
            Lag(info, master is null ? null : facts.GetValueOrDefault(master.Member.Name)),
            live.Self.IsMaster ? "" : live.IsMasterLinkUp ? "up" : "down", wrong?.What ?? "ok");
    }

    private static long? Lag(InfoText? replica, InfoText? master) =>
        replica is null || master is null
            ? null
            : Math.Max(0, master.Number("master_repl_offset") - replica.Number("slave_repl_offset"));
}
