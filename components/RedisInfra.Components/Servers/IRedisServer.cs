using Pulumi;

namespace RedisInfra.Components;

/// <summary>The arguments of a Redis server in any topology.</summary>
internal interface IRedisServer
{
    DataStorage Storage { get; }
    RedisPersistence Persistence { get; }
    RedisResourcesArgs Resources { get; }
    ContainerResources EffectiveResources => Resources.OrServerDefaults();

    /// <summary>Whether the data is gone once these servers are deleted. Files on NFS are never deleted.</summary>
    bool LosesDataWhenDeleted => Persistence.IsNone
        || Storage is DataStorage.Ephemeral or DataStorage.Claims { RetentionPolicy: RedisRetentionPolicy.Delete };
    Input<int>? MaxMemoryPercent { get; }
    bool MemoryGuard { get; }
    RedisMaxMemoryPolicy MaxMemoryPolicy { get; }
    List<string> AllowDataLoss { get; }

    InputMap<string> Config { get; }
    InputMap<string> UnsupportedConfig { get; }
    List<RedisModule> Modules { get; }
    RedisRestoreArgs? Restore { get; }

    /// <summary>Whether each master has replicas.</summary>
    bool HasReplicas { get; }

    /// <summary>The replicas without which a master refuses writes; null in topologies without that argument.</summary>
    int? RequiredReplicas => null;

    /// <inheritdoc cref="ServerConfigValues.IsBehindTwemproxy"/>
    bool IsBehindTwemproxy { get; }

    /// <summary>The name of the twemproxy pool that these arguments declare; null in other topologies.</summary>
    string? PoolName => null;

    /// <summary>The text before the names of these arguments in messages.</summary>
    string Prefix => "";
}
