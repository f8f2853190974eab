using System.Collections.Immutable;
using RedisInfra.Admin.Servers;
using RedisInfra.Cli.Status;
using RedisInfra.Model.Cluster.Health;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using static RedisInfra.Cli.Status.StatusCell;

namespace RedisInfra.Cli.Cluster.Checking;

/// <summary>Describes a cluster that has no agents, so its members are asked for INFO directly.</summary>
internal static class ClusterStatusReader
{
    /// <summary>The status from the members' views and their INFO.</summary>
    public static async Task<ClusterStatus> DescribeAsync(
        string name, ClusterConnections connections, ObservedCluster observed, CancellationToken cancellationToken)
    {
        var answers = await Task.WhenAll(
            observed.Live.Select(view => QueryInfoAsync(connections, view.Member, cancellationToken)));
        var infos = answers.Where(answer => answer.Info is not null).DistinctBy(answer => answer.Name).ToDictionary();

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

    private static StatusCell[] Describe(
        NodeView view, ObservedCluster observed, Dictionary<string, InfoText?> infos,
        IReadOnlyList<HealthFinding> findings)
    {
        var name = view.Member.Name;
        var live = view as NodeView.Live;
        var info = infos.GetValueOrDefault(name);
        var master = live?.Self.Master is { } id ? observed.ById(id) : null;
        var error = findings.FirstOrDefault(finding => finding.Member == name && finding.Severity == Severity.Error);
        var problem = view is NodeView.Unreachable lost ? ClusterHealth.Describe(lost.Reason) : error?.What;
        var role = live is { Self.IsMaster: true } ? "master" : "replica";
        // The numbers of an unreachable member are null, because 0 would mean that it has no keys.
        return
        [
            Word("node", name), Word("role", live is null ? "" : role), Number("shard", view.Member.Shard),
            Number("slots", live?.Self.Slots.Count), Number("keys", info?.KeyCount ?? live?.KeyCount),
            Bytes("memory", info?.Number("used_memory")),
            Bytes("lag", Lag(info, master is null ? null : infos.GetValueOrDefault(master.Member.Name))),
            Word("link", live is null ? "" : LinkOf(live.Self.IsMaster, live.IsMasterLinkUp)), State(problem ?? "ok"),
        ];
    }

    private static long? Lag(InfoText? replica, InfoText? master) =>
        replica is null || master is null
            ? null
            : Math.Max(0, master.Number("master_repl_offset") - replica.Number("slave_repl_offset"));
}

/// <summary>The status of a cluster.</summary>
internal sealed record ClusterStatus(
    string Name, bool Ok, int SlotsAssigned, ImmutableArray<StatusCell[]> Members, ImmutableArray<string> Findings);
