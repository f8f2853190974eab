namespace RedisInfra.Agent.Storage.Planning;

/// <summary>What an agent does about the lease of a data folder.</summary>
public enum LeaseStep
{
    /// <summary>Nothing: another pod holds the lease.</summary>
    Wait,

    /// <summary>Creates the lease, because the folder has none.</summary>
    Create,

    /// <summary>Renews the lease that its pod holds.</summary>
    Renew,

    /// <summary>Takes a lease that was released or has expired.</summary>
    Take,

    /// <summary>Stops its server, because another pod has taken the lease.</summary>
    StopServer,
}
