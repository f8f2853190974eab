using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Admin.Servers;
using RedisInfra.Contract.Twemproxy;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Admin.Twemproxy.Serving;

/// <summary>Reads and writes the servers' fences.</summary>
internal static class RingFences
{
    /// <summary>
    /// Reads the valid fence, which is the fence with the highest generation; null if no server has a fence.
    /// </summary>
    public static async Task<RingFence?> ReadAsync(
        string pool, INodes nodes, IEnumerable<Member> members, CancellationToken cancellationToken)
    {
        var texts = await Task.WhenAll(members.Select(async member =>
        {
            var replies = await nodes.ExecuteAsync(member, [ServerMarker.Fence.Read], cancellationToken);
            return ServerMarker.TextOf(replies[0]);
        }));
        return RingFenceText.ReadAll(pool, texts)
            .Zip(members, (fence, member) => fence.OrRefuse(member.Name, "The stored ring", RingMoveMarker.WayOut))
            .MaxBy(fence => fence?.Generation);
    }

    /// <summary>
    /// Writes the fence that replaces <paramref name="previous"/> at all servers. A server that only gives keys away
    /// may have no memory left; then the fences of the others are enough.
    /// </summary>
    public static async Task WriteAsync(
        INodes nodes, ImmutableArray<Member> members, RingFence? previous, bool isClosed, RingPool ring,
        RingPool? other, CancellationToken cancellationToken)
    {
        // The generation is at least the current Unix time, so it also exceeds any generation that a destroyed pool has
        // left on a volume.
        var generation = Math.Max((previous?.Generation ?? 0) + 1, nodes.Time.GetUtcNow().ToUnixTimeSeconds());
        var replies = await CopyAsync(nodes, members, new(generation, isClosed, ring, other), cancellationToken);

        // A proxy starts if half of the servers answer, so more than half must have the fence.
        var refused = replies.Count(reply => reply.IsError);
        if (refused * 2 >= members.Length)
        {
            throw new RedisErrorException(
                string.Create(CultureInfo.InvariantCulture, $"FUNCTION at {refused} of {members.Length} servers"),
                replies.First(reply => reply.IsError).Text);
        }
    }

    /// <summary>Writes a fence as it is. Only a server that has no memory left may answer with an error.</summary>
    public static Task<RespValue[]> CopyAsync(
        INodes nodes, IEnumerable<Member> members, RingFence fence, CancellationToken cancellationToken)
    {
        var write = ServerMarker.Fence.Write(RingFenceText.Format(fence));
        return Task.WhenAll(members.Select(async member =>
        {
            var reply = (await nodes.SendAsync(member, [write], default, cancellationToken))[0];
            if (reply.IsError && !reply.Text.StartsWith("OOM", StringComparison.Ordinal))
                throw new RedisErrorException($"{write.Name} at {member.Name}", reply.Text);
            return reply;
        }));
    }
}
