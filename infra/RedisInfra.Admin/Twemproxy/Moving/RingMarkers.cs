using System.Collections.Immutable;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Twemproxy.Moving;

/// <summary>Reads and writes the servers' notes about a move.</summary>
internal static class RingMarkers
{
    public static async Task<ImmutableArray<(Member Server, RingMoveMarker? Mark)>> ReadAsync(
        INodes nodes, ImmutableArray<Member> members, CancellationToken cancellationToken)
    {
        var found = await Task.WhenAll(members.Select(async member =>
        {
            // A server that is too old for notes has none. It is refused later, with the reason.
            var reply = await SendAsync(nodes, member, ServerMarker.Move.Read, "ERR unknown command", cancellationToken);
            return (member, ServerMarker.TextOf(reply).Split('\n') is [var fingerprint, var phase, var id]
                ? new RingMoveMarker(fingerprint, RingMoveStart.Read(phase), id) : null);
        }));
        return [.. found];
    }

    /// <summary>Writes a phase at all servers. Afterwards everything that the phase allows may be done.</summary>
    public static Task WriteAsync(
        RingContext context, RingMoveMarker mark, Func<int, bool> gets, CancellationToken cancellationToken)
    {
        var write = ServerMarker.Move.Write($"{mark.Fingerprint}\n{RingMoveStart.Word(mark.Phase)}\n{mark.Id}");
        // A server that only gives keys may be full, which may be the reason for the move. The others have the note.
        return Task.WhenAll(context.Members.Select(
            (member, i) => SendAsync(context.Nodes, member, write, gets(i) ? null : "OOM", cancellationToken)));
    }

    public static Task RemoveAsync(RingContext context, CancellationToken cancellationToken) =>
        Task.WhenAll(context.Members.Select(member =>
            SendAsync(context.Nodes, member, ServerMarker.Move.Delete, "ERR Library not found", cancellationToken)));

    private static async Task<RespValue> SendAsync(
        INodes nodes, Member member, RespCommand command, string? harmless, CancellationToken cancellationToken)
    {
        var reply = (await nodes.SendAsync(member, [command], default, cancellationToken))[0];
        return !reply.IsError || (harmless is not null && reply.Text.StartsWith(harmless, StringComparison.Ordinal))
            ? reply : throw new RedisErrorException($"{command.Name} at {member.Name}", reply.Text);
    }
}
