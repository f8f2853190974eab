using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Errors;

/// <summary>The errors about restarting pods.</summary>
public static class RolloutErrors
{
    public static readonly DiagnosticDescriptor PodNotReady = new(
        "RI4670",
        Text: "A pod doesn't become ready, so the update has stopped.",
        Cause: "",
        Remedy: "Correct the cause, or roll back the change. Running up again continues.");

    public static readonly DiagnosticDescriptor LastCopy = new(
        "RI4671",
        Text: "A pod has to restart, and it has, or may have, the last copy of some data. The pod wasn't deleted.",
        Cause: "",
        Remedy: "Run up again when another server has the data: see docs/runbooks/delete-data.md#delete-a-pod.");

    public static readonly DiagnosticDescriptor SlowFinalSave = new(
        "RI4672",
        Text: "A server without an AOF may not finish its final snapshot within the grace period of its pod.",
        Cause: "This restart loses nothing, because up waits for an AOF or a replica first. A node drain doesn't "
            + "wait.",
        Remedy: "Raise pod.gracePeriod, or switch on persistence.appendOnly: see "
            + "docs/reference/storage.md#slow-snapshots.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor NotReleased = new(
        "RI4673",
        Text: "Pulumi would change a deployment without its checks, or remove pods with data that weren't drained. "
            + "The pods keep running.",
        Cause: "An option has let Pulumi skip a step, or go on after a step had failed.",
        Remedy: "Run `redisinfra up` without such options. It drains and removes the pods, or adopts them if you "
            + "declare them again. If Pulumi then reports an integrity error, run `pulumi state repair` first, which "
            + "needs Pulumi 3.136 or newer.");

    public static readonly DiagnosticDescriptor RestartNotSafe = new(
        "RI4675",
        Text: "It isn't safe to restart a pod now.",
        Cause: "The following findings could make a restart lose data or stop the deployment.",
        Remedy: "Resolve these findings first.");

    public static readonly DiagnosticDescriptor SwitchoverFailed = new(
        "RI4678",
        Text: "The master has to restart, but it hasn't switched over to a replica. Its pod wasn't deleted, because "
            + "a replica could then be elected without the last writes.",
        Cause: "",
        Remedy: "Check the replicas with `redisinfra status`, and run the command again. For the usual causes, see "
            + "docs/how-to/restart.md#when-a-switchover-fails.");

    public static readonly DiagnosticDescriptor CannotGrow = new(
        "RI4679",
        Text: "A pod can't get more memory or CPU on its node. The servers keep serving.",
        Cause: "",
        Remedy: "Make room on the node and run up again, or roll back the change, which restarts the shards that have "
            + "already grown. If another node has room and can mount the volume, a new value for "
            + "`redisinfra.io/restart` in pod.annotations restarts the pods instead. Without such a node, the "
            + "restarted server stays down.");
}
