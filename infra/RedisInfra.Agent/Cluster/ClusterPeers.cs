using System.Collections.Concurrent;
using System.Net;
using RedisInfra.Agent.Cluster.Planning;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers;
using RedisInfra.Contract.Cluster;
using RedisInfra.Contract.Placement;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Agent.Cluster;

/// <summary>
/// Queries other members of the cluster. Their agents are asked first, because TLS to a server costs memory. A server
/// is only asked while its agent is restarting, or has another password.
/// </summary>
internal sealed class ClusterPeers(ServerFiles files)
{
    private static readonly TimeSpan s_orderTimeout = TimeSpan.FromSeconds(2);

    private readonly Pod _pod = files.Pod;

    /// <summary>
    /// The ticket of each host's last answer; null if the host's agent didn't answer, or gave no ticket.
    /// </summary>
    private readonly ConcurrentDictionary<string, string?> _tickets = [];

    /// <summary>Queries all hosts at the same time.</summary>
    /// <param name="hosts">Names or addresses.</param>
    /// <param name="timeout">The time for an agent, and then again for its server.</param>
    /// <returns>The reports of the hosts that have answered.</returns>
    public async Task<Dictionary<string, NodeReport>> QueryAsync(IReadOnlyList<string> hosts, TimeSpan timeout)
    {
        var answers = await Task.WhenAll(hosts.Select(host => QueryAsync(host, timeout)));
        var reports = new Dictionary<string, NodeReport>();
        foreach (var (host, report) in hosts.Zip(answers))
        {
            if (report is not null)
                reports.TryAdd(host, report);
        }

        return reports;
    }

    /// <summary>Tells a replica that has just answered to start a failover. Its next report shows the result.</summary>
    public async Task OrderFailoverAsync(string host, NodeStep step, IEnumerable<OpenSlot> openSlots, string cause)
    {
        if (_tickets.GetValueOrDefault(host) is not { } ticket)
        {
            await Requests.TryAsync(_pod.Time, s_orderTimeout, deadline => QueryServerAsync(host, step, deadline));
            return;
        }

        var slots = openSlots.Where(open => open.Direction == OpenSlotDirection.Migrating)
            .GroupBy(open => open.Peer.Value, open => open.Slot)
            .ToDictionary(destination => destination.Key, destination => $"{SlotSet.FromSlots(destination)}");
        var order = new FailoverOrder(step, ticket, slots, cause);
        await Requests.TryAsync(_pod.Time, s_orderTimeout, deadline => QueryAgentAsync(host, order, deadline));
    }

    /// <summary>Asks the agent of a master, which has just answered, to switch over to this node ID.</summary>
    public async Task RequestSwitchoverAsync(string host, string replica, string cause)
    {
        if (_tickets.GetValueOrDefault(host) is not { } ticket)
            return;
        var order = new FailoverOrder(NodeStep.SwitchOver, ticket, Migrating: [], cause) { Replica = replica };
        await Requests.TryAsync(_pod.Time, s_orderTimeout, deadline => QueryAgentAsync(host, order, deadline));
    }

    public async Task<NodeReport?> QueryAsync(string host, TimeSpan timeout) =>
        (await QueryStatusAsync(host, serverHost: host, timeout))?.ToReport(files.Access.PingSeconds);

    /// <summary>Queries members at the same time. Their servers are asked by IP, so this works without DNS.</summary>
    /// <param name="members">Lines of CLUSTER NODES.</param>
    /// <param name="timeout">The time for an agent, and then again for its server.</param>
    /// <returns>The members that were reached, with null for those whose servers didn't describe themselves.</returns>
    public async Task<Dictionary<NodeId, NodeReport?>> ReachAsync(IReadOnlyList<NodeRecord> members, TimeSpan timeout)
    {
        var names = files.Cluster.Names;
        var statuses = await Task.WhenAll(
            members.Select(member => QueryStatusAsync(names.HostOf(member), member.Ip, timeout)));
        var reached = new Dictionary<NodeId, NodeReport?>();
        foreach (var (member, status) in members.Zip(statuses).Where(answer => answer.Second is not null))
        {
            var report = status!.ToReport(files.Access.PingSeconds);
            if (report?.Nodes?.Self is not { } self)
                reached[member.Id] = null;
            else if (self.Id == member.Id)
                reached[member.Id] = report;
        }

        return reached;
    }

    /// <returns>Null if the member's agent doesn't answer, or is from a version that doesn't spread masters.</returns>
    public async Task<AgentRoleReport?> QueryRoleAsync(string host, bool checksClients, TimeSpan timeout)
    {
        var question = new PeerMessage(_pod.Host) { AsksForRole = true, ChecksClients = checksClients };
        var answer = await Requests.TryAsync(
            _pod.Time, timeout,
            deadline => _pod.QueryPeerAsync(EndPointOf(host, PodLayout.PeerPort), question, deadline));
        if (answer?.Host != host)
            return null;
        _tickets[host] = answer.Ticket;
        return answer.Role;
    }

    private async Task<ClusterMemberStatus?> QueryStatusAsync(string host, string serverHost, TimeSpan timeout)
    {
        var answer = await Requests.TryAsync(_pod.Time, timeout, deadline => QueryAgentAsync(host, null, deadline));
        _tickets[host] = answer?.Ticket;
        return answer is not null
            ? answer.ClusterMember
            : await Requests.TryAsync(_pod.Time, timeout, deadline => QueryServerAsync(serverHost, null, deadline));
    }

    private async Task<PeerMessage?> QueryAgentAsync(
        string host, FailoverOrder? order, CancellationToken cancellationToken)
    {
        var answer = await _pod.QueryPeerAsync(
            EndPointOf(host, PodLayout.PeerPort), new(_pod.Host) { Order = order }, cancellationToken);
        if (answer is null)
            return null;

        // For a while, a name may lead to the pod of another member. A running server is identified by its node id.
        var isIdentified = answer.Host == host || answer.ClusterMember?.Nodes is not null;
        return isIdentified ? answer : new PeerMessage(answer.Host);
    }

    private async Task<ClusterMemberStatus?> QueryServerAsync(
        string host, NodeStep? order, CancellationToken cancellationToken)
    {
        var endPoint = EndPointOf(host, files.Access.InternalPort(PodLayout.ServerPort));
        var address = await _pod.Network.ResolveAsync(endPoint.Host, cancellationToken);
        await using var server = await _pod.Network.ConnectToRedisAsync(
            new IPEndPoint(address, endPoint.Port), host, files.PeerLoginAt(address), files.InternalTls,
            cancellationToken);
        if (order is { } step)
            await server.ExecuteAsync(RespCommand.Create(PromotionCommand.For(step)), cancellationToken);
        return await MemberStatusReader.ReadAsync(commands => server.ExecuteManyAsync(commands, cancellationToken));
    }

    /// <summary>
    /// Shortens a host to "POD.SERVICE" where the DNS search list completes that name, so that it resolves even if the
    /// configured cluster domain is wrong.
    /// </summary>
    public DnsEndPoint EndPointOf(string host, int port)
    {
        if (host.Split('.') is not [var name, var service, _, ..])
            return new(host, port);
        var isInOwnService = _pod.Host.Split('.').ElementAtOrDefault(1) == service;
        return new(isInOwnService && HasSearchList() ? $"{name}.{service}" : host, port);
    }

    private bool HasSearchList() => _pod.Files.ReadRequired("/etc/resolv.conf").Split('\n').Any(line =>
        line.StartsWith("search ", StringComparison.Ordinal) && line.Contains(".svc.", StringComparison.Ordinal));
}
