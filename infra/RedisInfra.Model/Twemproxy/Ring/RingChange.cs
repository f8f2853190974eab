using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Topology;

namespace RedisInfra.Model.Twemproxy.Ring;

/// <summary>
/// A change of a pool's ring: all servers of both rings, and the owner of each key before and after. Servers are
/// identified by name: one that keeps its name is the same at any address. One that keeps only its address is the same
/// server with another place in the ring.
/// </summary>
public sealed class RingChange
{
    private readonly ImmutableArray<int> _oldMembers;
    private readonly ImmutableArray<int> _newMembers;

    private RingChange(KeyRing old, KeyRing desired, ImmutableArray<Member> members,
        ImmutableArray<int> oldMembers, ImmutableArray<int> newMembers)
    {
        (Old, New, Members) = (old, desired, members);
        (_oldMembers, _newMembers) = (oldMembers, newMembers);
    }

    /// <summary>The present ring.</summary>
    public KeyRing Old { get; }

    /// <summary>The declared ring.</summary>
    public KeyRing New { get; }

    /// <summary>The servers: those of the new ring in order, then those that are only in the old one.</summary>
    public ImmutableArray<Member> Members { get; }

    /// <summary>Servers that are in the new ring.</summary>
    public IEnumerable<Member> Staying => _newMembers.Distinct().Select(index => Members[index]);

    /// <summary>The change from one pool to another. <see cref="RingChecks"/> must have accepted both.</summary>
    public static RingChange Between(RingPool from, RingPool to)
    {
        var (old, desired) = (new KeyRing(from), new KeyRing(to));
        var members = new List<Member>();
        var byEndpoint = new Dictionary<string, int>(StringComparer.Ordinal);
        var byName = new Dictionary<string, int>(StringComparer.Ordinal);
        int Add(RingServer server)
        {
            if (byEndpoint.TryGetValue(server.Endpoint, out var known))
                return known;
            var index = byEndpoint[server.Endpoint] = members.Count;
            members.Add(new Member(server.Name, index, 0, server.Host, server.Port));
            return index;
        }
        var newMembers = desired.Servers.Select(server => byName[server.Name] = Add(server)).ToImmutableArray();
        var oldMembers = old.Servers.Select(
            server => byName.TryGetValue(server.Name, out var same) ? same : Add(server)).ToImmutableArray();
        return new RingChange(old, desired, [.. members], oldMembers, newMembers);
    }

    /// <summary>The index in <see cref="Members"/> of the server that has a key before the change.</summary>
    public int OldOwner(ReadOnlySpan<byte> key) => _oldMembers[Old.IndexOf(key)];

    /// <summary>The index in <see cref="Members"/> of the server that has a key after the change.</summary>
    public int NewOwner(ReadOnlySpan<byte> key) => _newMembers[New.IndexOf(key)];

    /// <summary>The shares of all hashes that move, by server: the least possible for this change.</summary>
    public ImmutableArray<RingShare> Shares() =>
    [
        .. RingShares.Compute(Old, New)
            .GroupBy(share => (From: _oldMembers[share.Old], To: _newMembers[share.Desired]))
            .Where(pair => pair.Key.From != pair.Key.To)
            .OrderBy(pair => pair.Key.From).ThenBy(pair => pair.Key.To)
            .Select(pair => new RingShare(pair.Key.From, pair.Key.To, pair.Sum(share => share.Part))),
    ];
}
