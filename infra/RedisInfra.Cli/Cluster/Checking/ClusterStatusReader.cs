using RedisInfra.Admin.Servers;
using RedisInfra.Cli.Status;
using RedisInfra.Model.Cluster.Health;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Cli.Cluster.Checking;

/// <summary>Describes a cluster that has no agents, so its members are asked for INFO directly.</summary>
internal static class ClusterStatusReader
{
    /// <summary>The status from the members' views and their INFO.</summary>
    public static async Task<ClusterStatus> DescribeAsync(
        string name, ClusterConnections connections, ObservedCluster observed, CancellationToken cancellationToken)
    {
        var infos = new Dictionary<string, InfoText>();
        var answers = await Task.WhenAll(
            observed.Live.Select(view => QueryInfoAsync(connections, view.Member, cancellationToken)));
        foreach (var (member, info) in answers)
        {
            if (info is not null)
                infos[member] = info;
        }

        IReadOnlyList<HealthFinding> findings =
        [
            .. observed.Live.Where(view => !infos.ContainsKey(view.Member.Name)).Select(view =>
                new HealthFinding(HealthCode.MemberUnreachable, view.Member.Name, "stopped answering")),
            .. ClusterHealth.Check(observed),
        ];
        return new ClusterStatus(
            name,
            findings.All(finding => finding.Severity != Severity.Error),
            observed.ClaimedSlots.Count,
            [.. observed.Views.Select(view => Describe(view, observed, infos, findings))],
            [.. findings.Select(finding => finding.ToString())]);
    }

    private static async Task<(string Name, InfoText? Info)> QueryInfoAsync(
        ClusterConnections connections, Member member, CancellationToken cancellationToken)
    {
        try
        {
            var replies = await connections.ExecuteAsync(member, [RespCommand.Create("INFO")], cancellationToken);
            return (member.Name, InfoText.Parse(replies[0].Text));
        }
        catch (Exception lost) when (lost.IsRequestFailure())
        {
            return (member.Name, null); // The member answered a moment ago, so its row shows what is known.
        }
    }

    private static MemberStatus Describe(
        NodeView view, ObservedCluster observed, Dictionary<string, InfoText> infos,
        IReadOnlyList<HealthFinding> findings)
    {
        var member = view.Member;
        if (view is NodeView.Unreachable unreachable)
        {
            // Null, because 0 would mean that the member has no keys.
            return new MemberStatus(
                member.Name, "", member.Shard, null, null, null, null, "", ClusterHealth.Describe(unreachable.Reason));
        }

        var live = (NodeView.Live)view;
        var error = findings.FirstOrDefault(
            finding => finding.Member == member.Name && finding.Severity == Severity.Error);
        var info = infos.GetValueOrDefault(member.Name);
        var master = live.Self.Master is { } id ? observed.ById(id) : null;
        return new MemberStatus(
            member.Name, live.Self.IsMaster ? "master" : "replica", member.Shard, live.Self.Slots.Count,
            info?.KeyCount ?? live.KeyCount, info?.Number("used_memory"),
            Lag(info, master is null ? null : infos.GetValueOrDefault(master.Member.Name)),
            StatusCell.LinkOf(live.Self.IsMaster, live.IsMasterLinkUp), error?.What ?? "ok");
    }

    private static long? Lag(InfoText? replica, InfoText? master) =>
        replica is null || master is null
            ? null
            : Math.Max(0, master.Number("master_repl_offset") - replica.Number("slave_repl_offset"));
}
