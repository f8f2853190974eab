using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Errors;

/// <summary>The errors about nodes and zones.</summary>
public static class PlacementErrors
{
    public static readonly DiagnosticDescriptor MastersNotSpread = new(
        "RI5101",
        Text: "The masters of a Redis Cluster couldn't be spread over nodes and zones.",
        Cause: "The cluster works, but it stops if a node or zone with half of its masters fails.",
        Remedy: "Correct the cause, and run up again. The agents also try again by themselves.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor ZonesUnknown = new(
        "RI5102",
        Text: "The zones of a Redis Cluster's members are unknown, so the masters are only spread over nodes.",
        Cause: "You lack the RBAC permission to list nodes, and Kubernetes only labels pods with their zones since "
            + "version 1.35.",
        Remedy: "Ask for the RBAC permission to list nodes, and run up again.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor MasterFenced = new(
        "RI5110",
        Text: "A master is fenced, and refuses writes.",
        Cause: "Another member may have been promoted, and then these writes would be lost.",
        Remedy: "Bring the unreachable pods or their network back: the fence is then lifted by itself. Only if their "
            + "machines are off, run `redisinfra failover NAME --lost`.");

    public static readonly DiagnosticDescriptor NoQuorum = new(
        "RI5111",
        Text: "A replica of a Sentinel set can't reach a master, and reaches too few pods to elect a new master.",
        Cause: "The master may still take writes where this replica can't reach it.",
        Remedy: "Bring the unreachable pods or their network back. Only if their machines are off, run "
            + "`redisinfra failover NAME --lost`.");

    public static readonly DiagnosticDescriptor TooFewReplicasToWrite = new(
        "RI5112",
        Text: "A master refuses writes, because it has fewer replicas than `minReplicasToWrite`.",
        Cause: "",
        Remedy: "Bring the replicas back. Or decrease `minReplicasToWrite` and run `redisinfra up`, which restarts "
            + "nothing: new writes then have fewer copies.");

    public static readonly DiagnosticDescriptor MasterAwaited = new(
        "RI5113",
        Text: "A shard waits for its absent master, because no replica may be elected.",
        Cause: "A failover would lose keys that the master still has.",
        Remedy: "Bring the master back, which has the writes that the replica lacks. Only to give them up, run "
            + "`redisinfra failover NAME --lost`.");

    public static readonly DiagnosticDescriptor NodeIsReady = new(
        "RI5150",
        Text: "The node that was named as lost is ready, so its machine isn't off.",
        Cause: "Its servers may still accept writes.",
        Remedy: "Check the name. If you have just powered the machine off, wait until the node is NotReady.");

    public static readonly DiagnosticDescriptor NodeNotConfirmed = new(
        "RI5151",
        Text: "Nobody has confirmed that the lost machine is powered off.",
        Cause: "A machine that is only cut off looks the same, and the writes that its servers accept would be lost.",
        Remedy: "Check at your cloud provider or at the machine that it is powered off. Only then confirm that "
            + "as the message says, or give the Node the taint node.kubernetes.io/out-of-service.");

    public static readonly DiagnosticDescriptor StillHeard = new(
        "RI5152",
        Text: "A server that seems lost still answers, or another server still hears it.",
        Cause: "Its machine may only be cut off from the API server, and may still accept writes.",
        Remedy: "If the machine was powered off in the last minute, run the command again. Otherwise, repair its "
            + "connection to the API server.");

    public static readonly DiagnosticDescriptor SurvivorUnchecked = new(
        "RI5153",
        Text: "A pod couldn't be queried, although its node is ready.",
        Cause: "It may have the newest data, or may know of a master that runs.",
        Remedy: "Find the reason with `redisinfra status`, and run the command again when the pod answers.");

    public static readonly DiagnosticDescriptor SlotsDisputed = new(
        "RI5154",
        Text: "If this replica were promoted, it would claim slots that another member owns.",
        Cause: "The members haven't agreed on the last failover or slot move yet.",
        Remedy: "Run the command again in a minute.");

    public static readonly DiagnosticDescriptor NothingToPromote = new(
        "RI5155",
        Text: "A lost master has no replica that answers and has a copy of its data.",
        Cause: "A replica that has started without keys, and hasn't copied its master since, is never promoted, "
            + "because the old master would lose its keys by replicating it after its return.",
        Remedy: "Bring back a member of that shard. If its node is gone for good, run `redisinfra replace-node`, "
            + "which says what would be lost.");

    public static readonly DiagnosticDescriptor KeysAreMoving = new(
        "RI5159",
        Text: "Keys are moving between shards, or such a move hasn't finished.",
        Cause: "A replica doesn't know which keys its master is moving.",
        Remedy: "Wait for the running update, or finish the move with `redisinfra up`.");

    public static readonly DiagnosticDescriptor MasterIsLost = new(
        "RI5160",
        Text: "A shard that had a pod on the lost node still has a member with keys, but has no working master.",
        Cause: "",
        Remedy: "Run `redisinfra failover NAME --lost` first, and then this command again.");

    public static readonly DiagnosticDescriptor LastCopyOnNode = new(
        "RI5161",
        Text: "The node may have the last copy of this pod's data.",
        Cause: "No other server was seen to serve this data.",
        Remedy: "If the disk can be recovered, bring the node back. Otherwise, see docs/how-to/restore.md.");

    public static readonly DiagnosticDescriptor EpochsNotRaised = new(
        "RI5162",
        Text: "The epochs of the masters couldn't be raised, because slots are open or members didn't answer.",
        Cause: "If the lost members have elected a master before they stopped, that master could take its slots back.",
        Remedy: "Keep the lost machines off. Close open slots with `redisinfra up`, and run this command again.");

    public static readonly DiagnosticDescriptor PodsLeftOut = new(
        "RI5140",
        Text: "A node isn't ready, and up goes on without its pods.",
        Cause: "The message says what these pods miss. They may be down, or may still serve clients.",
        Remedy: "Bring the node back. Only if its machine is off for good, run redisinfra replace-node.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor ChangeNeedsNode = new(
        "RI5141",
        Text: "A change needs pods on a node that isn't ready or can't be reached.",
        Cause: "Without these pods, the change isn't safe or can't finish.",
        Remedy: "Bring the node back. Only if its machine is off for good, run redisinfra replace-node. Until then, "
            + "leave this change out.");

    public static readonly DiagnosticDescriptor StoppedByNode = new(
        "RI5142",
        Text: "A step has stopped, because it needs pods on a node that isn't ready.",
        Cause: "The message says what was done and what is left.",
        Remedy: "Bring the node back. Only if its machine is off for good, run redisinfra replace-node. The next up "
            + "continues as far as is safe.");

    public static readonly DiagnosticDescriptor PodNotMoved = new(
        "RI5170",
        Text: "The pod should run on another node or in another zone for a better spread, but it wasn't moved.",
        Cause: "Its data, its volume or its PodDisruptionBudget doesn't allow a restart now.",
        Remedy: "Run up again when status reports no other problem and no node is being drained.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor MoveFailed = new(
        "RI5171",
        Text: "A pod was restarted to move it to another node or zone, but the scheduler has chosen no better node.",
        Cause: "The better nodes may be full, or other scheduling rules may outweigh the spread.",
        Remedy: "Make room on these nodes, and let up try again: see "
            + "docs/how-to/nodes.md#find-single-points-of-failure.",
        Severity.Warning);
}
