using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Contract.Backups;

/// <summary>The time and the disk space that a Job gets. Model's <c>JobLimits</c> computes them.</summary>
/// <param name="Deadline">The time after which Kubernetes stops the Job.</param>
/// <param name="DiskRequest">The bytes of its node's disk that the scheduler reserves for the pod.</param>
/// <param name="DiskLimit">The bytes of its node's disk that the pod may use.</param>
public sealed record JobSize(TimeSpan Deadline, long DiskRequest, long DiskLimit)
{
    /// <summary>The part of the <see cref="DiskLimit"/> that is for logs and for copies of manifests.</summary>
    public const long Overhead = 256 << 20;

    /// <summary>The resource of Kubernetes that stands for the disk of a node.</summary>
    public const string DiskResource = "ephemeral-storage";

    private const long Mebibyte = 1 << 20;
    private const long Gibibyte = 1 << 30;

    /// <summary>The size of the PVC for the snapshots; null if they are on the disk of the node.</summary>
    public long? PvcBytes { get; init; }

    /// <summary>The most bytes of snapshots that the Job is expected to need room for.</summary>
    public long DataBytes { get; init; }

    /// <summary>
    /// The bytes as a Kubernetes quantity. It is exact, because a declared limit may be all that a quota allows.
    /// </summary>
    public static string QuantityOf(long bytes) => bytes switch
    {
        _ when bytes % Gibibyte == 0 => $"{bytes / Gibibyte}Gi",
        _ when bytes % Mebibyte == 0 => $"{bytes / Mebibyte}Mi",
        _ => $"{bytes}",
    };

    /// <summary>An estimate as a Kubernetes quantity, rounded up to whole MiB.</summary>
    public static string RoundedQuantityOf(long bytes) => $"{(bytes + Mebibyte - 1) / Mebibyte}Mi";

    /// <summary>The most bytes of snapshots that the Job has room for.</summary>
    public long ScratchBytes() => PvcBytes ?? (DiskLimit - Overhead);

    /// <summary>"may run for 2 h 0 min, and may use 1.8 GiB of its node's disk".</summary>
    public string Describe()
    {
        var scratch = PvcBytes is { } size
            ? $"gets a PVC of {Amounts.Bytes(size)}"
            : $"may use {Amounts.Bytes(DiskLimit)} of its node's disk";
        return $"may run for {Amounts.About(Deadline)}, and {scratch}";
    }
}
