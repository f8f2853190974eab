namespace RedisInfra.Contract.Servers;

/// <summary>
/// The address of a master that never answers. A replica of this address keeps its data, and accepts no writes.
/// </summary>
public static class NoMaster
{
    /// <summary>The replica's own host.</summary>
    public const string Host = "127.0.0.1";

    /// <summary>A port on which nothing listens.</summary>
    public const string Port = "1";
}
