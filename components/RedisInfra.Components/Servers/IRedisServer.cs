namespace RedisInfra.Components;

/// <summary>Redis servers with the same settings, and their place in a component.</summary>
internal interface IRedisServer
{
    RedisServerArgs Args { get; }

    /// <summary>Whether each master has replicas.</summary>
    bool HasReplicas { get; }

    /// <summary>The replicas without which a master refuses writes; null in topologies without that argument.</summary>
    int? RequiredReplicas => null;

    /// <inheritdoc cref="ServerConfigValues.IsBehindTwemproxy"/>
    bool IsBehindTwemproxy { get; }

    /// <summary>The name of the twemproxy pool that these arguments declare; null in other topologies.</summary>
    string? PoolName => null;

    /// <summary>The text before the names of the <see cref="Args"/> in messages.</summary>
    string Prefix => PoolName is { } pool ? $"{PoolPrefix(pool)}Server." : "Server.";

    /// <summary>The text before the names of a pool's arguments in messages.</summary>
    static string PoolPrefix(string pool) => $"Pools[\"{pool}\"].";
}
