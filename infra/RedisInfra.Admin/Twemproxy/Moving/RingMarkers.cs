using System.Collections.Immutable;
using RedisInfra.Admin.Servers;
using RedisInfra.Contract.Documents;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Twemproxy.Moving;

/// <summary>Reads and writes the markers in which servers store the phase of a move.</summary>
internal static class RingMarkers
{
    public static async Task<ImmutableArray<(Member Server, RingMoveMarker? Marker)>> ReadAsync(
        INodes nodes, ImmutableArray<Member> members, CancellationToken cancellationToken)
    {
        return [.. await Task.WhenAll(members.Select(ReadMarkerAsync))];

        async Task<(Member, RingMoveMarker?)> ReadMarkerAsync(Member member)
        {
            // A server that is too old for markers has none. It is refused later, with the reason.
            var reply = await SendAsync(
                nodes, member, ServerMarker.Move.Read, "ERR unknown command", cancellationToken);
            var marker = Document.Read<RingMoveMarker>(ServerMarker.TextOf(reply) is [_, ..] text ? text : null);
            return (member, marker.OrRefuse(member.Name, "The record of a move of keys", RingMoveMarker.WayOut));
        }
    }

    /// <summary>Writes a phase at all servers. Afterwards everything that the phase allows may be done.</summary>
    public static Task WriteAsync(
        RingContext context, RingMoveMarker marker, Func<int, bool> receivesKeys, CancellationToken cancellationToken)
    {
        var write = ServerMarker.Move.Write(Document.Write(marker));
        // A server that only gives keys away may be out of memory, which may be the reason for the move. Its OOM error
        // is ignored, because the other servers have the marker.
        return Task.WhenAll(context.Members.Select(
            (member, i) => SendAsync(context.Nodes, member, write, receivesKeys(i) ? null : "OOM", cancellationToken)));
    }

    public static Task RemoveAsync(RingContext context, CancellationToken cancellationToken) =>
        Task.WhenAll(context.Members.Select(member =>
            SendAsync(context.Nodes, member, ServerMarker.Move.Delete, "ERR Library not found", cancellationToken)));

    private static async Task<RespValue> SendAsync(
        INodes nodes, Member member, RespCommand command, string? harmlessError, CancellationToken cancellationToken)
    {
        var reply = (await nodes.SendAsync(member, [command], default, cancellationToken))[0];
        if (!reply.IsError)
            return reply;
        if (harmlessError is not null && reply.Text.StartsWith(harmlessError, StringComparison.Ordinal))
            return reply;
        throw new RedisErrorException($"{command.Name} at {member.Name}", reply.Text);
    }
}
