namespace RedisInfra.Model.Cluster.Observation;

/// <summary>The reason why a member didn't answer usefully.</summary>
public enum UnreachableReason
{
    /// <summary>No connection, or no answer in time. May be temporary.</summary>
    Unreachable,

    /// <summary>The member is loading its data. Temporary.</summary>
    Loading,

    /// <summary>The member refused the password, the user, or a command that the user may not run. Permanent.</summary>
    AccessDenied,

    /// <summary>The member doesn't run with cluster-enabled yes. Permanent.</summary>
    NotClustered,

    /// <summary>TLS failed: wrong name or CA, or one side doesn't use TLS. Permanent.</summary>
    TlsFailed,
}
