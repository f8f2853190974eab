using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Health.Rules;

/// <summary>Finds each replica with a <see cref="ClockSkew"/>.</summary>
internal static class ClockRules
{
    public static IEnumerable<Finding> Find(HealthContext context)
    {
        var servers = context.WorkingPods.Select(pod => (Pod: pod, Info: pod.ReadInfo()))
            .Where(server => server.Info is not null);
        var shards = servers.GroupBy(server => server.Info!.Text("master_replid"));
        return
            from shard in shards
            from master in shard.Where(server => server.Info!.Text("role") == "master")
            from replica in shard.Where(server => server.Info!.Text("role") == "slave")
            let finding = Compare(master.Pod, replica.Pod)
            where finding is not null
            select finding;
    }

    /// <summary>Null unless the clocks of both servers are known to differ too much.</summary>
    public static Finding? Compare(ObservedPod master, ObservedPod replica)
    {
        var window = new[]
        {
            replica.AgentTimes.Answered - master.AgentTimes.Asked,
            master.AgentTimes.Answered - replica.AgentTimes.Asked,
        }.Max();
        if (ClockSkew.Between(ClockOf(master), ClockOf(replica), window) is not { } skew)
            return null;

        var text = $"The clock of this replica of {master.Name} is {skew}.";
        return Finding.About(replica.Name, HealthLevel.AtRisk, HealthErrors.ClocksDiffer, text);
    }

    private static long ClockOf(ObservedPod pod) => pod.ReadInfo()?.ServerTimeUsec ?? 0;
}
