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
            .DistinctBy(member => member.Endpoint).ToDictionary(member => member.Endpoint, member => member.Name);
        // A pod's host name begins with the pod's name. A server that is only known by its IP can't be reached from
        // here.
        var direct = await new PodConnector(client, pods.Namespace).WithTlsAsync(pods.CaSecret, cancellationToken);
        var connector = new NamedConnector(direct, names, (host, _) => Task.FromResult(
            char.IsAsciiDigit(host[0]) ? null : (string?)host.Split('.')[0]));
        await using var servers = new ClusterConnections(connector, deployed.Access);
        await using var sentinels = new ClusterConnections(connector, deployed.Access);
        var observed = await SentinelSetReader.ReadAsync(new SentinelNodes(servers, sentinels), set.MasterName,
            set.Members, set.Sentinels, cancellationToken);
        return Describe(set, observed);
    }

    internal static SentinelStatus Describe(DeclaredSet set, ObservedSet observed)
    {
        var findings = SentinelHealth.Check(observed);
        var errors = findings.Where(finding => finding.Severity == Severity.Error).ToList();
        var isWatched = observed.Watching.Any();
        var servers = observed.Answering.Concat(observed.Servers.Where(server => server.Problem is not null))
            .Select(
                server => Server(observed, server, NameOf(server.Endpoint), StateOf(server.Endpoint, server.Problem)));
        var sentinels = observed.Sentinels.Select(sentinel =>
        {
            var name = NameOf(sentinel.Endpoint);
            var masterName = sentinel.Master.Length == 0 ? "" : NameOf(sentinel.Master);
            var isIdle = !isWatched && sentinel.Problem is null;
            var state = isIdle ? "watches no master" : StateOf(sentinel.Endpoint, sentinel.Problem);
            if (!sentinel.IsWatching)
                return new SentinelWatcherRow(name, masterName, null, null, null, state);
            return new SentinelWatcherRow(
                name, masterName, sentinel.Quorum, sentinel.Sentinels.Length, sentinel.Replicas.Length, state);
        });
        return new SentinelStatus(
            set.MasterName,
            isWatched && errors.Count == 0,
            observed.Master is { } master ? NameOf(master.Endpoint) : null,
            [.. servers.OrderBy(row => row.Node, StringComparer.Ordinal)],
            [.. sentinels.OrderBy(row => row.Node, StringComparer.Ordinal)],
            [.. findings.Select(finding => finding.ToString())]);

        string NameOf(string endpoint)
        {
            var declared = set.Members.Concat(set.Sentinels)
                .FirstOrDefault(member => observed.Identity(member.Endpoint) == observed.Identity(endpoint));
            return declared?.Name ?? endpoint;
        }

        string StateOf(string endpoint, string? problem)
        {
            var error = errors.Find(finding => finding.Where.EndsWith($" {endpoint}", StringComparison.Ordinal));
            return problem ?? error?.Text ?? "ok";
        }
    }

    private static SentinelServerRow Server(ObservedSet observed, ObservedServer server, string name, string state)
    {
        if (server.Problem is not null)
            return new SentinelServerRow(name, "", null, null, null, "", state);

        long? lag = null;
        if (!server.IsMaster && observed.Master is { } master && server.IsReplicaOf(master))
            lag = Math.Max(0, master.Offset - server.Offset);
        return new SentinelServerRow(
            name, server.IsMaster ? "master" : "replica", server.Keys, server.MemoryBytes, lag,
            Cells.Link(server.IsMaster, server.IsLinkUp), state);
    }
}
