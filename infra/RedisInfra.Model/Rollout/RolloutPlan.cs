using System.Collections.Immutable;

namespace RedisInfra.Model.Rollout;

/// <summary>Decides in which order pods restart, and which of them together. Pure.</summary>
public static class RolloutPlan
{
    /// <summary>The size of the largest shard or ensemble.</summary>
    private const int MaxAskedAgain = 9;

    /// <summary>Rough times for pods with little data, whose image is on the node.</summary>
    private static readonly TimeSpan s_round = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan s_switchover = TimeSpan.FromSeconds(2);

    /// <summary>How many masters can be down while the remaining masters are still a majority.</summary>
    public static int MinorityOf(int masters) => (masters - 1) / 2;

    /// <summary>
    /// Pods that aren't ready are first, because they serve nobody, and the new settings may correct them. Then one
    /// workload follows another. A master is the last pod of its workload, so there is only one switchover, to a
    /// replica that already has the new settings.
    /// </summary>
    public static ImmutableArray<RolloutPod> Order(IEnumerable<RolloutPod> pods) =>
    [
        .. pods.OrderBy(pod => pod.IsReady).ThenBy(pod => pod.Workload).ThenBy(pod => pod.IsMaster)
            .ThenByDescending(pod => pod.Number),
    ];

    /// <summary>
    /// Leaves out the pods that were kept for their data, as long as another pod isn't ready. A replica is kept while
    /// its master is down, and the restart of that master may repair both.
    /// </summary>
    public static ImmutableArray<RolloutPod> WithoutKept(ImmutableArray<RolloutPod> pods, IReadOnlySet<string> kept)
    {
        var others = pods.RemoveAll(pod => kept.Contains(pod.Name));
        return others.Any(pod => !pod.IsReady) ? others : pods;
    }

    /// <summary>The pods among which <see cref="NextRound"/> chooses. Only their roles are needed.</summary>
    public static ImmutableArray<RolloutPod> Candidates(IEnumerable<RolloutPod> remaining, int limit)
    {
        var order = Order(remaining);
        if (order is [{ IsReady: false } broken, ..])
            return [broken];

        return [.. order.GroupBy(pod => pod.Workload).Take(limit).SelectMany(pods => pods)];
    }

    /// <summary>
    /// The candidates to ask for their roles. If one StatefulSet has a whole cluster, that is every pod once, and then
    /// only those that are next according to their last answers.
    /// </summary>
    /// <param name="candidates">The result of <see cref="Candidates"/>.</param>
    /// <param name="wasMaster">The last answer of each pod that has been asked.</param>
    public static ImmutableArray<RolloutPod> ToAsk(
        IEnumerable<RolloutPod> candidates, IReadOnlyDictionary<string, bool> wasMaster)
    {
        var workloads = candidates.OrderBy(pod => wasMaster.GetValueOrDefault(pod.Name)).GroupBy(pod => pod.Workload);
        return [.. workloads.SelectMany(pods => pods.Where(IsAsked))];

        bool IsAsked(RolloutPod pod, int position) => position < MaxAskedAgain || !wasMaster.ContainsKey(pod.Name);
    }

    /// <summary>
    /// The pods that restart together once all pods are ready: the next pod of each of the first shards. Each pod
    /// counts as a lost vote in elections, because a replica may become a master at any time. A pod that hasn't
    /// answered restarts alone.
    /// </summary>
    /// <param name="remaining">The pods that have to restart.</param>
    /// <param name="limit">The maximum number of shards that restart a pod in this round.</param>
    public static ImmutableArray<RolloutPod> NextRound(IEnumerable<RolloutPod> remaining, int limit)
    {
        var round = new List<RolloutPod>();
        // Somebody may have made a pod the replica of another workload's master.
        var next = Candidates(remaining, limit).DistinctBy(pod => pod.Workload).DistinctBy(pod => pod.ReplicationId);
        foreach (var pod in next)
        {
            limit = Math.Min(limit, pod.SpareVotes);
            if (round.Count > 0 && round.Count >= limit)
                break;
            round.Add(pod);
        }

        return [.. round.OrderBy(pod => pod.IsMaster)];
    }

    /// <summary>
    /// The pods of a round, grouped by when they are deleted. A master waits for the switchover of the master before
    /// it: masters vote once in an epoch, and a shard whose replica loses the election accepts no writes for 5 s.
    /// </summary>
    public static ImmutableArray<ImmutableArray<RolloutPod>> Steps(IEnumerable<RolloutPod> round) =>
        [.. round.GroupBy(pod => pod.IsMaster ? pod.Name : "").Select(pods => pods.ToImmutableArray())];

    /// <summary>
    /// All rounds, assuming that nothing fails. The first pod restarts alone, so a bad change only breaks one pod.
    /// </summary>
    public static ImmutableArray<ImmutableArray<RolloutPod>> Rounds(IEnumerable<RolloutPod> outdated, int limit)
    {
        var rounds = new List<ImmutableArray<RolloutPod>>();
        var remaining = outdated.ToList();
        while (remaining.Count > 0)
        {
            var round = NextRound(remaining, rounds.Count == 0 ? 1 : limit);
            rounds.Add(round);
            remaining.RemoveAll(round.Contains);
        }
        return [.. rounds];
    }

    /// <summary>About how long the rounds take, without the time in which servers load or copy their data.</summary>
    public static TimeSpan Duration(ImmutableArray<ImmutableArray<RolloutPod>> rounds) =>
        rounds.Length * s_round + rounds.Sum(round => round.Count(pod => pod.IsMaster)) * s_switchover;
}
