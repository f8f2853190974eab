using RedisInfra.Contract.Documents;

namespace RedisInfra.Contract.Storage;

/// <summary>Tells the agents of a group of servers which data folders are theirs. The provider writes it.</summary>
/// <param name="Owner">The deployment.</param>
/// <param name="Installation">
/// Identifies the installation, which lasts from the time when the servers last began with empty folders. The id starts
/// with that time, as in "20261229-1432-3f9a12", so later installations sort last.
/// </param>
public sealed record FolderAssignment(FolderOwner Owner, string Installation) : IDocument
{
    /// <summary>The declared members.</summary>
    public IReadOnlyList<string> Members { get; init; } = [];

    /// <summary>The identities of Kubernetes clusters from which the deployment has moved.</summary>
    public IReadOnlyList<string> FormerClusters { get; init; } = [];

    /// <summary>What the user has allowed for folders that don't fit.</summary>
    public IReadOnlyList<FolderPermit> Permits { get; init; } = [];

    /// <summary>
    /// The maxmemory in bytes of servers whose data was checked while they ran, before a restart with less memory.
    /// </summary>
    public IReadOnlyList<long> CheckedMaxMemory { get; init; } = [];

    /// <summary>Whether a record names this deployment as the owner, in this cluster or before a move.</summary>
    public bool Owns(FolderRecord record)
    {
        var isOwnCluster = record.Owner.Cluster == Owner.Cluster || FormerClusters.Contains(record.Owner.Cluster);
        return isOwnCluster && record.Owner with { Cluster = Owner.Cluster } == Owner;
    }
}

/// <summary>The user's decision about one reason why one folder doesn't fit.</summary>
/// <param name="Folder">The <see cref="FolderRules.IdOf"/> of the folder.</param>
/// <param name="Misfit">The reason.</param>
/// <param name="Action"><see cref="FolderAction.Adopt"/> or <see cref="FolderAction.Discard"/>.</param>
/// <param name="Code">The word in allowDataLoss that grants the permit. The permit ends with its removal.</param>
public sealed record FolderPermit(string Folder, MisfitKind Misfit, FolderAction Action, string Code);
