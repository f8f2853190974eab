using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Servers;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Rollout;

namespace RedisInfra.Components;

/// <summary>The rules for <see cref="RedisClusterArgs"/>.</summary>
internal static class RedisClusterRules
{
    public static string Where(string name) => $"RedisCluster \"{name}\"";

    public static Violations Check(string resourceName, RedisClusterArgs args)
    {
        var name = args.Name ?? resourceName;
        var violations = new Violations(Where(resourceName));
        ValueRules.ComponentName(
            name, RedisClusterLayout.LongestWorkloadName(name, args.Shards, args.Workload), violations);
        CheckCounts(args, violations);
        violations.RequireRange(
            "NodeTimeout", args.NodeTimeout, RedisClusterDefaults.MinNodeTimeout, RedisClusterDefaults.MaxNodeTimeout,
            "With a shorter timeout, busy members count as failed. With a longer one, a failover takes too long.");
        RedisServerRules.Check(args, name, BackupTopology.Cluster, violations);
        CheckMinReplicas(args, violations);
        CheckMaxUnavailable(args, violations);
        ServiceRules.Check("Service", args.Service, violations);
        ServiceRules.External(args.External, violations, first =>
            ClusterExternal.NodePortOf(args, first, RedisClusterLayout.From(name, args).Members[^1]) + 1);
        return violations;
    }

    /// <summary>Warns about allowed arguments that are probably mistakes.</summary>
    public static Violations Warn(string resourceName, RedisClusterArgs args)
    {
        var violations = new Violations(Where(resourceName));
        if (args is { Server.Storage: RedisStorage.Ephemeral, ReplicasPerShard: 0, Server.Persistence.IsNone: false })
        {
            violations.Add(
                ArgumentErrors.DataOnlyInPods, "Server.Storage",
                "The storage is ephemeral, and the shards have no replicas.",
                "The keys of a shard are lost with its only pod.", "Set `ReplicasPerShard` to 1 or more, or use PVCs.");
        }

        WarnOfAttacks(args, violations);
        RedisServerRules.WarnOfStorage(args, violations);
        return violations;
    }

    /// <summary>Warns about arguments that open the cluster to attacks: docs/explanation/security.md.</summary>
    public static Violations WarnOfAttacks(RedisClusterArgs args, Violations violations)
    {
        if (args is { NetworkPolicy: false, Tls: null })
        {
            violations.Add(
                ArgumentErrors.UnprotectedPorts, "NetworkPolicy", "Any pod can reach the cluster bus.",
                "Without TLS, the cluster bus has no authentication, so any pod could delete all keys.",
                "Set `Tls`, or set `NetworkPolicy` to true.");
        }

        return SecurityWarnings.Check(args, violations);
    }

    private static void CheckCounts(RedisClusterArgs args, Violations violations)
    {
        violations.RequireAtLeast(
            "Shards", args.Shards, RedisClusterDefaults.MinShards,
            $"A Redis Cluster needs {RedisClusterDefaults.MinShards} masters to elect a new one.");
        violations.RequireRange("ReplicasPerShard", args.ReplicasPerShard, 0, RedisClusterDefaults.MaxReplicasPerShard);

        var members = (long)args.Shards * (1 + args.ReplicasPerShard);
        var areReplicasValid = args.ReplicasPerShard is >= 0 and <= RedisClusterDefaults.MaxReplicasPerShard;
        if (areReplicasValid && members > RedisClusterDefaults.MaxMembers)
        {
            violations.Add(
                ArgumentErrors.InvalidValue, "Shards",
                $"With their replicas, {args.Shards} shards have {members} members.",
                $"A Redis Cluster can have at most {RedisClusterDefaults.MaxMembers}.", "Use fewer and larger shards.");
        }
    }

    private static void CheckMaxUnavailable(RedisClusterArgs args, Violations violations)
    {
        if (args.MaxUnavailable is not { } limit)
            return;
        if (args.Workload == RedisWorkload.Single)
        {
            violations.RequireRange(
                "MaxUnavailable", limit, 1, 1, "The pods of a single StatefulSet restart one after another.");
            return;
        }

        violations.RequireRange(
            "MaxUnavailable", limit, 1, Math.Max(1, RolloutPlan.MinorityOf(args.Shards)),
            $"Pods must be able to restart, and more than half of the {args.Shards} masters must stay to elect a new "
            + "one.");
    }

    private static void CheckMinReplicas(RedisClusterArgs args, Violations violations) =>
        DirectiveRules.CheckIfDeclared(args, WriteFence.ReplicasSetting, violations, directive =>
        {
            if (directive.Number > args.ReplicasPerShard)
            {
                violations.Add(
                    ArgumentErrors.Conflict, directive.Argument,
                    $"The directive \"{directive.Key}\" is {directive.Number}, but `ReplicasPerShard` is "
                        + $"{args.ReplicasPerShard}.",
                    cause: "The master would refuse all writes.",
                    remedy: "Decrease the setting, or declare more replicas.");
            }
        });
}
