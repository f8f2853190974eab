using RedisInfra.Admin.Servers;
using RedisInfra.Components;
using RedisInfra.Model.Shared;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Provider.Shared;

/// <summary>The declared servers of a Drain or a Topology, and how to connect to them.</summary>
/// <param name="Spec">The input record, with complete hosts.</param>
/// <param name="Access">The login.</param>
/// <param name="Kubernetes">The cluster and the namespace; null if servers are reached directly, as in tests.</param>
internal sealed record TopologyInputs<TSpec>(TSpec Spec, ClusterAccess Access, KubernetesSettings? Kubernetes)
    where TSpec : ITopologySpec<TSpec>
{
    public string Id => Kubernetes is null ? Spec.Name : $"{Kubernetes.Namespace}/{Spec.Name}";

    public string Where => Spec.Where;

    /// <inheritdoc cref="TopologyArgs.AllowDataLoss"/>
    public string? AllowDataLoss { get; init; }

    /// <inheritdoc cref="TopologyArgs.MaxMemory"/>
    public long? MaxMemory { get; init; }

    /// <inheritdoc cref="TopologyArgs.ChangeId"/>
    public string? ChangeId { get; init; }

    /// <summary>For pools and ensembles, which are only reached through Kubernetes.</summary>
    public KubernetesSettings RequireKubernetes() =>
        Kubernetes ?? throw InputValues.Invalid("kubernetes", "The value is missing.");

    public static TopologyInputs<TSpec> From(SpecInputs<TSpec> inputs)
    {
        var domain = inputs.Find<string>(nameof(TopologyArgs.Domain));
        var access = new ClusterAccess
        {
            User = inputs.Find<string>(nameof(TopologyArgs.Username)),
            Password = inputs.Find<string>(nameof(TopologyArgs.Password)),
            FallbackLogin = OtherLogin(inputs),
        };
        return new(domain is null ? inputs.Spec : inputs.Spec.WithDomain(domain), access, inputs.KubernetesOrNull)
        {
            AllowDataLoss = inputs.Find<string>(nameof(TopologyArgs.AllowDataLoss)),
            MaxMemory = inputs.Find<long?>(nameof(TopologyArgs.MaxMemory)),
            ChangeId = inputs.Find<string>(nameof(TopologyArgs.ChangeId)),
        };
    }

    /// <summary>
    /// The login on the other side of an update; null if there is none. During an update, servers accept the old login
    /// first, and the new login later.
    /// </summary>
    private static Login? OtherLogin(SpecInputs<TSpec> inputs)
    {
        var password = inputs.FindOther<string>(nameof(TopologyArgs.Password));
        return password is null ? null : new Login(inputs.FindOther<string>(nameof(TopologyArgs.Username)), password);
    }
}
