using Pulumi;

namespace RedisInfra.Components;

/// <summary>The data that all builders of the component's objects need.</summary>
/// <param name="Component">The component.</param>
/// <param name="Args">The arguments of the component.</param>
/// <param name="Spec">The plain arguments.</param>
/// <param name="Namespace">The namespace. It is known after all inputs are validated.</param>
/// <param name="Access">The Kubernetes cluster.</param>
internal sealed record ZookeeperScope(
    ZookeeperEnsemble Component, ZookeeperEnsembleArgs Args, ZookeeperSpec Spec,
    Output<string> Namespace, KubernetesAccessArgs Access) : ComponentScope(Spec.Name, Component, Namespace, Access)
{
    /// <summary>The ports for clients.</summary>
    public ServerPorts Ports { get; } = ServerPorts.With(Args.Tls);

    /// <summary>The domain of the servers' DNS names.</summary>
    public Output<string> Domain => Output.Tuple(Namespace, Args.ClusterDomain.ToOutput())
        .Apply(parts => $"{Spec.ServersName}.{parts.Item1}.svc.{parts.Item2}");

    /// <summary>The volumes of each server, for data and log.</summary>
    public IReadOnlyList<ServerVolume> Volumes =>
        [VolumeOf("data", Spec.Storage, ""), VolumeOf("log", Spec.LogStorage, "-log")];

    public Placement Placement =>
        new(Args.Pod, Selector, Spec.Spread, Args.TopologyKey) { IsApart = true };

    public Dictionary<string, string> Selector => Labels.ZookeeperSelector(Name);

    public Dictionary<string, string> LabelsOf(string component) => Labels.OfZookeeper(Name, component);

    private ServerVolume VolumeOf(string name, RedisStorage storage, string folderSuffix) =>
        new(storage, LabelsOf(Labels.ZookeeperComponent))
        {
            Name = name,
            RolePrefix = $"{name}-",
            FolderSuffix = folderSuffix,
            SharedClaim = storage is RedisStorage.Nfs { ExportPerMember: false } ? $"{Name}-{name}" : null,
        };
}
