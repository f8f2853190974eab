namespace RedisInfra.Contract.Placement;

/// <summary>What can fail at once, from the smallest to the largest.</summary>
public enum FailureDomainKind
{
    /// <summary>One Kubernetes node.</summary>
    Node,

    /// <summary>All nodes with the same <see cref="Place.ZoneLabel"/>.</summary>
    Zone,
}
