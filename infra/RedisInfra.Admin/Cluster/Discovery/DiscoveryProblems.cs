using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Health;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Admin.Cluster.Discovery;

/// <summary>Checks whether all views belong to one cluster.</summary>
internal static class DiscoveryProblems
{
    public static ImmutableArray<Diagnostic> Find(string cluster, ObservedCluster observed)
    {
        var findings = observed.Unreachable.Select(view => Unreachable(cluster, view)).ToList();
        var live = observed.Live.ToList();
        if (live.Count == 0)
            return [.. findings];
        var parts = FindPartitions(live);
        if (parts.Count > 1)
        {
            var members = parts.ConvertAll(part => part[0].Member.Name);
            var names = members.Count == 2 ? string.Join(" and ", members) : Amounts.List(members);
            findings.Add(CommandLineErrors.DifferentClusters.At(Where(cluster), $"{names} don't know each other."));
            return [.. findings];
        }
        findings.AddRange(FindDisagreements(cluster, live));
        return [.. findings];
    }

    /// <summary>The finding for a node that doesn't answer usefully.</summary>
    public static Diagnostic Unreachable(string cluster, NodeView.Unreachable view)
    {
        var where = $"{Where(cluster)}, node {view.Member.Name}";
        return view.Reason switch
        {
            UnreachableReason.AccessDenied => ServerErrors.AccessDenied.At(
                where,
                $"The server answers: {view.Detail.TrimEnd('.')}.",
                remedy: "Set the password in REDISINFRA_PASSWORD, and the user with --user."),
            UnreachableReason.NotClustered => ClusterErrors.NotClustered.At(
                where, remedy: "Name members of a Redis Cluster."),
            UnreachableReason.TlsFailed => ServerErrors.TlsFailed.At(
                where,
                $"TLS failed: {view.Detail.TrimEnd('.')}.",
                remedy: "Renew the certificate if it has expired. Otherwise give the CA that signed it with --ca, or "
                    + "use --skip-name-check if only the name differs."),
            _ => CommandLineErrors.MemberUnreachable.At(
                where,
                $"The member {ClusterHealth.Describe(view.Reason)} ({view.Detail}).",
                remedy: "Start the member, or give its new address in --nodes if it has moved. If it is down for good "
                    + "and owns no slots, leave it out with --without."),
        };
    }

    /// <summary>
    /// Reports members that don't know other members. Members that lack the same peers share one finding.
    /// </summary>
    private static IEnumerable<Diagnostic> FindDisagreements(string cluster, List<NodeView.Live> live)
    {
        var viewsByUnknown = live.GroupBy(view => string.Join(' ', UnknownTo(view))).Where(group => group.Key != "");
        return viewsByUnknown.Select(group => CommandLineErrors.MembersDisagree.At(
            Where(cluster),
            $"{Amounts.List(group.Select(view => view.Member.Name))} {(group.Count() == 1 ? "doesn't" : "don't")} know "
                + $"{Amounts.List(UnknownTo(group.First()))}."));

        IEnumerable<string> UnknownTo(NodeView.Live view) =>
            live.Where(other => !view.Knows(other.Self.Id)).Select(other => other.Member.Name);
    }

    /// <summary>Groups connected views: one knows the other, or both know a third.</summary>
    private static List<List<NodeView.Live>> FindPartitions(List<NodeView.Live> live)
    {
        var parts = new List<List<NodeView.Live>>();
        foreach (var view in live)
        {
            var same = parts.Where(part => part.Any(other => AreConnected(view, other))).ToList();
            foreach (var part in same)
                parts.Remove(part);
            // The merged partition keeps the order of the views.
            parts.Add([.. live.Where(other => other == view || same.Any(part => part.Contains(other)))]);
        }
        return [.. parts.OrderBy(part => live.IndexOf(part[0]))];
    }

    private static bool AreConnected(NodeView.Live view, NodeView.Live other) =>
        view.Records.Any(record => !record.IsHandshake && other.Knows(record.Id));

    private static string Where(string cluster) => $"Redis Cluster at {cluster}";
}
