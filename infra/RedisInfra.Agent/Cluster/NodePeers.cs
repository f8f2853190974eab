using System.Collections.Concurrent;
using System.Net.Sockets;
using RedisInfra.Admin.Resp;
using RedisInfra.Model.Agents;
using RedisInfra.Model.Cluster.Members;
using RedisInfra.Model.Cluster.Slots;

namespace RedisInfra.Agent;

/// <summary>
/// Asks other members of the cluster: their agents, and only if those don't answer their servers, because TLS costs
/// memory. Then the agent is restarting, or has another password.
/// </summary>
internal sealed class NodePeers(Pod pod)
{
    private const int MaxAnswerBytes = 1024 * 1024;

    private static readonly TimeSpan s_orderWithin = TimeSpan.FromSeconds(2);

    /// <summary>Of the hosts whose agents have given their last answer.</summary>
    private readonly ConcurrentDictionary<string, string?> _tickets = [];

    /// <summary>Asks all at the same time.</summary>
    /// <param name="hosts">Names or addresses.</param>
    /// <param name="within">The time for an agent, and again for its server.</param>
    /// <returns>By host, of those that have answered.</returns>
    public async Task<Dictionary<string, NodeReport>> AskAsync(IReadOnlyList<string> hosts, TimeSpan within)
    {
        var reports = await Task.WhenAll(hosts.Select(host => AskAsync(host, within)));
        return hosts.Zip(reports).Where(one => one.Second is not null).DistinctBy(one => one.First)
            .ToDictionary(one => one.First, one => one.Second!);
    }

    /// <summary>Tells a replica that has just answered to take over. Its next answer shows whether it has.</summary>
    public Task OrderAsync(string host, NodeStep order, IEnumerable<(int Slot, string To)> migrating)
    {
        var slots = migrating.GroupBy(one => one.To, one => one.Slot)
            .ToDictionary(same => same.Key, same => $"{SlotSet.OfSlots(same)}");
        return Network.OrNullAsync(s_orderWithin, token => _tickets.GetValueOrDefault(host) is { } ticket
            ? AskAgentAsync(host, new() { Order = order, Ticket = ticket, Migrating = slots }, token)
            : AskServerAsync(host, order, token));
    }

    private async Task<NodeReport?> AskAsync(string host, TimeSpan within)
    {
        var answer = await Network.OrNullAsync(within, token => AskAgentAsync(host, new(), token));
        _tickets[host] = answer?.Ticket;
        answer ??= await Network.OrNullAsync(within, token => AskServerAsync(host, order: null, token));
        return answer?.ToReport();
    }

    private async Task<NodeMessage?> AskAgentAsync(string host, NodeMessage question, CancellationToken token)
    {
        var (password, nonce) = (pod.Access.AdminPassword, $"{Guid.NewGuid():N}");
        using var socket = await ConnectAsync(host, PodLayout.PeerPort, token);
        await socket.SendAsync((question with { Nonce = nonce }).Write(password), token);
        var line = await LineServer.ReadAsync(socket, MaxAnswerBytes, [(byte)'\n'], token) ?? default;
        if (NodeMessage.Read(line.Span, password) is not { } answer || answer.Nonce != nonce)
            return null;

        // A server says who it is. For a while, a name may lead to the pod of another member.
        return answer.Host == host || answer.Nodes is not null ? answer : new();
    }

    private async Task<NodeMessage?> AskServerAsync(string host, NodeStep? order, CancellationToken token)
    {
        var port = pod.Access.InternalPort(PodLayout.ServerPort);
        await using var server = await Network.SignInAsAdminAsync(
            pod, host, connecting => ConnectAsync(host, port, connecting), token);
        if (order is { } step)
            await server.ExecuteAsync(RespCommand.Of(NodeMessage.CommandFor(step)), token);
        return await NodeMessage.OfServerAsync(commands => server.ExecuteManyAsync(commands, token));
    }

    private Task<Socket> ConnectAsync(string host, int port, CancellationToken token) =>
        Network.ConnectAsync(Short(host), port, token);

    /// <summary>The search list completes a pod's name, so it resolves even with a wrong declared domain.</summary>
    private string Short(string host) =>
        host.Split('.') is [var name, var service, _, ..] && pod.Host.Split('.') is [_, var own, ..] && own == service
            && File.ReadLines("/etc/resolv.conf").Any(line => line.StartsWith("search ", StringComparison.Ordinal)
                && line.Contains(".svc.", StringComparison.Ordinal))
            ? $"{name}.{service}" : host;
}
