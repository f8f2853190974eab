using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Errors;

/// <summary>The errors about stopping a deployment and starting it again.</summary>
public static class StopErrors
{
    public static readonly DiagnosticDescriptor Stopped = new(
        "RI4750",
        Text: "The deployment is stopped.",
        Cause: "",
        Remedy: "To start it, remove `stopped: true` and run `redisinfra up`.");

    public static readonly DiagnosticDescriptor NeedsServers = new(
        "RI4751",
        Text: "A change is declared while the deployment stops, is stopped, or starts.",
        Cause: "That change needs running servers, which check or move the data.",
        Remedy: "Revert the change for now, and make it in a separate up while the deployment runs. If an earlier up "
            + "has begun the change, finish it before you stop the deployment.");

    public static readonly DiagnosticDescriptor Unfinished = new(
        "RI4752",
        Text: "The deployment can't be stopped, because its creation, a restore or a slot migration isn't finished.",
        Cause: "",
        Remedy: "Run up without `stopped: true` until it succeeds, and then stop the deployment.");

    public static readonly DiagnosticDescriptor LosesData = new(
        "RI4753",
        Text: "Stopping the deployment loses its data.",
        Cause: "The servers have no persistence, their storage is ephemeral, or a change by hand has put their files "
            + "where the next pods don't read them. Replicas stop too.",
        Remedy: "To keep the data, leave the deployment running.");

    public static readonly DiagnosticDescriptor MayNotSave = new(
        "RI4754",
        Text: "A server may not save all its data when the deployment stops.",
        Cause: "",
        Remedy: "Repair what `redisinfra status` reports. If a final snapshot may take too long, raise "
            + "pod.gracePeriod or switch on persistence.appendOnly, in a separate up before the stop.");

    public static readonly DiagnosticDescriptor DeletesPvcs = new(
        "RI4755",
        Text: "Kubernetes would delete the PVCs of a StatefulSet when the deployment stops.",
        Cause: "The StatefulSet's persistentVolumeClaimRetentionPolicy has whenScaled: Delete.",
        Remedy: "Set whenScaled to Retain, and run up again.");

    public static readonly DiagnosticDescriptor PvcLost = new(
        "RI4756",
        Text: "A PVC of a stopped deployment is missing, was created again, is being deleted, or loses its volume.",
        Cause: "Its server would start without its data.",
        Remedy: "Before you start the deployment, follow docs/how-to/restart.md#if-a-pvc-was-deleted.");

    public static readonly DiagnosticDescriptor PodRemains = new(
        "RI4757",
        Text: "The pod exists although the deployment is declared as stopped.",
        Cause: "The stop hasn't finished, or somebody has started the pod by hand.",
        Remedy: "Run `redisinfra up`, which stops the pod unless you have removed `stopped`. If the pod stays in "
            + "Terminating, check its node: see docs/runbooks/dead-node.md.");
}
