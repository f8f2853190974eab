namespace RedisInfra.Kubernetes;

/// <summary>Options of a deletion.</summary>
public sealed record DeleteOptions
{
    /// <value>Background (the server's default), Foreground or Orphan.</value>
    public string? PropagationPolicy { get; init; }

    /// <value>Deletes only the object with this uid, not a later one of the same name.</value>
    public string? Uid { get; init; }

    /// <value>Deletes only this version of the object.</value>
    public string? ResourceVersion { get; init; }

    /// <value>The seconds that a pod has to stop; null: as the pod declares; 0: none.</value>
    public int? GracePeriodSeconds { get; init; }
}
