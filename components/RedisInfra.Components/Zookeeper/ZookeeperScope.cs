using Pulumi;

namespace RedisInfra.Components;

/// <summary>What all builders of an ensemble's objects need.</summary>
internal sealed class ZookeeperScope(
    ZookeeperEnsemble component, ZookeeperEnsembleArgs args, ZookeeperSpec spec, ComponentTarget target)
    : ComponentScope(component, spec.Name, target)
{
    /// <summary>The last part of the name of the NFS folder with a server's transaction log.</summary>
    public const string LogFolderSuffix = "-log";

    public override ZookeeperEnsembleArgs Args => args;

    public override string? AllowDataLoss => Inputs.Joined(Args.AllowDataLoss);

    public ZookeeperSpec Spec { get; } = spec;

    /// <summary>The ports for clients.</summary>
    public ServerPorts Ports => ServerPorts.With(Args.Tls);

    /// <summary>The domain of the servers' DNS names.</summary>
    public Output<string> Domain => DomainOf(Spec.ServersName);

    /// <summary>The volumes of each server, for snapshots and for the transaction log.</summary>
    public IReadOnlyList<ServerVolume> Volumes =>
        [VolumeOf("data", Spec.Storage, ""), VolumeOf("log", Spec.LogStorage, LogFolderSuffix)];

    public Placement Placement =>
        new(Args.Pod, Selector, Args.Placement) { NeedsOwnDomain = true };

    public Dictionary<string, string> Selector => Labels.ZookeeperSelector(Name);

    public Dictionary<string, string> LabelsOf(string role) => Labels.ForZookeeper(Name, role);

    private ServerVolume VolumeOf(string name, DataStorage storage, string folderSuffix) =>
        new(storage, LabelsOf(Labels.ZookeeperComponent))
        {
            Name = name,
            RolePrefix = $"{name}-",
            FolderSuffix = folderSuffix,
            SharedPvc = storage is DataStorage.Nfs { ExportPerMember: false } ? $"{Name}-{name}" : null,
        };
}
