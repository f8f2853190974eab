using System.Collections.Immutable;
using RedisInfra.Contract.Servers;
using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Rollout;

/// <summary>
/// The declaration of a group of servers that share the keys. Before the servers restart, their data is compared with
/// this declaration.
/// </summary>
/// <param name="Image">The image of the servers.</param>
/// <param name="MemoryLimit">The memory limit of each server in bytes.</param>
public sealed record DataCheckSpec(string Image, long MemoryLimit)
{
    /// <summary>The component in messages.</summary>
    public string Subject { get; init; } = "";

    /// <summary>The name of the deployment in advice.</summary>
    public string Deployment { get; init; } = "NAME";

    /// <summary>The label selector of the servers' pods and workloads.</summary>
    public string Pods { get; init; } = "";

    /// <summary>The kind of the workloads: StatefulSet or Deployment.</summary>
    public string Kind { get; init; } = "StatefulSet";

    /// <summary>The names of the members' pods, or the name of a Deployment.</summary>
    public ImmutableArray<string> Members { get; init; } = [];

    /// <summary>The volumes of each server.</summary>
    public ImmutableArray<DataVolume> Volumes { get; init; } = [];

    /// <summary>The Secret that tells the agents which data folders are theirs; null if no folder outlives its pod.
    /// </summary>
    public string? FoldersSecret { get; init; }

    /// <inheritdoc cref="ServerLimits.MaxMemory"/>
    public long MaxMemory { get; init; }

    /// <inheritdoc cref="ServerLimits.Backlog"/>
    public long? Backlog { get; init; }

    /// <inheritdoc cref="DeclaredServers.Policy"/>
    public string Policy { get; init; } = "noeviction";

    /// <inheritdoc cref="ServerLimits.Databases"/>
    public int Databases { get; init; } = ServerLimits.UsualDatabases;

    /// <inheritdoc cref="DeclaredServers.Masters"/>
    public int Masters { get; init; } = 1;

    /// <inheritdoc cref="DeclaredServers.Persists"/>
    public bool Persists { get; init; }

    /// <summary>True for Redis servers whose AOF is switched off; otherwise null.</summary>
    public bool? HasNoAof { get; init; }

    /// <inheritdoc cref="ServerLimits.HasReplicas"/>
    public bool HasReplicas { get; init; }

    /// <summary>Whether the servers belong to a twemproxy pool, whose files record the names of its shards.</summary>
    public bool IsPool { get; init; }

    /// <summary>The paths of the declared modules.</summary>
    public ImmutableArray<string> Modules { get; init; } = [];

    /// <summary>The changes that may lose data: their codes or "always", separated by commas.</summary>
    public string AllowDataLoss { get; init; } = "";

    /// <summary>Whether a volume is a folder of an NFS server.</summary>
    public bool IsOnNfs => Volumes.Any(volume => volume.IsOnNfs);

    /// <summary>What is known about the servers before a test pod has run.</summary>
    public DeclaredServers ToServers() => new()
    {
        Deployment = Deployment,
        Limit = MemoryLimit,
        MaxMemory = MaxMemory,
        Backlog = Backlog,
        Policy = Policy,
        Databases = Databases,
        Masters = Masters,
        Persists = Persists,
        HasAof = HasNoAof is not true,
        Folder = Volumes.Where(volume => volume.IsEphemeral).Min(volume => (long?)(volume.SizeLimit ?? long.MaxValue)),
        HasReplicas = HasReplicas,
        IsDeployment = Kind == "Deployment",
        Version = ServerVersion.OfImage(Image),
    };
}

/// <summary>A volume on which each server keeps its files.</summary>
/// <param name="Name">The name under which the pod mounts the volume.</param>
public sealed record DataVolume(string Name)
{
    /// <summary>Whether the volume is a folder that is deleted with the pod.</summary>
    public bool IsEphemeral { get; init; }

    /// <summary>The size limit of such a folder in bytes; null if it has none.</summary>
    public long? SizeLimit { get; init; }

    /// <summary>Whether the volume is a folder of an NFS server.</summary>
    public bool IsOnNfs { get; init; }

    /// <summary>The PVC that all pods mount; null if each pod has a PVC of its own.</summary>
    public string? SharedClaim { get; init; }

    /// <summary>The name of a member's PVC.</summary>
    public string PvcNameOf(string member) => SharedClaim ?? $"{Name}-{member}";
}
