using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Model.Twemproxy.Ring;

/// <summary>
/// A change of a pool's ring: all servers of both rings, and the owner of each key before and after. Servers are
/// identified by name, so a server that keeps its name is the same server at any address. A server that only keeps its
/// address is the same server with another position in the ring.
/// </summary>
public sealed class RingChange
{
    private readonly ImmutableArray<int> _oldMembers;
    private readonly ImmutableArray<int> _newMembers;

    /// <summary>Computed once: that walks all points of both rings, and a move asks while writers wait.</summary>
    private readonly Lazy<ImmutableArray<RingShare>> _shares;

    private RingChange(KeyRing old, KeyRing desired, ImmutableArray<Member> members,
        ImmutableArray<int> oldMembers, ImmutableArray<int> newMembers)
    {
        OldRing = old;
        NewRing = desired;
        Members = members;
        _oldMembers = oldMembers;
        _newMembers = newMembers;
        _shares = new(ComputeShares);
    }

    /// <summary>The present ring.</summary>
    public KeyRing OldRing { get; }

    /// <summary>The declared ring.</summary>
    public KeyRing NewRing { get; }

    /// <summary>The new ring's servers in order, then the servers that are only in the old ring.</summary>
    public ImmutableArray<Member> Members { get; }

    /// <summary>Servers that are in the new ring.</summary>
    public IEnumerable<Member> Staying => _newMembers.Distinct().Select(index => Members[index]);

    /// <summary>The change from one pool to another.</summary>
    public static RingChange Between(RingPool from, RingPool to)
    {
        var old = new KeyRing(from);
        var desired = new KeyRing(to);
        List<Member> members = [];
        var indexByEndpoint = new Dictionary<string, int>(StringComparer.Ordinal);
        var indexByName = new Dictionary<string, int>(StringComparer.Ordinal);

        List<int> newMembers = [];
        foreach (var server in desired.Servers)
        {
            var index = FindOrAdd(server);
            indexByName[server.Name] = index;
            newMembers.Add(index);
        }

        List<int> oldMembers = [];
        foreach (var server in old.Servers)
            oldMembers.Add(indexByName.TryGetValue(server.Name, out var index) ? index : FindOrAdd(server));

        return new RingChange(old, desired, [.. members], [.. oldMembers], [.. newMembers]);

        int FindOrAdd(RingServer server)
        {
            if (indexByEndpoint.TryAdd(server.Endpoint, members.Count))
                members.Add(new Member(server.Name, members.Count, 0, server.Host, server.Port));
            return indexByEndpoint[server.Endpoint];
        }
    }

    /// <summary>The index in <see cref="Members"/> of the server that has a key before the change.</summary>
    public int OldOwner(ReadOnlySpan<byte> key) => _oldMembers[OldRing.IndexOf(key)];

    /// <summary>The index in <see cref="Members"/> of the server that has a key after the change.</summary>
    public int NewOwner(ReadOnlySpan<byte> key) => _newMembers[NewRing.IndexOf(key)];

    /// <summary>The shares of all hashes that move, by server: the least possible for this change.</summary>
    public ImmutableArray<RingShare> Shares() => _shares.Value;

    private ImmutableArray<RingShare> ComputeShares() =>
    [
        .. RingShares.Compute(OldRing, NewRing)
            .GroupBy(share => (From: _oldMembers[share.Old], To: _newMembers[share.Desired]))
            .Where(pair => pair.Key.From != pair.Key.To)
            .OrderBy(pair => pair.Key.From).ThenBy(pair => pair.Key.To)
            .Select(pair => new RingShare(pair.Key.From, pair.Key.To, pair.Sum(share => share.Part))),
    ];
}
