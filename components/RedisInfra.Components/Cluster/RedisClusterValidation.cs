using RedisInfra.Model.Changes;
using RedisInfra.Model.Diagnostics;
using RedisInfra.Model.Rollout;

namespace RedisInfra.Components;

/// <summary>The rules for <see cref="RedisClusterArgs"/>.</summary>
internal static class RedisClusterValidation
{
    public static string Where(string name) => $"RedisCluster \"{name}\"";

    /// <summary>Checks the arguments.</summary>
    public static Violations Check(string name, RedisClusterArgs args)
    {
        var found = new Violations(Where(name));
        var members = (long)args.Shards * (1 + args.ReplicasPerShard);
        ValueRules.ComponentName(
            name, RedisClusterLayout.LongestWorkloadName(name, args.Shards, args.Workload), found);
        if (args.Shards < RedisClusterDefaults.MinShards)
        {
            found.Add(
                "RI2003", $"Shards = {args.Shards}",
                $"a Redis Cluster needs at least {RedisClusterDefaults.MinShards} masters to elect one",
                $"Set Shards to {RedisClusterDefaults.MinShards} or more");
        }

        if (args.ReplicasPerShard is < 0 or > RedisClusterDefaults.MaxReplicasPerShard)
        {
            found.Add(
                "RI2004", $"ReplicasPerShard = {args.ReplicasPerShard}",
                $"a master can have 0 to {RedisClusterDefaults.MaxReplicasPerShard} replicas",
                $"Set ReplicasPerShard to 0 to {RedisClusterDefaults.MaxReplicasPerShard}");
        }
        else if (members > RedisClusterDefaults.MaxMembers)
        {
            found.Add(
                "RI2005",
                $"Shards = {args.Shards} with ReplicasPerShard = {args.ReplicasPerShard}, so {members} members",
                $"a Redis Cluster can have at most {RedisClusterDefaults.MaxMembers}", "Use fewer and larger shards");
        }

        found.Check(args.NodeTimeout, timeout =>
        {
            if (timeout < RedisClusterDefaults.MinNodeTimeout || timeout > RedisClusterDefaults.MaxNodeTimeout)
            {
                found.Add(
                    "RI2013", FormattableString.Invariant($"NodeTimeout = {timeout.TotalSeconds:0.###} s"),
                    "with less, busy nodes count as failed, and with more, a failover takes too long",
                    "Set it to 1 s to 60 s");
            }
        });
        ServerRules.Check(args, name, ManagedDirectives.OfCluster, found);
        CheckMinReplicas(args, found);
        CheckMaxUnavailable(args, found);
        ServiceRules.Check("Service", args.Service, found);
        ServiceRules.External(args.External, found, first =>
        {
            var spec = RedisClusterSpec.From(name, args);
            return ClusterExternal.NodePortOf(spec, first, RedisClusterLayout.Of(spec).Members[^1]) + 1;
        });
        return found;
    }

    /// <summary>Warns about allowed arguments that are probably mistakes.</summary>
    public static Violations Warn(RedisClusterSpec spec)
    {
        var found = new Violations(Where(spec.Name), Severity.Warning);
        ServerRules.WarnOfSlowSync("", spec.Storage, spec.Persistence, found);
        if (spec.Storage is RedisStorage.Ephemeral && spec.ReplicasPerShard == 0)
        {
            found.Add(
                "RI2051", "Storage is ephemeral and ReplicasPerShard = 0", "keys of a shard are lost with its only pod",
                "Set ReplicasPerShard to 1 or more, or use claims");
        }

        return found;
    }

    private static void CheckMaxUnavailable(RedisClusterArgs args, Violations found)
    {
        var (most, why) = args.Workload == RedisWorkload.Single
            ? (1, "the pods of a single StatefulSet restart one after another")
            : (Math.Max(1, RolloutPlan.MinorityOf(args.Shards)),
                $"more than half of the {args.Shards} masters must stay to elect a new one");
        if (args.MaxUnavailable is { } limit && (limit < 1 || limit > most))
        {
            found.Add(
                "RI2047", $"MaxUnavailable = {limit}", limit < 1 ? "no pod could restart" : why,
                $"Set it to {(most == 1 ? "1" : $"1 to {most}")}, or leave it out");
        }
    }

    private static void CheckMinReplicas(RedisClusterArgs args, Violations found) => found.Check(args.Config, config =>
    {
        foreach (var (name, value) in config)
        {
            if (ManagedDirectives.MinReplicas.Split(' ').Contains(name.ToLowerInvariant())
                && DeclaredServers.AmountOf(value) > args.ReplicasPerShard)
            {
                found.Add(
                    "RI3531", $"Config sets \"{name}\" to {value}",
                    $"ReplicasPerShard = {args.ReplicasPerShard}: all writes would be refused",
                    "Lower it, or declare more replicas");
            }
        }
    });
}
