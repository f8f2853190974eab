using Pulumi;

namespace RedisInfra.Components;

/// <summary>The arguments of a Redis server in any topology.</summary>
internal interface IRedisServer
{
    DataStorage Storage { get; }
    RedisPersistence Persistence { get; }
    RedisResourcesArgs Resources { get; }
    ContainerResources EffectiveResources { get; }
    Input<int>? MaxMemoryPercent { get; }
    bool MemoryGuard { get; }
    RedisMaxMemoryPolicy MaxMemoryPolicy { get; }
    List<string> AllowDataLoss { get; }

    InputMap<string> Config { get; }
    List<RedisModule> Modules { get; }
    RedisRestoreArgs? Restore { get; }

    /// <summary>Whether each master has replicas.</summary>
    bool HasReplicas { get; }

    /// <inheritdoc cref="ServerConfigValues.IsBehindTwemproxy"/>
    bool IsBehindTwemproxy { get; }
}
