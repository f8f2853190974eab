using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Errors;

/// <summary>The findings of status, the preview and up about the health of a deployment.</summary>
public static class HealthErrors
{
    public static readonly DiagnosticDescriptor ObjectMissing = new(
        "RI4901",
        Text: "A declared object doesn't exist.",
        Cause: "It was deleted, or an update hasn't finished.",
        Remedy: "Run `redisinfra up`, or `pulumi up --refresh`, which creates it.");

    public static readonly DiagnosticDescriptor ObjectTerminating = new(
        "RI4902",
        Text: "A declared object is being deleted.",
        Cause: "A deletion can't be undone.",
        Remedy: "Find out why a finalizer keeps the object. When the object is gone, run `redisinfra up`, which "
            + "creates it again.");

    public static readonly DiagnosticDescriptor WorkloadScaled = new(
        "RI4903",
        Text: "A workload was scaled by hand, or has a pod that isn't declared.",
        Cause: "",
        Remedy: "Run `redisinfra up`, or `pulumi up --refresh`, which reverts that. To keep the new size, declare it "
            + "first.");

    public static readonly DiagnosticDescriptor SelectorChanged = new(
        "RI4904",
        Text: "The selector of a Service or of a PodDisruptionBudget isn't the declared one.",
        Cause: "",
        Remedy: "Run `redisinfra up`, or `pulumi up --refresh`, which reverts that.");

    public static readonly DiagnosticDescriptor Suspended = new(
        "RI4905",
        Text: "A CronJob for backups is suspended, or a Deployment is paused.",
        Cause: "It does nothing until it is resumed.",
        Remedy: "Run `redisinfra up`, or `pulumi up --refresh`, which resumes it.");

    public static readonly DiagnosticDescriptor ObjectChanged = new(
        "RI4906",
        Text: "Declared fields of an object were changed by hand.",
        Cause: "",
        Remedy: "Run `redisinfra up`, or `pulumi up --refresh`, which reverts that. To keep the change, declare it "
            + "first.");

    public static readonly DiagnosticDescriptor StateOutdated = new(
        "RI4907",
        Text: "The Kubernetes object has been changed or recreated since Pulumi last read it.",
        Cause: "",
        Remedy: "The next `redisinfra up` reads it again, and reverts what differs.");

    public static readonly DiagnosticDescriptor NeedsReplacement = new(
        "RI4908",
        Text: "Somebody has recreated a Kubernetes object with a different value in an immutable field.",
        Cause: "Pulumi would delete the object, and with it pods or data.",
        Remedy: "Create the object again as it was declared: see docs/runbooks/volumes.md#a-deleted-pvc.");

    public static readonly DiagnosticDescriptor UpdateUnfinished = new(
        "RI4909",
        Text: "An update is running, or hasn't finished.",
        Cause: "",
        Remedy: "If no update is running, run `redisinfra up`. It continues, or says what must change first.");

    public static readonly DiagnosticDescriptor MountedSecretMissing = new(
        "RI4910",
        Text: "A Secret that the pods mount doesn't exist, or is being deleted.",
        Cause: "A pod that restarts can't start without it.",
        Remedy: "Run `redisinfra up` when the Secret is gone, which creates the Secrets of RedisInfra again. Restore "
            + "a Secret of your own yourself.");

    public static readonly DiagnosticDescriptor VolumeDeleted = new(
        "RI4911",
        Text: "A PVC or PersistentVolume with data is being deleted, is gone, or was created again.",
        Cause: "The data is lost when the pod restarts.",
        Remedy: "Leave the pod running, and don't drain its node. Save the data and repair the PVC as "
            + "docs/runbooks/volumes.md#a-deleted-pvc describes.");

    public static readonly DiagnosticDescriptor NotRepaired = new(
        "RI4912",
        Text: "The update has made its other changes, but the deployment still isn't as declared.",
        Cause: "The following errors say why.",
        Remedy: "Correct them, and run up again. With plain Pulumi, only `pulumi up --refresh` repairs objects.");

    public static readonly DiagnosticDescriptor FieldsAdded = new(
        "RI4913",
        Text: "Somebody has added fields to an object that aren't declared.",
        Cause: "If kubectl has added them, the next `up` that updates the object removes them.",
        Remedy: "Declare them, or remove them with kubectl edit. Before you remove a mount, a volume or a subPath, "
            + "take a backup, because the next pods won't find their files.");

    public static readonly DiagnosticDescriptor FilesMisplaced = new(
        "RI4914",
        Text: "The running server keeps its files in a different place than where its next pod will look for them.",
        Cause: "After a restart, the server only has the data that it can copy back from a replica.",
        Remedy: "Leave the pod running, and don't drain its node, until you have a backup or a copy of its data. If "
            + "you have undone an edit of a mount, put that edit back.");

    public static readonly DiagnosticDescriptor SurplusServer = new(
        "RI4921",
        Text: "The pod isn't declared, and its server may have writes that no other server has.",
        Cause: "Its workload was scaled by hand, or was deleted during a scale-in. An update removes the server.",
        Remedy: "Save the keys that you need with `redisinfra connect`, or first run up with a size that includes the "
            + "pod.");

    public static readonly DiagnosticDescriptor ForeignPod = new(
        "RI4922",
        Text: "A pod that isn't declared has the labels of the deployment.",
        Cause: "The deployment's Services send clients to it.",
        Remedy: "Remove these labels from the pod and from its workload. If it is a server, compare its keys with "
            + "the deployment's keys first.");

    public static readonly DiagnosticDescriptor ForeignEndpoints = new(
        "RI4923",
        Text: "A Service of the deployment leads to something other than the deployment's pods.",
        Cause: "Clients may have written to both sides.",
        Remedy: "Stop what has changed the Service, such as a Helm release, and remove EndpointSlices that were "
            + "added by hand. Compare the keys of both sides before you run `redisinfra up`.");

    public static readonly DiagnosticDescriptor ForeignVolumeUser = new(
        "RI4924",
        Text: "A pod that doesn't belong to the deployment mounts one of its PVCs.",
        Cause: "Two writers damage each other's files.",
        Remedy: "Stop that pod when it has done its work.");

    public static readonly DiagnosticDescriptor SecondBudget = new(
        "RI4925",
        Text: "A PodDisruptionBudget that isn't declared selects pods that already have a PodDisruptionBudget.",
        Cause: "Kubernetes can't evict such pods, so node drains and restarts hang.",
        Remedy: "Change the selector of this PodDisruptionBudget, so that it selects none of these pods.");

    public static readonly DiagnosticDescriptor NodeNotReady = new(
        "RI4930",
        Text: "A node isn't ready.",
        Cause: "Its pods may be down, or may still serve clients that reach them.",
        Remedy: "Bring the node back. Don't delete the Node or its pods unless you know that the machine is off. "
            + "Only then, `redisinfra failover NAME --lost` replaces masters that aren't replaced by themselves, and "
            + "`redisinfra replace-node NODE` gives up a node that is gone for good: see "
            + "docs/runbooks/dead-node.md.");

    public static readonly DiagnosticDescriptor NodeUnreachable = new(
        "RI4931",
        Text: "The tunnels to the pods of this node have failed or timed out.",
        Cause: "The node may be down or cut off, or a machine on the way may only be busy.",
        Remedy: "Check the node with kubectl describe node. Don't delete the Node or its pods unless you know that "
            + "the machine is off.");

    public static readonly DiagnosticDescriptor NodeUnderPressure = new(
        "RI4932",
        Text: "A node is short of memory, disk or process ids.",
        Cause: "Its kubelet evicts pods, and doesn't respect PodDisruptionBudgets.",
        Remedy: "Free that resource on the node, or drain the node.");

    public static readonly DiagnosticDescriptor PodMissing = new(
        "RI4933",
        Text: "A declared pod doesn't exist.",
        Cause: "",
        Remedy: "If its workload exists, use kubectl get events to see why the workload doesn't create the pod.");

    public static readonly DiagnosticDescriptor PodNotReady = new(
        "RI4934",
        Text: "A pod isn't ready.",
        Cause: "",
        Remedy: "If the pod stays unready, see docs/how-to/emergencies.md#pods-are-in-a-crash-loop.");

    public static readonly DiagnosticDescriptor CertificateInvalid = new(
        "RI4940",
        Text: "A certificate has expired, isn't valid yet, is for other names, or is from another CA than the one "
            + "that clients get.",
        Cause: "Clients and servers that verify it refuse new TLS connections.",
        Remedy: "Renew or replace the certificate: see docs/how-to/secure.md#tls. Running pods load it without a "
            + "restart.");

    public static readonly DiagnosticDescriptor CertificateExpires = new(
        "RI4941",
        Text: "A certificate is in the last third of its validity. A CA is reported no earlier than half a year "
            + "before it expires.",
        Cause: "",
        Remedy: "Renew the certificate: see docs/how-to/secure.md#renew-certificates. `redisinfra up` renews the "
            + "certificates that it has generated.");

    public static readonly DiagnosticDescriptor DiskFull = new(
        "RI4942",
        Text: "The volume of a server is 90 % full or more.",
        Cause: "A server with a full volume refuses writes.",
        Remedy: "Declare a larger size for the storage, and run `redisinfra up`.");

    public static readonly DiagnosticDescriptor TooManyClients = new(
        "RI4944",
        Text: "A server has 90 % or more of the connections that maxclients allows.",
        Cause: "",
        Remedy: "Find the application that keeps its connections open, or raise maxclients in config and run "
            + "`redisinfra up`.");

    public static readonly DiagnosticDescriptor RefusesClients = new(
        "RI4945",
        Text: "A server runs, but doesn't serve new clients.",
        Cause: "",
        Remedy: "Look for a slow command or script with SLOWLOG GET, and read the server's log.");

    public static readonly DiagnosticDescriptor RefusesWrites = new(
        "RI4946",
        Text: "A master refuses writes.",
        Cause: "",
        Remedy: "Correct the cause that the server names: see docs/how-to/emergencies.md#commands-fail.");

    public static readonly DiagnosticDescriptor SaveFailed = new(
        "RI4947",
        Text: "The last attempt of the server to write its files has failed.",
        Cause: "A restart would lose the writes since then.",
        Remedy: "Read the server's log, and check its volume.");

    public static readonly DiagnosticDescriptor RepeatedFullSyncs = new(
        "RI4948",
        Text: "A master has begun several full syncs in a short time.",
        Cause: "A replica can't replace the master during a full sync.",
        Remedy: "If restarts or failovers have caused the syncs, this finding ends by itself. If the syncs go on, "
            + "lower the write rate until a sync has ended, or declare more memory.");

    public static readonly DiagnosticDescriptor ReplicaLags = new(
        "RI4949",
        Text: "A replica lacks writes that its master took over 10 s ago, so it isn't ready.",
        Cause: "It isn't elected if its master fails, except in a cache, and a node drain waits for it.",
        Remedy: "Check the replica's CPU limit, its volume and the network between the two, or write more slowly.");

    public static readonly DiagnosticDescriptor ProxyKilled = new(
        "RI4950",
        Text: "The process of a proxy has ended unexpectedly.",
        Cause: "Each time, its clients have lost their connections.",
        Remedy: "Declare more memory for the proxies, and look for clients that don't read their replies.");

    public static readonly DiagnosticDescriptor FilesLost = new(
        "RI4951",
        Text: "The files of the server were deleted while it runs.",
        Cause: "A crash would lose all its keys.",
        Remedy: "Make the server write them again: run BGREWRITEAOF, or BGSAVE if it has no AOF.");

    public static readonly DiagnosticDescriptor ReplicaDiffers = new(
        "RI4953",
        Text: "A replica has a different number of keys than its master, and its lag doesn't explain that.",
        Cause: "A failover, or a restart of the master's pod, would replace the master's keys by the replica's.",
        Remedy: "Find out which of the two is right before the master restarts: see "
            + "docs/runbooks/delete-data.md#resynchronize-a-replica.");

    public static readonly DiagnosticDescriptor CommandsRenamed = new(
        "RI4954",
        Text: "The option rename-command of a Sentinel was changed by hand.",
        Cause: "That Sentinel may be unable to promote a replica, and up doesn't revert the option.",
        Remedy: "Restart the pods of these Sentinels one at a time, and wait until each is ready again. A Sentinel "
            + "stores no data, and starts with its declared options.");

    public static readonly DiagnosticDescriptor MemoryGuardActed = new(
        "RI4956",
        Text: "The memory guard had to intervene to keep a server below its memory limit.",
        Cause: "",
        Remedy: "If this happens often, declare more memory or a lower maxMemoryPercent: see "
            + "docs/explanation/memory.md#the-memory-guard.");

    public static readonly DiagnosticDescriptor MemoryGuardInsufficient = new(
        "RI4957",
        Text: "The memory guard can't protect a server.",
        Cause: "The server may be killed for its memory use, or its saves may not end.",
        Remedy: "Declare more memory, together with a maxMemoryPercent that keeps maxmemory as it is: see "
            + "docs/explanation/memory.md#limits-of-the-guard.");

    public static readonly DiagnosticDescriptor WritesLost = new(
        "RI4955",
        Text: "A failover has lost writes that the new master never got.",
        Cause: "",
        Remedy: "Check your application's data up to that time. `redisinfra events` shows the failover.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor FilesShared = new(
        "RI4958",
        Text: "The lease of the server's former pod has expired, and the files couldn't be copied out of its reach.",
        Cause: "If that pod's node comes back, a delayed write can damage the files.",
        Remedy: "`redisinfra events` says why the copy has failed. Make room on the volume for a second copy of the "
            + "files, and then run `redisinfra restart` for this pod, which copies them.");

    public static readonly DiagnosticDescriptor BuffersTooLarge = new(
        "RI4959",
        Text: "A server has closed a connection whose buffers were too large.",
        Cause: "If that was the connection of a proxy, the waiting requests of all its clients have failed.",
        Remedy: "Request less data in one pipeline, or declare more memory. For twemproxy, see "
            + "docs/reference/topologies.md#large-pipelines.");

    public static readonly DiagnosticDescriptor NotServing = new(
        "RI4961",
        Text: "Some keys are unavailable because none of their servers is working, or the servers that elect a "
            + "master or a leader have no majority.",
        Cause: "",
        Remedy: "Bring back the pods that the other findings name.");

    public static readonly DiagnosticDescriptor TopologyDiffers = new(
        "RI4962",
        Text: "The servers disagree with each other, or with the declaration.",
        Cause: "That is normal for some seconds after a failover, and while slots move.",
        Remedy: "If the disagreement lasts, run `redisinfra up`.");

    public static readonly DiagnosticDescriptor ClocksDiffer = new(
        "RI4963",
        Text: "The clocks of a replica and its master differ by more than 30 s.",
        Cause: "After a failover, keys would expire too early or too late, so no planned switchover promotes this "
            + "replica.",
        Remedy: "Synchronize the clocks of both nodes, for example with NTP. If the master's clock is behind, correct "
            + "it gradually, because a jump would also expire keys early.");

    public static readonly DiagnosticDescriptor ServerUnchecked = new(
        "RI4970",
        Text: "A server couldn't be checked.",
        Cause: "",
        Remedy: "Correct the reason, and check again.");

    public static readonly DiagnosticDescriptor ObjectsUnchecked = new(
        "RI4971",
        Text: "Kubernetes objects couldn't be read.",
        Cause: "",
        Remedy: "Correct the reason, and check again.");

    public static readonly DiagnosticDescriptor DeclaredRisk = new(
        "RI4980",
        Text: "The deployment's own settings carry a risk, such as a server without a replica.",
        Cause: "",
        Remedy: "If you don't want that risk, declare replicas and persistence.");

    public static readonly DiagnosticDescriptor SinglePointOfFailure = new(
        "RI4985",
        Text: "The failure of one node or zone would stop the deployment, or destroy all copies of some data.",
        Cause: "",
        Remedy: "Run `redisinfra preview`. If it lists the move of a pod, `redisinfra up` makes that move. Otherwise "
            + "see docs/how-to/nodes.md#find-single-points-of-failure.");

    public static readonly DiagnosticDescriptor NoSafePlacement = new(
        "RI4986",
        Text: "However the pods are placed on the available nodes and zones, at least one node or zone remains a "
            + "single point of failure.",
        Cause: "",
        Remedy: "Add the nodes or zones that the message names, or declare another number of shards. To accept the "
            + "risk, declare placement.faultTolerance: see docs/how-to/nodes.md#accept-a-risk.");

    public static readonly DiagnosticDescriptor OnlyNodesCount = new(
        "RI4987",
        Text: "The nodes have no zones, or are all in one zone, so only the loss of a node is checked.",
        Cause: "",
        Remedy: "To survive the loss of a zone, use nodes in 3 zones, with the label topology.kubernetes.io/zone.");
}
