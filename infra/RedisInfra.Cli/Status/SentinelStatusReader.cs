using RedisInfra.Admin.Sentinel;
using RedisInfra.Admin.Sentinel.Declared;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Sentinel;
using RedisInfra.Model.Sentinel.Declared;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Status;

/// <summary>Asks every server and every Sentinel of a set, and all others that they name.</summary>
internal static class SentinelStatusReader
{
    public static async Task<SentinelStatus> ReadAsync(
        DeployedTopology<DeclaredSet> deployed, CancellationToken cancellationToken)
    {
        var set = deployed.Spec;
        var pods = deployed.Pods;
        await using var client = await pods.ConnectAsync(cancellationToken);
        var names = set.Members.Concat(set.Sentinels)
            .DistinctBy(one => one.Endpoint).ToDictionary(one => one.Endpoint, one => one.Name);
        // A pod's host name begins with the pod's name. A server that is only known by its IP can't be reached from
        // here.
        var direct = await new PodConnector(client, pods.Namespace).WithTlsAsync(pods.CaSecret, cancellationToken);
        var reach = new NamedConnector(direct, names, (host, _) => Task.FromResult(
            char.IsAsciiDigit(host[0]) ? null : (string?)host.Split('.')[0]));
        await using var servers = new ClusterConnections(reach, deployed.Access);
        await using var sentinels = new ClusterConnections(reach, deployed.Access);
        var seen = await SentinelSetReader.ReadAsync(new SentinelNodes(servers, sentinels), set.MasterName,
            set.Members, set.Sentinels, cancellationToken);
        return Describe(set, seen);
    }

    internal static SentinelStatus Describe(DeclaredSet set, ObservedSet seen)
    {
        var found = SentinelHealth.Check(seen);
        string NameOf(string endpoint) => set.Members.Concat(set.Sentinels)
            .FirstOrDefault(one => seen.Identity(one.Endpoint) == seen.Identity(endpoint))?.Name ?? endpoint;
        string StateOf(string endpoint, string? problem) => problem
            ?? found.FirstOrDefault(one => one.Severity == Severity.Error
                && one.Where.EndsWith($" {endpoint}", StringComparison.Ordinal))?.Text ?? "ok";
        var isWatched = seen.Watching.Any();
        return new SentinelStatus(
            set.MasterName,
            isWatched && found.All(one => one.Severity != Severity.Error),
            seen.Master is { } master ? NameOf(master.Endpoint) : null,
            [
                .. seen.Answering.Concat(seen.Servers.Where(one => one.Problem is not null)).Select(one =>
                    Server(seen, one, NameOf(one.Endpoint), StateOf(one.Endpoint, one.Problem)))
                    .OrderBy(row => row.Node, StringComparer.Ordinal),
            ],
            [
                .. seen.Sentinels.Select(one => new SentinelWatcherRow(
                    NameOf(one.Endpoint), one.Master.Length == 0 ? "" : NameOf(one.Master),
                    one.IsWatching ? one.Quorum : null, one.IsWatching ? one.Sentinels.Length : null,
                    one.IsWatching ? one.Replicas.Length : null,
                    isWatched || one.Problem is not null ? StateOf(one.Endpoint, one.Problem) : "watches no master"))
                    .OrderBy(row => row.Node, StringComparer.Ordinal),
            ],
            [.. found.Select(one => one.ToString())]);
    }

    private static SentinelServerRow Server(ObservedSet seen, ObservedServer one, string name, string state)
    {
        if (one.Problem is not null)
            return new SentinelServerRow(name, "", null, null, null, "", state);

        long? lag = !one.IsMaster && seen.Master is { } master && one.IsReplicaOf(master)
            ? Math.Max(0, master.Offset - one.Offset) : null;
        return new SentinelServerRow(name, one.IsMaster ? "master" : "replica", one.Keys, one.MemoryBytes, lag,
            one.IsMaster ? "" : one.IsLinkUp ? "up" : "down", state);
    }
}
