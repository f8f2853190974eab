using RedisInfra.Contract.Rollout;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Health.Rules;

/// <summary>
/// A replica whose link is up has the keys of its master. Redis itself doesn't notice if a replica was written to.
/// </summary>
internal static class ReplicaRules
{
    public static IEnumerable<Finding> Find(HealthContext context)
    {
        List<Answer> answers =
            [.. AnswersOfAgents(context), .. AnswersOfSets(context.Observation, context.WorkingPods)];
        var masters = answers.Where(answer => answer.IsMaster).ToLookup(answer => answer.Sample.ReplicationId);
        var differences =
            from replica in answers
            where !replica.IsMaster
            from master in masters[replica.Sample.ReplicationId]
            where master.Sample.Contradicts(replica.Sample)
            select Describe(master, replica);
        return differences.DistinctBy(finding => finding.Subjects[0]);
    }

    private static IEnumerable<Answer> AnswersOfAgents(HealthContext context)
    {
        var membersAtRest = MembersOfClustersAtRest(context.Observation);
        foreach (var pod in context.WorkingPods)
        {
            if (pod.ReadInfo() is not { IsLoading: false } info)
                continue;
            if (info.Number("cluster_enabled") != 0 && !membersAtRest.Contains(pod.Name))
                continue;

            var isMaster = info.Text("role") == "master";
            var offset = info.Number(isMaster ? "master_repl_offset" : "slave_repl_offset");
            var sample = new KeyCountSample(
                info.Text("master_replid"), offset, info.KeyCount, info.Databases.Count() <= 1);
            if (isMaster || info.Text("master_link_status") == "up")
                yield return new Answer(pod.Name, isMaster, sample);
        }
    }

    /// <summary>
    /// Sentinels publish through the master, so even the offsets of an idle set move. With a second answer of each
    /// server, it is unlikely that all pairs of answers leave a doubt.
    /// </summary>
    private static IEnumerable<Answer> AnswersOfSets(Observation observation, IReadOnlyList<ObservedPod> pods) =>
        from set in observation.Topologies.OfType<ObservedTopology.SentinelSet>()
        from server in set.Views.Answering
        where !server.IsLoading && (server.IsMaster || server.IsLinkUp)
        let name = set.NameOf(server.Endpoint)
        where pods.Any(pod => pod.Name == name)
        select new Answer(name, server.IsMaster, server.SampleKeys());

    /// <summary>
    /// An atomic slot migration hides and drops whole slots on each server by itself, so keys can only be compared in a
    /// cluster that is seen to have none.
    /// </summary>
    private static HashSet<string> MembersOfClustersAtRest(Observation observation) =>
    [
        .. observation.Topologies.OfType<ObservedTopology.RedisCluster>()
            .Where(cluster => cluster.Views.Live.All(view => view.SlotTasks.IsEmpty))
            .SelectMany(cluster => cluster.Views.Live.Select(view => view.Member.Name)),
    ];

    private static Finding Describe(Answer master, Answer replica)
    {
        var text = $"The replica has {Amounts.Count(replica.Sample.Keys, "key")}, and its master {master.Pod} has "
            + $"{Amounts.Count(master.Sample.Keys)}. Its lag doesn't explain that.";
        var remedy = $"{DestructiveAdvice.ResynchronizeReplica(replica.Pod)}.";
        return Finding.About(replica.Pod, HealthLevel.AtRisk, HealthErrors.ReplicaDiffers, text, remedy);
    }

    /// <summary>What a master, or a replica whose link is up, has reported.</summary>
    private sealed record Answer(string Pod, bool IsMaster, KeyCountSample Sample);
}
