using RedisInfra.Contract.Rollout;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Servers;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Slots;
using static RedisInfra.Model.Rollout.ServerData;

namespace RedisInfra.Model.Rollout;

/// <summary>
/// Decides whether a pod may be deleted: only if its data outlives it, on a volume or in another pod. Pure.
/// </summary>
public static class PodDeletion
{
    private const string NotDeleted = "The pod has to restart for a change, but it wasn't deleted.";

    /// <summary>
    /// Whether the pod may be deleted. Adding servers to the other servers never turns a yes into a no.
    /// </summary>
    /// <param name="declared">
    /// The durability that the pod's workload declares. With <see cref="Durability.None"/>, every restart loses data,
    /// which needs consent. Even with consent, a pod isn't given up while its server runs but isn't ready.
    /// </param>
    /// <param name="others">Servers of the same cluster, set or ensemble in pods that are ready. They must be asked
    /// after the pod, so that a master's offset isn't behind its replica's offset.</param>
    public static bool IsAllowed(Durability declared, PodData pod, IReadOnlyCollection<ServerData> others) =>
        (declared == Durability.None && IsDisposable(pod)) || pod.Server switch
        {
            RedisServer { IsEmpty: true, IsLoading: false } => declared != Durability.None || !pod.KeepsFlush,
            // An edit has put the files beside the declared volume, and the user has accepted their loss.
            _ when pod is { IsEphemeral: true, IsOnlyMember: true, IsReady: true, IsLossAllowed: true } => true,
            RedisServer { IsLoading: true } when !pod.IsEphemeral => true,
            RedisServer { IsLoading: false } when IsWaitingForMaster(pod) && !HasMaster(pod, others) => false,
            RedisServer { IsSaved: true } when !pod.IsEphemeral && !FinalSave.MayBeTooSlow(pod) => true,
            RedisServer { IsLoading: false } server =>
                others.OfType<RedisServer>().Any(other => HasCopy(other, server)),
            RedisServer => ServeEverything(others),
            Stopped => !pod.IsEphemeral || !pod.WasReady || ServeEverything(others),
            // A ZooKeeper server is only ready in a majority, which has every confirmed change.
            ServerData.Zookeeper => !pod.IsEphemeral || !pod.WasReady || others.Count > 0,
            _ => false,
        };

    /// <summary>
    /// Whether the pod's server must switch over before the pod is deleted. The agent also tries a switchover when its
    /// pod stops. But the pod stops even if that fails, and a replica without the last writes could then be elected.
    /// </summary>
    /// <param name="needsCopy">
    /// Whether the data only outlives the pod in a replica. The agents would then promote that replica in the end,
    /// even if it has cluster-replica-no-failover.
    /// </param>
    public static bool NeedsSwitchover(PodData pod, bool needsCopy) =>
        pod is { IsReady: true, IsOnlyMember: false, Server: RedisServer server }
        && (needsCopy ? server.CanSwitchOver : server.CanFailOver);

    /// <summary>
    /// Whether a pod may be deleted for good, while its deployment or pool stays. No pod takes its place, so neither
    /// files on a volume nor a copy in another pod of its StatefulSet count.
    /// </summary>
    /// <param name="isDrained">Whether a drain has released the pod. That includes the consent to any loss.</param>
    public static bool IsRemovable(PodData pod, bool isDrained) => pod.Server switch
    {
        // A member of a Redis Cluster that owns slots has been given them after its drain.
        RedisServer { Slots.Count: > 0 and < SlotRange.SlotCount } => false,
        _ when isDrained => true,
        _ when pod.KeepsFlush => false,
        RedisServer server => server is { IsEmpty: true, IsLoading: false, Slots.IsEmpty: true },
        Stopped => !pod.WasReady,
        _ => false,
    };

    /// <summary>
    /// The loss if servers are removed although no keys can be moved; null if all say that they are empty.
    /// </summary>
    /// <param name="where">The deployment in messages.</param>
    /// <param name="leaving">The names of the servers' pods.</param>
    /// <param name="pods">Those of these pods that exist.</param>
    public static Risk? LossWithoutMove(string where, IReadOnlyList<string> leaving, IReadOnlyList<PodData> pods)
    {
        var needed = pods.Where(pod => pod.Server is not RedisServer { IsEmpty: true, IsLoading: false }).ToList();
        var missing = leaving.Except(pods.Select(pod => pod.Name)).ToList();
        List<string> names = [.. needed.Select(pod => pod.Name), .. missing];
        if (names.Count == 0)
            return null;

        var reasons = needed.Select(WhyNeeded).Concat(missing.Select(name => $"{name} has no pod that could be asked"));
        var finding = TwemproxyErrors.RingChangeRefused.At(
            where, $"{Amounts.List(leaving)} would be removed, and {Amounts.List(reasons)}.",
            cause: "These keys aren't moved, because only the clients know where a key belongs.",
            remedy: "Roll back the change, or let your application empty these servers first.");
        return new Risk(RiskKind.Loss, finding) { Loss = $"the keys of {Amounts.List(names)}" };
    }

    /// <summary>The refusal to delete pods for which <see cref="IsRemovable"/> is false.</summary>
    public static Diagnostic RemovalRefusal(IReadOnlyList<PodData> pods) => RolloutErrors.NotReleased.At(
        Amounts.List(pods.Select(pod => pod.Name)),
        "Pulumi has deleted the StatefulSet of these pods, but the pods keep running.",
        cause: $"They weren't drained, and {Amounts.List(pods.Select(WhyNeeded))}.");

    /// <summary>The refusal to go on when it isn't known which pods must stay.</summary>
    public static Diagnostic FailedDrainRefusal(string deployment) => RolloutErrors.NotReleased.At(
        deployment, "The run stops here, before Pulumi deletes anything.",
        cause: "An earlier step has failed, so it isn't known which pods may be removed.",
        remedy: "Correct the cause of that failure, and run up again.");

    /// <summary>The refusal to let a StatefulSet shrink by pods that no drain has released.</summary>
    public static Diagnostic ShrinkRefusal(IEnumerable<string> pods) => RolloutErrors.NotReleased.At(
        Amounts.List(pods), "The StatefulSet would shrink by these pods, so it wasn't changed.",
        cause: "They weren't drained, for example because the Drain was replaced in the same run.",
        remedy: "Declare the previous size and run up. Then scale in again, without replacing a resource.");

    /// <summary>The refusal to delete a pod for which <see cref="IsAllowed"/> is false.</summary>
    public static Diagnostic Refusal(PodData pod)
    {
        var remedy = "Run up again when its server answers and a master or replica has the same data: it continues. "
            + "If this change also adds replicas, add them in an up of their own first. "
            + "If a sidecar keeps the other pods from being ready, repair what it needs first. "
            + $"{DestructiveAdvice.DeletePod(pod.Name, Evidence.None)}.";
        return RolloutErrors.LastCopy.At(pod.Name, NotDeleted, CauseOfRefusal(pod), remedy);
    }

    /// <summary>
    /// The refusal to delete a pod whose loss the data check hasn't foreseen: its server was still empty, or a
    /// transform or kubectl has caused the restart.
    /// </summary>
    /// <param name="pod">The pod.</param>
    /// <param name="change">The id of the change that the data check has seen.</param>
    public static Diagnostic ConsentRefusal(PodData pod, string change)
    {
        var finding = DataErrors.RestartLosesKeys.At(
            pod.Name, NotDeleted,
            cause: "Its pod template has changed, and neither a volume nor a replica would keep its keys.",
            remedy: "Roll back the change. If the update has removed what kubectl had added, declare that instead.");
        var risk = new Risk(RiskKind.Loss, finding) { Loss = "the keys of the pods that restart" };
        return UndeclaredRestart.ConsentAfter(new Consent(Allowed: "", change)).Refusal(risk)!;
    }

    /// <summary>The refusal for a pod whose PodDisruptionBudget doesn't allow its eviction.</summary>
    public static Diagnostic BudgetRefusal(PodData pod) => RolloutErrors.LastCopy.At(
        pod.Name, "The pod has to restart, but it wasn't deleted.",
        cause: "Its data needs a copy in another pod, and their PodDisruptionBudget allows no eviction now.",
        remedy: "Run the command again when all pods are ready and no node is being drained.");

    /// <summary>The refusal of <c>redisinfra restart</c>, which accepts no consent to a loss.</summary>
    public static Diagnostic ManualRefusal(PodData pod)
    {
        var giveUp = Docs.Link("To give the keys up instead, see docs/runbooks/delete-data.md#delete-a-pod.");
        var remedy = pod.Server switch
        {
            Unreachable server when BusyScript.IsReportedIn(server.Reason) => BusyScript.Advice,
            Unreachable => $"Run the command again when the server answers. {giveUp}",
            _ => $"The server needs either persistence on a volume, or a replica that is in sync. {giveUp}",
        };
        return RolloutErrors.LastCopy.At(pod.Name, "Restarting the pod could lose keys.", CauseOfRefusal(pod), remedy);
    }

    private static string WhyNeeded(PodData pod) => pod.Server switch
    {
        RedisServer { IsEmpty: true } when pod.KeepsFlush => $"{pod.Name} keeps the keys from before a flush",
        RedisServer { IsLoading: false } server => $"{pod.Name} has {Amounts.Count(server.Summary.Keys, "key")}",
        _ => $"{pod.Name} doesn't say what it has",
    };

    private static string CauseOfRefusal(PodData pod)
    {
        if (pod.Server is Unreachable unreachable)
        {
            var reason = unreachable.Reason.TrimEnd('.');
            return $"It may have the last copy of some data, and its server doesn't say ({reason}).";
        }

        if (IsWaitingForMaster(pod))
            return "It is a replica that has lost its master, and no ready pod has a copy of its data.";

        var place = pod.IsEphemeral ? "the pod" : "its memory";
        return $"Its data is only in {place}, and no ready pod has a copy.";
    }

    /// <summary>
    /// A restart doesn't repair such a replica. It would stop serving reads, and Redis only elects a replica that has
    /// had a link since its start.
    /// </summary>
    private static bool IsWaitingForMaster(PodData pod) =>
        pod is { IsReady: false, Server: RedisServer { HasLostMaster: true } };

    private static bool HasMaster(PodData pod, IReadOnlyCollection<ServerData> others) => ServeEverything(others)
        || (pod.Server is RedisServer replica && others.OfType<RedisServer>().Any(other => HasCopy(other, replica)));

    private static bool IsDisposable(PodData pod) => pod.Server is Stopped || (pod.IsReady && pod.IsLossAllowed);

    /// <summary>A master that stops waits until a linked replica has its last writes.</summary>
    private static bool HasCopy(RedisServer other, RedisServer server) => other is { IsEmpty: false, IsLoading: false }
        && (other.ReplicationId == server.ReplicationId || other.FormerReplicationId == server.ReplicationId)
        && (other.Offset >= server.Offset || (server.IsMaster && other.IsLinked))
        && !other.SampleKeys().LacksKeysOf(server.SampleKeys());

    /// <summary>
    /// Whether the other masters have data and serve every slot. A pod's files can't be compared with other servers,
    /// but in this case they aren't needed.
    /// </summary>
    private static bool ServeEverything(IEnumerable<ServerData> others) => others.OfType<RedisServer>()
        .Where(other => other is { IsEmpty: false, IsLoading: false })
        .Aggregate(SlotSet.Empty, (slots, other) => slots.Union(other.Slots)).Count == SlotRange.SlotCount;
}
