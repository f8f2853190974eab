using Pulumi;
using RedisInfra.Model.Shared;

namespace RedisInfra.Components;

/// <summary>The arguments of a <see cref="Drain"/> and of a <see cref="Topology"/>.</summary>
internal sealed class TopologyArgs : SpecArgs<object>
{
    private TopologyArgs(string kind, Output<object> spec)
        : base(spec) => Kind = kind;

    /// <inheritdoc cref="ITopologySpec{TSelf}.Kind"/>
    [Input("kind", required: true)]
    public Input<string> Kind { get; }

    /// <summary>The DNS suffix of all hosts in the record: "prod.svc.cluster.local".</summary>
    [Input("domain")]
    public Input<string>? Domain { get; private init; }

    /// <summary>The provider's ACL user; none for ZooKeeper.</summary>
    [Input("username")]
    public Input<string>? Username { get; set; }

    [Input("password"), Secret]
    public Input<string>? Password { get; set; }

    /// <summary>
    /// The digest of each workload's pod template, so that a topology is verified again when its pods change. Null for
    /// a drain, because it runs before the workloads change.
    /// </summary>
    [Input("workloads")]
    public InputMap<string>? Workloads { get; set; }

    /// <summary>The argument AllowDataLoss, for the drains of Redis and the topology of a pool.</summary>
    [Input("allowDataLoss")]
    public Input<string>? AllowDataLoss { get; set; }

    /// <summary>The declared maxmemory of a pool's shards in bytes; null for other kinds.</summary>
    [Input("maxMemory")]
    public Input<double>? MaxMemory { get; set; }

    /// <summary>For a pool's topology, the <see cref="Drain.LastChangeId"/> of its drain; otherwise null.</summary>
    [Input("changeId")]
    public Input<string>? ChangeId { get; set; }

    public static TopologyArgs Create<TSpec>(Output<TSpec> spec, ComponentScope scope)
        where TSpec : ITopologySpec<TSpec> =>
        new(TSpec.Kind, spec.Apply(object (record) => record)) { Domain = scope.NamespaceDomain };

    /// <summary>Set by the provider: a counter that forces an update while the fill of a cluster is uneven.</summary>
    [Input("forcedUpdate")]
    public Input<int>? ForcedUpdate { get; }
}
