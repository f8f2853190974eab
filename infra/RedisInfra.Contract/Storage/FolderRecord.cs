using RedisInfra.Contract.Documents;

namespace RedisInfra.Contract.Storage;

/// <summary>What a data folder says about itself. It outlives the deployment.</summary>
/// <param name="Id">A random string that is replaced when the folder is adopted or discarded, so that a permit for it
/// works only once.</param>
/// <param name="Owner">The deployment.</param>
/// <param name="Member">The member of that deployment, such as "orders-0-1".</param>
/// <param name="Installation">The <see cref="FolderAssignment.Installation"/> that the data belongs to.</param>
public sealed record FolderRecord(string Id, FolderOwner Owner, string Member, string Installation) : IDocument
{
    /// <summary>All members that the installation had when the record was written.</summary>
    public IReadOnlyList<string>? Members { get; init; }

    /// <summary>What the data needs of a Redis server; null for ZooKeeper, and before a server has answered.</summary>
    public DataNeeds? Needs { get; init; }
}

/// <summary>The deployment that a data folder belongs to.</summary>
/// <param name="Cluster">The identity of the deployment's Kubernetes cluster (ADR 0021).</param>
public sealed record FolderOwner(string Cluster, string Namespace, string Deployment);
