using System.Globalization;
using RedisInfra.Agent.Cluster;
using RedisInfra.Agent.Cluster.Planning;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers;
using RedisInfra.Contract.Placement;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Placement;

/// <summary>Tells the coordinator where this member runs, and whether roles may change now.</summary>
internal sealed class RoleReporter(ServerFiles files, LocalServer server)
{
    /// <summary>The end of the hold, in seconds since 1970. The file outlives the agent, but not the pod.</summary>
    private const string HoldFile = $"{PodLayout.RunFolder}/roles-held-until";

    private const string ZonesFile = $"{PodLayout.ZonesFolder}/{PodLayout.Zones}";

    private static readonly TimeSpan s_answerTimeout = TimeSpan.FromSeconds(2);

    private readonly Pod _pod = files.Pod;
    private readonly Lock _holdLock = new();
    private long? _readySince;

    /// <summary>Pods only have the table of zones in a formed cluster, and while spreadMasters is on.</summary>
    public bool IsSpreadingOn => _pod.Files.Exists(_pod.PathOf(ZonesFile));

    private long Now => _pod.Time.GetUtcNow().ToUnixTimeSeconds();

    /// <summary>Called after each step of the supervisor.</summary>
    public void Track(bool isCurrentCopy) =>
        _readySince = isCurrentCopy ? _readySince ?? _pod.Time.GetTimestamp() : null;

    public AgentReply Hold(AgentCall.HoldRoles call)
    {
        lock (_holdLock)
            _pod.Files.Write(_pod.PathOf(HoldFile), $"{Math.Max(ReadEndOfHold(), Now + call.Seconds)}");
        return AgentReply.Done;
    }

    /// <param name="checksClients">Whether to look for <see cref="HoldingClients"/>, which takes time.</param>
    /// <returns>Null while the server can't describe itself.</returns>
    public Task<AgentRoleReport?> ReportAsync(bool checksClients) =>
        Requests.TryAsync(_pod.Time, s_answerTimeout, deadline => ReadAsync(checksClients, deadline));

    private async Task<AgentRoleReport?> ReadAsync(bool checksClients, CancellationToken cancellationToken)
    {
        var hasHoldingClient = checksClients
            && await server.ListClientsAsync(cancellationToken).AnyAsync(HoldingClients.Contains, cancellationToken);
        var status = await MemberStatusReader.ReadAsync(server.SendManyAsync);
        if (status is not { Info: { } info, Nodes: { } nodes })
            return null;
        var known = NodeTable.Parse(nodes);
        if (known.Self is not { } self)
            return null;

        var zones = new ZoneTable(_pod.Files.Read(_pod.PathOf(ZonesFile)) ?? "");
        var node = _pod.Variable(PodLayout.NodeName);
        var role = RoleReport.From(self, InfoText.Parse(info), files.Access.PingSeconds) with
        {
            // A node whose zone is unknown counts as a zone of its own, so the masters are still spread over the nodes.
            Place = zones.Find(_pod.Name, node, _pod.Variable(PodLayout.PodZone)) ?? new(node, Zone: null),
            Declines = status.Declines || status.HasDiskError,
        };
        var readyFor = _readySince is { } since ? _pod.Time.GetElapsedTime(since) : TimeSpan.Zero;
        return new(role, ViewDigest.OfRoles(known.Lines), readyFor)
        {
            IsLeaving = _pod.IsLeaving,
            IsHeld = hasHoldingClient || Now <= ReadEndOfHold(),
        };
    }

    private long ReadEndOfHold() =>
        long.Parse(_pod.Files.Read(_pod.PathOf(HoldFile)) ?? "0", CultureInfo.InvariantCulture);
}
