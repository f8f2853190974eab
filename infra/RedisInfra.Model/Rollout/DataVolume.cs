namespace RedisInfra.Model.Rollout;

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
