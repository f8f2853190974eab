using RedisInfra.Contract.Documents;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Contract.Backups.Format;

/// <summary>Describes a backup. The manifest is stored last, so a folder without a manifest isn't a backup.</summary>
/// <param name="Time">The moment whose data all files have.</param>
/// <param name="Deployment">"namespace/name".</param>
/// <param name="Topology">The topology of that deployment.</param>
/// <param name="Image">
/// The servers' image, for people to read. It is never run, because the backup storage may not be trustworthy.
/// </param>
/// <param name="IsEncrypted">
/// Whether the snapshots are encrypted. The manifest is never encrypted, but it is signed if the snapshots are.
/// </param>
/// <param name="Files">The snapshots, one for each shard.</param>
public sealed record BackupManifest(
    DateTimeOffset Time, string Deployment, BackupTopology Topology, string Image, bool IsEncrypted,
    IReadOnlyList<BackupFile> Files) : IDocument
{
    /// <summary>The manifest's name in the folder of its backup.</summary>
    public const string FileName = "manifest.json";

    /// <summary>The lines of nutcracker.yml that say which shard has a key; null unless it is a pool.</summary>
    public string? Ring { get; init; }

    /// <summary>
    /// Orders the backups of a folder, also if a clock was wrong. It is the time in Unix milliseconds, but always
    /// higher than the sequence numbers of the backups that were already there.
    /// </summary>
    public long Sequence { get; init; } = Time.ToUnixTimeMilliseconds();

    /// <summary>
    /// The holds that this backup has placed, and then the earlier holds that were open, newest first. So no file can
    /// be deleted that ends a hold, unless all later backups go with it.
    /// </summary>
    public IReadOnlyList<BackupHold> Holds { get; init; } = [];

    /// <summary>The SHA-256 of the file with its sample of key names; null if no names were sampled.</summary>
    public string? SampleSha256 { get; init; }

    /// <summary>The identity of the deployment's Kubernetes cluster (ADR 0021).</summary>
    public string ClusterIdentity { get; init; } = "";

    /// <summary>The fingerprint of the key that has encrypted the snapshots; null if they aren't encrypted.</summary>
    public string? KeyFingerprint { get; init; }

    /// <summary>
    /// Who has taken the backup, for messages and for telling deployments apart: deployments in different Kubernetes
    /// clusters can have the same namespace and name.
    /// </summary>
    public string Origin() => OriginOf(Deployment, ClusterIdentity);

    /// <summary>"1,234 keys in 1.5 MiB".</summary>
    public string Contents() =>
        $"{Amounts.Count(Files.Sum(file => file.Keys), "key")} in {Amounts.Bytes(Files.Sum(file => file.Bytes))}";

    internal static string OriginOf(string deployment, string clusterIdentity) =>
        clusterIdentity == "" ? deployment : $"{deployment} in the Kubernetes cluster {clusterIdentity}";
}
