using RedisInfra.Model.Cluster.Health;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Sentinel;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Model.Zookeeper;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Health.Rules;

/// <summary>
/// The servers agree with each other, and serve all keys. While a pod doesn't work, its peers report many symptoms of
/// that. These are left out, and only the consequence for clients is reported.
/// </summary>
internal static class TopologyRules
{
    private const int MaxExamples = 3;

    private const string PromoteReplicas = "Bring back the pods that the other findings name. Only if their machines "
        + "are powered off, promote replicas with `redisinfra failover NAME --lost`.";

    /// <summary>What the members of a cluster report about a member that is down or starts.</summary>
    private static readonly HealthCode[] s_symptomsOfAFaultyMember =
    [
        HealthCode.StateNotOk, HealthCode.NodeUnknown, HealthCode.NodeFailing, HealthCode.LinkDown,
        HealthCode.SlotsUncovered, HealthCode.RoleDisputed, HealthCode.ReplicaLinkDown,
        HealthCode.ReplicaWithoutMaster,
    ];

    public static IEnumerable<Finding> Find(HealthContext context) =>
        context.Observation.Topologies.SelectMany(topology => Check(context, topology));

    private static IEnumerable<Finding> Check(HealthContext context, ObservedTopology topology) => topology switch
    {
        ObservedTopology.RedisCluster cluster => CheckCluster(context, cluster.Name, cluster.Views),
        ObservedTopology.SentinelSet set => CheckSet(context, set),
        ObservedTopology.Pool pool => CheckPool(context, pool),
        ObservedTopology.Ensemble ensemble => CheckEnsemble(context, ensemble),
        _ => throw new ArgumentOutOfRangeException(nameof(topology)),
    };

    private static IEnumerable<Finding> CheckCluster(HealthContext context, string name, ObservedCluster views)
    {
        var unanswered = views.Unreachable.SelectMany(view => Unchecked(context, view.Member.Name, view.Detail));
        var reports = ClusterHealth.Check(views).Where(report => report.Code != HealthCode.MemberUnreachable);
        var hasFaultyMember = views.Views.Any(
            view => view is NodeView.Unreachable || context.IsFaulty(view.Member.Name));
        if (hasFaultyMember)
            reports = reports.Where(report => !s_symptomsOfAFaultyMember.Contains(report.Code));

        // All members answer, so the other reports are consequences of the lost shard.
        if (!hasFaultyMember && LostShard(name, views) is { } lost)
            return [lost];

        var outage = hasFaultyMember ? ClusterOutage(name, views) : null;
        var disagreements = reports.GroupBy(report => report.Code).Select(same => Summarize(name, [.. same]));
        return outage is null ? [.. unanswered, .. disagreements] : [.. unanswered, outage, .. disagreements];
    }

    /// <summary>Finds the slots of a dead master that is no member any more, and that has no replica either.</summary>
    private static Finding? LostShard(string name, ObservedCluster views)
    {
        var lostSlots = views.OwnersOfUnclaimedSlots()
            .Where(owner => (owner.IsFailing || !owner.IsConnected) && views.ById(owner.Id) is null)
            .Where(owner => !views.ReplicasOf(owner.Id).Any())
            .Aggregate(SlotSet.Empty, (slots, owner) => slots.Union(owner.Slots))
            .Except(views.ClaimedSlots);
        if (lostSlots.IsEmpty)
            return null;

        var message = ClusterErrors.SlotsWithoutOwner.At(
            name, $"Slots {lostSlots} have no owner: their master is gone, and has no replica.");
        var emptyMasters = views.Live.Where(view => view.Self is { IsMaster: true, Slots.IsEmpty: true });
        return new(HealthLevel.Failing, message) { Subjects = [.. emptyMasters.Select(view => view.Member.Name)] };
    }

    /// <summary>
    /// Only the members' own reports count. A master that can't be reached from here may still serve its clients.
    /// </summary>
    private static Finding? ClusterOutage(string name, ObservedCluster views)
    {
        foreach (var view in views.Live)
        {
            var masters = view.Records.Where(record => !record.Slots.IsEmpty).ToList();
            var failed = masters.Count(master => master.IsFailing);
            if (failed > 0 && failed * 2 >= masters.Count)
            {
                var text = $"{failed} of {masters.Count} masters are down, so the cluster can't elect new ones.";
                return new(HealthLevel.Failing, HealthErrors.NotServing.At(name, text, remedy: PromoteReplicas));
            }

            // One member's suspicion may only be a timeout on a busy machine.
            if (!view.IsStateOk || masters.Any(master => master.Flags.HasFlag(NodeFlags.Failed)))
            {
                var text = "Some slots have no master that works, so clients get errors for their keys.";
                return new Finding(HealthLevel.Failing, HealthErrors.NotServing.At(name, text));
            }
        }

        return null;
    }

    private static Finding Summarize(string name, List<HealthFinding> reports)
    {
        var level = reports[0] switch
        {
            { Code: HealthCode.StateNotOk or HealthCode.SlotsUncovered } => HealthLevel.Failing,
            { Code: HealthCode.ReplicaInOtherShard } => HealthLevel.AtRisk,
            _ when reports.Any(report => report.Severity == Severity.Error) => HealthLevel.AtRisk,
            _ => HealthLevel.Ok,
        };
        var text = $"The members report this: {Amounts.List(reports.Select(report => $"{report}"), MaxExamples)}.";
        return new Finding(level, HealthErrors.TopologyDiffers.At(name, text));
    }

    private static IEnumerable<Finding> CheckSet(HealthContext context, ObservedTopology.SentinelSet set)
    {
        var views = set.Views;
        var problems = views.Servers.Select(server => (Pod: set.NameOf(server.Endpoint), server.Problem))
            .Concat(views.Sentinels.Select(sentinel => (Pod: set.NameOf(sentinel.Endpoint), sentinel.Problem)))
            .Where(answer => answer.Problem is not null && set.Declared.AllPods.Contains(answer.Pod))
            .ToList();
        if (problems.Count == 0 && !set.Declared.AllPods.Any(context.IsFaulty))
            return SentinelHealth.Check(views).Select(report => new Finding(LevelOf(report, views), report));

        return [.. problems.SelectMany(answer => Unchecked(context, answer.Pod, answer.Problem!)), .. SetOutage(set)];
    }

    private static HealthLevel LevelOf(Diagnostic report, ObservedSet views)
    {
        if (report.Severity != Severity.Error)
            return HealthLevel.Ok;
        var hasNoMaster = report.Is(SentinelErrors.NoSingleMaster) || !views.Watching.Any();
        return hasNoMaster ? HealthLevel.Failing : HealthLevel.AtRisk;
    }

    private static IEnumerable<Finding> SetOutage(ObservedTopology.SentinelSet set)
    {
        var views = set.Views;
        var where = $"master \"{views.MasterName}\"";
        var masters = views.Answering.Where(server => server.IsMaster).Select(server => set.NameOf(server.Endpoint));
        if (masters.Count() > 1)
        {
            var text = $"{string.Join(" and ", masters)} are masters.";
            yield return new(HealthLevel.Failing, SentinelErrors.NoSingleMaster.At(where, text));
        }
        else if (views.Watching.Any() && views.Watching.All(sentinel => sentinel.MasterFlags.Contains("s_down")))
        {
            const string Text = "The master is down, and no replica has been promoted.";
            yield return new(HealthLevel.Failing, HealthErrors.NotServing.At(where, Text, remedy: PromoteReplicas));
        }

        if (views.Watching.Any(sentinel => sentinel.QuorumProblem is not null))
        {
            const string Text = "Too few Sentinels reach each other to elect a new master.";
            yield return new(HealthLevel.AtRisk, HealthErrors.NotServing.At(where, Text));
        }
    }

    private static IEnumerable<Finding> CheckPool(HealthContext context, ObservedTopology.Pool pool)
    {
        var name = pool.Declared.Name;
        foreach (var shard in pool.Shards.Where(shard => shard.Failure is not null))
        {
            // The pods of a shard with replicas have the shard's name with an ordinal.
            var hasFaultyPod = context.FaultyPods
                .Any(pod => pod.StartsWith($"{shard.Name}-", StringComparison.Ordinal));
            foreach (var finding in hasFaultyPod ? [] : Unchecked(context, shard.Name, shard.Failure!))
                yield return finding;
        }

        var stopped = pool.Shards.Where(shard => shard.Failure is not null)
            .Where(shard => context.IsFaulty(shard.Name) && !context.IsUnchecked(shard.Name));
        if (stopped.Any())
        {
            var text = $"The keys of {Amounts.List(stopped.Select(shard => shard.Name))} have no other server.";
            yield return new(HealthLevel.Failing, HealthErrors.NotServing.At(name, text));
        }

        if (RingProblem(pool) is { } problem)
        {
            var level = pool.Fence is { IsClosed: true } ? HealthLevel.Failing : HealthLevel.AtRisk;
            yield return new(level, HealthErrors.UpdateUnfinished.At(name, problem));
        }
    }

    private static string? RingProblem(ObservedTopology.Pool pool)
    {
        if (pool.Fence is not { } fence)
            return null;
        if (fence.IsClosed)
            return "The pool is closed while keys move.";
        if (fence.Other is not null)
            return "The pool is between two rings.";
        if (!RingChangePlanner.Same(fence.Ring, pool.Declared.Ring))
            return "The pool serves another ring than the declared one.";

        var behind = pool.Shards
            .Where(shard => shard.Failure is null && shard.Fence?.Generation != fence.Generation)
            .Select(shard => shard.Name).ToList();
        return behind.Count == 0 ? null : $"These shards have an older ring than the others: {Amounts.List(behind)}.";
    }

    private static IEnumerable<Finding> CheckEnsemble(HealthContext context, ObservedTopology.Ensemble ensemble)
    {
        var name = ensemble.Declared.Name;
        if (ensemble.Split is { } split)
            yield return new(HealthLevel.Failing, split);

        var answering = ensemble.Servers.Where(answer => answer.Text.Length > 0).ToList();
        foreach (var answer in ensemble.Servers.Except(answering))
        {
            foreach (var finding in Unchecked(context, answer.Server.Pod, "it doesn't answer"))
                yield return finding;
        }

        var leaderless = answering.Where(answer => answer.Role == ZookeeperRole.None).ToList();
        if (answering.Count > 0 && leaderless.Count == answering.Count)
        {
            const string Text = "The servers have no leader, so none of them serves.";
            yield return new(HealthLevel.Failing, HealthErrors.NotServing.At(name, Text));
            yield break;
        }

        foreach (var pod in leaderless.Select(answer => answer.Server.Pod).Except(context.FaultyPods))
            yield return Finding.About(pod, HealthLevel.AtRisk, HealthErrors.TopologyDiffers, "It has no leader.");
        if (VotersProblem(ensemble, hasAnswers: answering.Count > 0) is { } problem)
            yield return problem;
    }

    private static Finding? VotersProblem(ObservedTopology.Ensemble ensemble, bool hasAnswers)
    {
        var name = ensemble.Declared.Name;
        if (ensemble.Configuration is not { } configuration)
        {
            var unknown = HealthErrors.ServerUnchecked.At(name, "No server reports which servers vote.");
            return hasAnswers ? new Finding(HealthLevel.Unknown, unknown) : null;
        }

        var steps = ZookeeperPlanner.Steps(configuration, ensemble.Declared.Servers);
        var text = $"The voters differ from the declared servers until {string.Join(", ", steps)}.";
        return steps.IsEmpty ? null : new Finding(HealthLevel.AtRisk, HealthErrors.UpdateUnfinished.At(name, text));
    }

    /// <summary>A finding for a server that doesn't answer, unless the cause is known.</summary>
    private static IEnumerable<Finding> Unchecked(HealthContext context, string pod, string reason)
    {
        if (context.IsFaulty(pod))
            return [];
        var text = $"The server couldn't be checked: {reason.TrimEnd('.')}.";
        return [Finding.About(pod, HealthLevel.Unknown, HealthErrors.ServerUnchecked, text)];
    }
}
