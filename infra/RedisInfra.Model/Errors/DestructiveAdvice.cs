using RedisInfra.Contract.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Errors;

/// <summary>
/// The source of advice that can destroy data: to empty or reset a server, to delete a PVC, a pod or files, or to
/// allow a loss. People follow advice in the middle of an outage, so a step is only named with <see cref="Evidence"/>
/// that it loses nothing. Without evidence, the advice says what is unknown and how to find out. A loss that the user
/// may intend is offered together with what would be lost. The only other source is <see cref="AgentAdvice"/>.
/// </summary>
/// <remarks>
/// Each method returns sentences without the last full stop, as <see cref="Diagnostic.Remedy"/> needs.
/// </remarks>
public static class DestructiveAdvice
{
    private static string Guide => AgentAdvice.Guide;

    /// <summary>Advice for a server whose keys are in the way.</summary>
    /// <param name="server">The server, or a phrase for several: "these servers".</param>
    /// <param name="evidence">What shows that its keys aren't needed.</param>
    public static string EmptyServer(string server, Evidence evidence) => Choose(
        evidence,
        step: $"Run FLUSHALL on {server}",
        otherwise: $"It isn't known whether the keys on {server} exist anywhere else. List them with SCAN, and save "
            + $"those that you need: see {Guide}#empty-a-server");

    /// <summary>Advice for a member of a Redis Cluster that has to start over as a new master.</summary>
    /// <param name="member">The member, or a phrase for several.</param>
    /// <param name="evidence">What shows that its keys aren't needed: a replica drops them when it is reset.</param>
    public static string ResetMember(string member, Evidence evidence) => Choose(
        evidence,
        step: $"Run CLUSTER RESET HARD on {member}",
        otherwise: $"It isn't known whether the last copy of some keys is on {member}. Check that with DBSIZE and "
            + $"INFO replication: see {Guide}#reset-a-member");

    /// <summary>Advice for members that share a node or zone which their volumes can't leave.</summary>
    public static string ReplacePinnedVolume() =>
        "One member needs a new volume elsewhere, which is only safe for a replica whose master has all data: see "
        + $"{Guide}#replace-a-volume-that-cannot-move";

    /// <summary>Advice for a pod that has to restart.</summary>
    /// <param name="pod">The pod, or a phrase for several.</param>
    /// <param name="evidence">What shows that its data outlives it.</param>
    public static string DeletePod(string pod, Evidence evidence) => Choose(
        evidence,
        step: $"Restart {pod} with kubectl delete pod",
        otherwise: $"It isn't known whether the data of {pod} survives a restart. Check that with INFO persistence "
            + $"and INFO replication: see {Guide}#delete-a-pod");

    /// <summary>Advice for a workload that has to be created again. It is always safe, because the pods stay.</summary>
    public static string RecreateWorkload(string kind, string name) =>
        $"Run kubectl delete {kind.ToLowerInvariant()} {name} --cascade=orphan, which keeps the pods and their PVCs. "
        + "Then run up";

    // Nothing that RedisInfra can see makes the following steps safe. So these methods take no evidence, and never name
    // the destructive step.

    /// <summary>Advice for keys of a slot on a member that doesn't own the slot, or isn't its only owner.</summary>
    /// <param name="member">The member, or a phrase for several.</param>
    public static string DeleteKeysOfSlots(string member) =>
        $"It isn't known whether these keys on {member} are outdated or the last copies. List them with CLUSTER "
        + $"GETKEYSINSLOT, and compare them with the owner's: see {Guide}#delete-the-keys-of-a-slot";

    /// <summary>Advice for a replica whose keys differ from its master's.</summary>
    /// <param name="replica">The replica's pod.</param>
    public static string ResynchronizeReplica(string replica) =>
        $"It isn't known whether {replica} has the only copy of some keys. Compare both servers with SCAN before you "
        + $"restart or remove the master: see {Guide}#resynchronize-a-replica";

    /// <summary>Advice for slots whose owner doesn't answer, or has lost its disk.</summary>
    public static string AbandonSlots() =>
        "It isn't known whether the keys of these slots can still be recovered. Look for a replica, a volume or a "
        + $"backup that has them: see {Guide}#give-up-the-keys-of-a-lost-shard";

    /// <summary>Advice for keys that exist on two servers of a twemproxy pool.</summary>
    public static string DeleteKeysOfRing() =>
        "Find out whether clients use the old ring or the new one: see "
        + $"{Guide}#delete-the-copies-of-a-ring-move";

    /// <summary>Advice for keys on a shard of a twemproxy pool where the ring doesn't place them.</summary>
    public static string DeleteMisplacedKeys() =>
        "It isn't known whether these keys are outdated or the last copies. To keep them, first save those shards with "
        + "redis-cli --rdb FILE, or write the keys that you need through a proxy: see "
        + $"{Guide}#delete-misplaced-keys-of-a-pool";

    /// <summary>Advice for a Sentinel that counts others that don't exist.</summary>
    public static string ResetSentinels() =>
        "It isn't known whether these Sentinels are gone for good. List them with SENTINEL SENTINELS: see "
        + $"{Guide}#reset-a-sentinel";

    /// <summary>Advice for a snapshot that a server without persistence loads at every start.</summary>
    /// <param name="pod">The server's pod.</param>
    public static string DeleteSnapshot(string pod) =>
        $"It isn't known whether the keys in /data/dump.rdb of {pod} are still needed. Save that file first: see "
        + $"{Guide}#delete-an-old-snapshot";

    /// <summary>Advice for PVCs or NFS folders that have outlived their servers.</summary>
    public static string DeleteKeptData() =>
        $"This may be the only copy of the data. Before you free the space, see {Guide}#delete-kept-volumes";

    /// <summary>Advice for objects of a deployment that couldn't be removed with it.</summary>
    /// <param name="namespace">The namespace of the deployment.</param>
    public static string DeleteLeftovers(string @namespace) =>
        $"It isn't known whether a deployment still uses them. Check that with kubectl -n {@namespace} get pods: see "
        + $"{Guide}#delete-leftover-objects";

    // The following steps do lose data. The user may intend that, so each says exactly what is lost.

    /// <summary>Offers to change a twemproxy ring without moving its keys.</summary>
    /// <param name="shards">The shards whose keys would be lost.</param>
    public static string RemapRing(string shards) =>
        $"To accept the loss of all keys of {shards}, set onRingChange to remap";

    /// <summary>Offers to give up the keys that a change of a twemproxy ring would move.</summary>
    public static string RemapMovingKeys() =>
        "To accept the loss of all keys that would move to another shard, set onRingChange to remap";

    /// <summary>Offers to give up a node. The command refuses unless the machine is confirmed to be off.</summary>
    /// <param name="node">The name of the node.</param>
    /// <param name="deletesNode">Whether the Node object has to go, too.</param>
    public static string ReplaceNode(string node, bool deletesNode)
    {
        var replace = $"Only if its machine is off for good, run redisinfra replace-node {node}";
        return deletesNode ? $"{replace}, and then delete the Node" : replace;
    }

    /// <summary>Advice for the new pods that don't start, after a person has confirmed that the node is off.</summary>
    public static string UnblockReplacedPods(string node, string taint) =>
        $"A pod that waits for its volume to be detached needs the taint {taint} on {node}. "
        + "A pod that can't be scheduled needs another node. Required spread rules also count the lost node until "
        + $"you run: kubectl delete node {node}";

    /// <summary>Offers to replace a cluster's master that its replica can't connect to.</summary>
    public static string ForceFailover(string deployment, string master, string replica) =>
        $"To serve its slots meanwhile, and accept the loss of the writes that only {master} has, run "
        + $"`redisinfra connect {deployment} --pod {replica} -- CLUSTER FAILOVER FORCE`";

    /// <summary>Offers to give up the files of a pod whose node is gone for good.</summary>
    /// <param name="pod">The pod, whose data no other server was seen to serve.</param>
    public static string AbandonFiles(string pod) =>
        $"If the disk can be recovered, bring the node back. To accept the loss of all data that only {pod} has, run "
        + $"`redisinfra replace-node NODE --accept-data-loss {pod}`. A backup can then be restored: see "
        + Docs.Link("docs/how-to/restore.md");

    /// <summary>Offers to start a deployment over.</summary>
    public static string DestroyDeployment() =>
        "To accept the loss of all its keys instead, destroy this deployment first";

    /// <summary>Offers to delete a deployment or a pool of which no backup can be taken.</summary>
    /// <param name="name">"namespace/name", or "namespace/name/pool".</param>
    /// <param name="variable">The environment variable that skips the backup.</param>
    public static string SkipFinalBackup(string name, string variable) =>
        "To accept the loss of all its keys that aren't in an earlier backup, run the command with "
        + $"{variable}={name}: see {Guide}#delete-a-deployment-without-a-backup";

    /// <summary>Offers to deploy servers again on another NFS export.</summary>
    public static string ChangeExport() =>
        "To use another export, or a new address of the NFS server, destroy the deployment or remove the pool, and "
        + "then declare it with the new values. That keeps all files, but loses the keys of servers without "
        + Docs.Link("persistence: see docs/reference/storage.md#move-to-another-export");

    /// <summary>Offers the two ways to start on a data folder that doesn't fit. Neither deletes a file.</summary>
    /// <param name="loss">What the servers lack if they start without the files, as a noun phrase.</param>
    /// <param name="adoptCode">The code that lets the servers load the files.</param>
    /// <param name="discardCode">The code that lets the servers start without the files.</param>
    public static string AdoptOrDiscard(string loss, string adoptCode, string discardCode) =>
        $"To start on these files anyway, which changes them, add {adoptCode} to allowDataLoss. "
        + Discard(loss, discardCode);

    /// <summary>Offers to start without the files in a data folder. No file is deleted.</summary>
    /// <param name="loss">What the servers then lack, as a noun phrase.</param>
    /// <param name="code">The code that lets the servers start without the files.</param>
    public static string Discard(string loss, string code) =>
        $"To start without {loss}, add {code} to allowDataLoss: the files are then moved into a subfolder. See "
        + Docs.Link("docs/runbooks/volumes.md#volumes-that-already-have-data");

    private static string Choose(Evidence evidence, string step, string otherwise) =>
        evidence.Observation is { } observation ? $"{step}. That is safe, because {observation}" : otherwise;
}
