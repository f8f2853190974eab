using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Twemproxy.Serving;

/// <summary>Reads and writes the servers' fences.</summary>
internal static class RingFences
{
    /// <summary>Reads the valid fence: that with the highest generation; null if no server has one.</summary>
    /// <param name="pool">The pool.</param>
    /// <param name="nodes">The servers.</param>
    /// <param name="members">The servers to ask.</param>
    /// <param name="cancellationToken">Cancels reading.</param>
    public static async Task<RingFence?> ReadAsync(
        string pool, INodes nodes, IEnumerable<Member> members, CancellationToken cancellationToken)
    {
        var found = await Task.WhenAll(members.Select(async member =>
        {
            var replies = await nodes.ExecuteAsync(member, [ServerMarker.Fence.Read], cancellationToken);
            return RingFenceText.Read(pool, ServerMarker.TextOf(replies[0]));
        }));
        return found.OfType<RingFence>().OrderByDescending(fence => fence.Generation).FirstOrDefault();
    }

    /// <summary>
    /// Writes the fence that replaces <paramref name="last"/> at all servers. One that only gives keys away may have no
    /// memory left; then the others' fences are enough.
    /// </summary>
    public static async Task SayAsync(
        INodes nodes, ImmutableArray<Member> members, RingFence? last, bool isClosed, RingPool ring, RingPool? other,
        CancellationToken cancellationToken)
    {
        // With the time in it, the generation is also higher than any that a destroyed pool has left on a volume.
        var generation = Math.Max((last?.Generation ?? 0) + 1, nodes.Time.GetUtcNow().ToUnixTimeSeconds());
        var write = ServerMarker.Fence.Write(RingFenceText.Format(new(generation, isClosed, ring, other)));
        var full = await Task.WhenAll(members.Select(async member =>
        {
            var replies = await nodes.SendAsync(member, [write], default, cancellationToken);
            if (!replies[0].IsError)
                return null;
            return replies[0].Text.StartsWith("OOM", StringComparison.Ordinal) ? replies[0].Text
                : throw new RedisErrorException($"{write.Name} at {member.Name}", replies[0].Text);
        }));
        // A proxy starts if half of the servers answer, so more than half must have the fence.
        var refused = full.OfType<string>().Count();
        if (refused * 2 >= members.Length)
        {
            throw new RedisErrorException(
                string.Create(CultureInfo.InvariantCulture, $"{write.Name} at {refused} of {members.Length} servers"),
                full.OfType<string>().First());
        }
    }
}
