using Pulumi;

namespace RedisInfra.Components;

/// <summary>The arguments of a Redis server in any topology.</summary>
internal interface IRedisServer
{
    RedisStorage Storage { get; }
    RedisPersistence Persistence { get; }
    RedisResourcesArgs Resources { get; }
    Input<int>? MaxMemoryPercent { get; }
    bool MemoryGuard { get; }
    Input<string> MaxMemoryPolicy { get; }
    string? AllowDataLoss { get; }

    InputMap<string> Config { get; }
    IReadOnlyList<RedisModule> Modules { get; }
    RedisRestoreArgs? Restore { get; }

    /// <summary>Whether each master has replicas.</summary>
    bool HasReplicas { get; }

    /// <inheritdoc cref="ServerConfigValues.IsBehindTwemproxy"/>
    bool IsBehindTwemproxy { get; }
}
