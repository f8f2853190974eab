using RedisInfra.Contract.Rollout;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Rollout;
using RedisInfra.Redis.Diagnostics;
using static RedisInfra.Model.Rollout.ServerData;

namespace RedisInfra.Model.Stopping;

/// <summary>
/// Decides whether servers keep their data when all of them stop. Unlike in a restart, a replica doesn't count as a
/// copy: it may stop before its master has acknowledged the last write. Pure.
/// </summary>
public static class StopRisks
{
    /// <summary>The reasons to refuse a stop.</summary>
    /// <param name="subject">The deployment in messages.</param>
    /// <param name="isOnVolume">Whether the servers are declared to write to volumes that outlive the pods.</param>
    /// <param name="pods">The pods that would stop.</param>
    public static IReadOnlyList<Risk> Find(string subject, bool isOnVolume, IReadOnlyList<PodData> pods)
    {
        var byDurability = pods.ToLookup(pod => isOnVolume && !pod.IsEphemeral);
        Risk?[] risks =
        [
            CheckMigrations(subject, pods),
            CheckLoss(subject, [.. byDurability[false]]),
            CheckSaves(subject, byDurability[true]),
            CheckReplicas(subject, byDurability[true]),
        ];
        return [.. risks.OfType<Risk>()];
    }

    /// <summary>The refusal to scale StatefulSets whose PVCs Kubernetes would delete with their pods.</summary>
    public static Risk OfDeletingSets(IEnumerable<string> statefulSets) =>
        new(RiskKind.Outage, StopErrors.DeletesPvcs.At($"StatefulSet {Amounts.List(statefulSets)}"));

    /// <summary>The risk of starting servers whose PVCs were lost while the deployment was stopped.</summary>
    public static Risk OfLostPvcs(IEnumerable<string> pvcs)
    {
        var names = Amounts.List(pvcs);
        return new(RiskKind.Loss, StopErrors.PvcLost.At($"PVC {names}")) { Loss = $"the data that only {names} had" };
    }

    private static Risk? CheckMigrations(string subject, IEnumerable<PodData> pods) =>
        pods.Any(pod => pod.Server is RedisServer { IsMigrating: true })
            ? new(RiskKind.Outage, StopErrors.Unfinished.At(subject, "A slot migration is running."))
            : null;

    /// <summary>An empty server needs consent too, because clients can write until it has stopped.</summary>
    private static Risk? CheckLoss(string subject, IReadOnlyList<PodData> pods)
    {
        if (pods.Count == 0)
            return null;

        var loss = $"all data of {Amounts.List(pods.Select(pod => pod.Name))}";
        var masters = pods.Select(pod => pod.Server).OfType<RedisServer>().Where(server => server.IsMaster).ToList();
        var isCounted = masters.Count > 0 && pods.All(pod => pod.Server is RedisServer { IsLoading: false });
        var keys = isCounted ? $" ({Amounts.Count(masters.Sum(master => master.Summary.Keys), "key")} now)" : "";
        return new(RiskKind.Loss, StopErrors.LosesData.At(subject, $"The stop loses {loss}{keys}.")) { Loss = loss };
    }

    /// <summary>A master that is told to stop before its replica switches over, as it does in a restart.</summary>
    private static Risk? CheckReplicas(string subject, IEnumerable<PodData> pods) => DataRules.CheckSwitchovers(
        subject, pods.Select(pod => new RunningServer(pod, Durability.Volume, Limit: 0, MaxMemory: 0)));

    private static Risk? CheckSaves(string subject, IEnumerable<PodData> pods)
    {
        var doubts = pods.Select(FindDoubt).OfType<string>().ToList();
        if (doubts.Count == 0)
            return null;

        var finding = StopErrors.MayNotSave.At(
            subject, $"The stop may lose writes: {Amounts.Clauses(doubts, Amounts.MaxNamed)}.");
        return new(RiskKind.Doubt, finding) { Loss = "the writes that aren't on the volumes yet" };
    }

    /// <summary>A server that doesn't run, or is still loading, has nothing that its files lack.</summary>
    private static string? FindDoubt(PodData pod) => pod.Server switch
    {
        Unreachable unreachable => $"{pod.Name} couldn't be checked ({unreachable.Reason.TrimEnd('.')})",
        RedisServer { IsLoading: true } => null,
        RedisServer { IsSaved: false } => $"{pod.Name} fails to write its files, or its persistence is switched off",
        _ when FinalSave.MayBeTooSlow(pod) => $"{pod.Name} may need more than pod.gracePeriod for its final snapshot",
        _ => null,
    };
}
