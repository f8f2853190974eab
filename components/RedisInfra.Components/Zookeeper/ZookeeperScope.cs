using RedisInfra.Model.Pods;

namespace RedisInfra.Components;

/// <summary>What all builders of an ensemble's objects need.</summary>
internal sealed class ZookeeperScope(ZookeeperEnsembleArgs args, ComponentTarget target) : ComponentScope(target)
{
    /// <summary>The last part of the name of the NFS folder with a server's transaction log.</summary>
    public const string LogFolderSuffix = "-log";

    public override ZookeeperEnsembleArgs Args => args;

    public override string? AllowDataLoss => Inputs.AllowedLosses(Args.AllowDataLoss);

    public override string NodesRole => "servers";

    public IReadOnlyList<string> Pods => StatefulSetPods.Names(Name, Args.Servers);

    public RedisStorage LogStorage => Args.LogStorage ?? Args.Storage;

    public bool HasMetrics => Args.Metrics || Args.Monitoring is not null;

    /// <summary>The name of the Secret with the declared number of servers.</summary>
    public string EnsembleName => $"{Name}-ensemble";

    /// <summary>The name of the Secret that marks the ensemble as formed.</summary>
    public string FoundedName => $"{Name}-founded";

    /// <summary>The ports for clients.</summary>
    public ServerPorts Ports => ServerPorts.With(Args.Tls);

    /// <summary>The volumes of each server, for snapshots and for the transaction log.</summary>
    public IReadOnlyList<ServerVolume> Volumes =>
        [VolumeOf("data", Args.Storage, ""), VolumeOf("log", LogStorage, LogFolderSuffix)];

    public Placement Placement => PlacementOf(Selector) with { NeedsOwnDomain = true };

    public override Dictionary<string, string> Selector => Labels.ZookeeperSelector(Name);

    private ServerVolume VolumeOf(string name, RedisStorage storage, string folderSuffix) =>
        new(storage, LabelsOf(Labels.ZookeeperComponent))
        {
            Name = name,
            RolePrefix = $"{name}-",
            FolderSuffix = folderSuffix,
            SharedPvc = storage is RedisStorage.Nfs { ExportPerMember: false } ? $"{Name}-{name}" : null,
        };
}
