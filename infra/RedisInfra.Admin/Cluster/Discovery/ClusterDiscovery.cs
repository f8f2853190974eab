using System.Collections.Immutable;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Addresses;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Admin.Cluster.Discovery;

/// <summary>
/// Finds all members of a cluster from any of them: it queries the seeds, then the members that the seeds know, until
/// no new member appears. It compares all views instead of trusting a single member.
/// </summary>
public sealed class ClusterDiscovery(INodes nodes, IReadOnlyList<ServerAddress> seeds)
{
    private readonly Dictionary<NodeId, NodeView.Live> _live = [];
    private readonly Dictionary<NodeId, NodeView.Unreachable> _unreachable = [];
    private readonly List<NodeView.Unreachable> _unreachableSeeds = [];

    /// <summary>Nodes that are down for good and should be ignored; none by default.</summary>
    public IReadOnlyList<ServerAddress> IgnoredAddresses { get; init; } = [];

    /// <summary>Finds the cluster.</summary>
    /// <exception cref="DiagnosticException">None of the given nodes answered usefully; the message has the reason for
    /// each.</exception>
    public async Task<DiscoveredCluster> FindAsync(CancellationToken cancellationToken)
    {
        await ObserveSeedsAsync(cancellationToken);
        int answered;
        do
        {
            answered = _live.Count;
            await ObserveOthersAsync(cancellationToken);
        }
        while (_live.Count != answered);


        var known = KnownNode.Gather(_live.Values);
        var gone = known.Where(node => IsGone(node, known)).ToList();
        var layout = MemberLayout.Create([.. known.Except(gone)], _live);
        var views = layout.Members.Select(entry => View(entry.Id, entry.Member)).ToList();
        foreach (var seed in _unreachableSeeds)
        {
            // An unreachable seed is added unless a member has its address. The cluster may know that seed by another
            // address.
            if (views.Any(view => view.Member.Address == seed.Member.Address))
                continue;
            views.Add(seed with { Member = seed.Member with { Shard = layout.Shards, Index = views.Count } });
        }
        var observed = new ObservedCluster([.. views]);
        return new DiscoveredCluster($"{seeds[0]}", [.. views.Select(view => view.Member)], observed,
            [.. gone.Select(node => node.Record)], DiscoveryProblems.Find($"{seeds[0]}", observed));
    }

    private async Task ObserveSeedsAsync(CancellationToken cancellationToken)
    {
        var members = seeds.Distinct().Select((seed, i) => new Member($"{seed}", 0, i, seed.Host, seed.Port));
        var observed = await nodes.ObserveAsync(members, cancellationToken);
        // Two names for the same node count once.
        foreach (var view in observed.Live)
            _live.TryAdd(view.Self.Id, view);
        _unreachableSeeds.AddRange(observed.Unreachable);
        if (_live.Count > 0)
            return;
        throw new DiagnosticException(
            [.. observed.Unreachable.Select(view => DiscoveryProblems.Unreachable($"{seeds[0]}", view))]);
    }

    private async Task ObserveOthersAsync(CancellationToken cancellationToken)
    {
        var unobserved = KnownNode.Gather(_live.Values)
            .Where(node => !_live.ContainsKey(node.Id) && !_unreachable.ContainsKey(node.Id))
            .Where(node => node.HasAddress && !IgnoredAddresses.Contains(node.Address))
            .ToList();
        var answers = await Task.WhenAll(unobserved.Select(async node =>
        {
            var member = new Member($"{node.Address}", 0, 0, node.Address.Host, node.Address.Port);
            return (node.Id, View: await nodes.ObserveAsync(member, cancellationToken));
        }));
        foreach (var (id, view) in answers)
        {
            if (view is NodeView.Live live && live.Self.Id == id)
                _live.TryAdd(id, live);
            else
                _unreachable.Add(id, view as NodeView.Unreachable ?? Replaced(view.Member));
        }
    }

    /// <summary>
    /// The view of a member that is missing, because a server with another node id answers at its address.
    /// </summary>
    private static NodeView.Unreachable Replaced(Member member) =>
        new(member, UnreachableReason.Unreachable, "another node answers at its address");

    private NodeView View(NodeId id, Member member)
    {
        if (_live.TryGetValue(id, out var live))
            return live with { Member = member };
        if (_unreachable.TryGetValue(id, out var unreachable))
            return unreachable with { Member = member };
        return new NodeView.Unreachable(member, UnreachableReason.Unreachable, "no node knows its address");
    }

    /// <summary>
    /// Whether a node is gone: it doesn't answer, owns nothing, has no replicas, isn't part of an open slot, and either
    /// has no address any more or should be ignored. A node that is only down still counts, because it may come back.
    /// </summary>
    private bool IsGone(KnownNode node, IReadOnlyList<KnownNode> known)
    {
        if (_live.ContainsKey(node.Id) || node.Record.HasSlots)
            return false;
        if (node.HasAddress && !IgnoredAddresses.Contains(node.Address))
            return false;

        var hasReplicas = known.Any(other => other.Record.Master == node.Id);
        var hasOpenSlots = _live.Values.Any(view => view.Self.OpenSlots.Any(open => open.Peer == node.Id));
        return !hasReplicas && !hasOpenSlots;
    }
}
