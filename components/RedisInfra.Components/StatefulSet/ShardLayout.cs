using RedisInfra.Model.Pods;
using RedisInfra.Model.Rollout;

namespace RedisInfra.Components;

/// <summary>The names of the servers of a <see cref="RedisStatefulSet"/>, and of their objects.</summary>
/// <param name="Component">The name of the deployment.</param>
/// <param name="Server">The servers' arguments.</param>
/// <param name="Count">The number of servers.</param>
/// <param name="MaxUnavailable">How many of them may restart at the same time.</param>
internal sealed record ShardLayout(string Component, IRedisServer Server, int Count, int MaxUnavailable)
{
    public const int DefaultCount = 3;
    public const int MaxCount = 1000;

    /// <summary>The grace period. Without a replica, a shard saves all its data when it stops.</summary>
    public const int GraceSeconds = 60;

    /// <summary>Names of pools contain no hyphen, so no two pools have a StatefulSet with this name.</summary>
    public string WorkloadName => Server.PoolName is { } pool ? $"{Component}-{pool}" : Component;

    /// <summary>The first part of the roles of these servers' objects among the component's children.</summary>
    public string RolePrefix => Server.PoolName is { } pool ? $"{pool}-" : "";

    /// <inheritdoc cref="ServerSet.Group"/>
    public string? Group => Server.PoolName is null ? null : WorkloadName;

    public IReadOnlyList<string> Pods => StatefulSetPods.Names(WorkloadName, Count);

    public Dictionary<string, string> Selector => Labels.Selector(Component, pool: Server.PoolName);

    public static void CheckMaxUnavailable(string argument, int value, int shards, Violations violations) =>
        violations.RequireRange(
            argument, value, 1, Math.Max(1, RolloutPlan.MinorityOf(shards)),
            $"Pods must be able to restart, and more than half of the {shards} shards must stay up.");

    /// <summary>The volume of each server.</summary>
    public ServerVolume Data => new(Server.Args.Storage, Labels.ForPods(Selector))
    {
        RolePrefix = RolePrefix,
        SharedPvc = Server.Args.Storage is RedisStorage.Nfs { ExportPerMember: false } ? $"{WorkloadName}-data" : null,
    };
}
