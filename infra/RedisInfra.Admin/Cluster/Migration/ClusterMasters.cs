using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>The masters for which a plan was made.</summary>
internal sealed class ClusterMasters
{
    private readonly ImmutableDictionary<string, NodeView.Live> _byName;

    public ClusterMasters(ObservedCluster observed)
    {
        All = [.. observed.Live.Where(view => view.Self.IsMaster)];
        _byName = All.ToImmutableDictionary(view => view.Member.Name);
    }

    /// <summary>Their views, in the order of the members.</summary>
    public ImmutableArray<NodeView.Live> All { get; }

    /// <summary>A master's view.</summary>
    public NodeView.Live Of(Member member) => _byName.TryGetValue(member.Name, out var view) ? view
        : throw new MoveTroubleException($"{member.Name} isn't a master any more");
}
