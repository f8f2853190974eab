using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Errors;

/// <summary>The reasons to refuse a change that would lose data, or after which servers wouldn't start.</summary>
/// <remarks>Consent to a risk is derived from its code, so risks that can be allowed never share a code.</remarks>
public static class DataErrors
{
    public static readonly DiagnosticDescriptor RestartLosesKeys = new(
        "RI4801",
        Text: "A restart would lose keys that neither a volume nor a replica has.",
        Cause: "",
        Remedy: "Roll back the change, or add replicas first. If the loss is intended, see "
            + "docs/reference/changes.md#allow-a-change.");

    public static readonly DiagnosticDescriptor RestartBeforeReplicas = new(
        "RI4802",
        Text: "Servers without a volume would restart, and lose their keys.",
        Cause: "The new replicas only copy the keys after that restart.",
        Remedy: "Add the replicas in an up of their own first. Without an AOF, they can raise the default "
            + "maxmemory, which needs a restart. Only if that up is refused too, set memoryGuard to false for it.");

    public static readonly DiagnosticDescriptor TooLittleMemory = new(
        "RI4803",
        Text: "A server has more data than its new memory allows, so it wouldn't start, or would refuse writes.",
        Cause: "",
        Remedy: "Declare more memory, or store less data first.");

    public static readonly DiagnosticDescriptor KeysEvicted = new(
        "RI4805",
        Text: "A server has more data than its new maxmemory, and would evict keys.",
        Cause: "",
        Remedy: "Declare more memory or a higher maxMemoryPercent, or store less data first. If the loss is intended, "
            + "see docs/reference/changes.md#allow-a-change.");

    public static readonly DiagnosticDescriptor UnmeasuredEviction = new(
        "RI4806",
        Text: "The maxmemory of a server that may evict keys is lowered, and its data can't be measured.",
        Cause: "",
        Remedy: "Keep the memory until all servers answer.");

    public static readonly DiagnosticDescriptor UnreadableFormat = new(
        "RI4807",
        Text: "The new image can't read the files of the running servers.",
        Cause: "",
        Remedy: "Use the same or a newer version: see docs/reference/changes.md#versions. For another engine, see "
            + "docs/how-to/take-over.md#change-the-topology.");

    public static readonly DiagnosticDescriptor TooFewDatabases = new(
        "RI4808",
        Text: "A server has keys in a database that it wouldn't have any more, so it wouldn't start.",
        Cause: "",
        Remedy: "Raise the setting databases.");

    public static readonly DiagnosticDescriptor ModuleMissing = new(
        "RI4809",
        Text: "A module of the running servers would be missing.",
        Cause: "A server doesn't start if its files have data of a missing module.",
        Remedy: "Keep the modules, or use an image that has them. If no data needs them, see "
            + "docs/reference/changes.md#allow-a-change.");

    public static readonly DiagnosticDescriptor PodsRejected = new(
        "RI4810",
        Text: "Kubernetes would refuse the new pods.",
        Cause: "",
        Remedy: "Correct the settings of the pods, or roll back the change.");

    public static readonly DiagnosticDescriptor QuotaExceeded = new(
        "RI4811",
        Text: "A ResourceQuota has no room for the new pods.",
        Cause: "",
        Remedy: "Have the quota raised, or request fewer resources.");

    public static readonly DiagnosticDescriptor TestPodFailed = new(
        "RI4813",
        Text: "A pod that tries the new image, agent and settings, or that reads an existing volume, has failed.",
        Cause: "",
        Remedy: "Correct the cause, or roll back the change: see docs/reference/changes.md#the-test-pod.");

    public static readonly DiagnosticDescriptor AofRewriteFailed = new(
        "RI4814",
        Text: "A server must write a new AOF before it restarts, and that has failed.",
        Cause: "",
        Remedy: "No pod was restarted. Make room on the server's volume, and run up again.");

    public static readonly DiagnosticDescriptor SizeLimitTooLow = new(
        "RI4815",
        Text: "The files of a server may not fit the sizeLimit of its ephemeral storage.",
        Cause: "Above that limit, Kubernetes evicts all pods, and all keys are lost.",
        Remedy: "Declare a larger sizeLimit.");

    public static readonly DiagnosticDescriptor OtherFileOwner = new(
        "RI4816",
        Text: "Servers would run as another user than the owner of their files.",
        Cause: "They don't start unless they can write these files.",
        Remedy: "On PVCs, change pod.groupId too, so that Kubernetes gives the new group access. On NFS, give both "
            + "users access on the NFS server first.");

    public static readonly DiagnosticDescriptor OldSnapshot = new(
        "RI4817",
        Text: "A server without persistence would load an old snapshot.",
        Cause: "That snapshot may not fit its new memory or version.",
        Remedy: "Save the snapshot first: see docs/runbooks/delete-data.md#delete-an-old-snapshot.");
}
