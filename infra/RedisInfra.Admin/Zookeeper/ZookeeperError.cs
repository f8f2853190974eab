namespace RedisInfra.Admin.Zookeeper;

/// <summary>The result of a request; the numbers come from KeeperException.Code.</summary>
public enum ZookeeperError
{
    /// <summary>Success.</summary>
    Ok = 0,

    /// <summary>Too few voters of the new configuration are up and have the data.</summary>
    NewConfigNoQuorum = -13,

    /// <summary>Another change of the ensemble is still running.</summary>
    ReconfigInProgress = -14,

    /// <summary>The znode doesn't exist.</summary>
    NoNode = -101,

    /// <summary>The user lacks the permission.</summary>
    NoAuth = -102,

    /// <summary>The znode's version differs from the given version.</summary>
    BadVersion = -103,

    /// <summary>The znode already exists.</summary>
    NodeExists = -110,

    /// <summary>The session has expired, and its ephemeral nodes are deleted.</summary>
    SessionExpired = -112,

    /// <summary>Wrong credentials.</summary>
    AuthFailed = -115,

    /// <summary>The session has moved to another server.</summary>
    SessionMoved = -118,

    /// <summary>Changes of the ensemble are disabled.</summary>
    ReconfigDisabled = -123,
}

/// <summary>A server refused a request.</summary>
internal sealed class ZookeeperException(string request, ZookeeperError error)
    : Exception($"ZooKeeper refused {request}: {error}")
{
    public ZookeeperError Error { get; } = error;
}
