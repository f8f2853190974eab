using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Errors;

/// <summary>Errors about storage on NFS.</summary>
public static class NfsErrors
{
    public static readonly DiagnosticDescriptor MountFailed = new(
        "RI2622",
        Text: "A test pod can't mount an NFS export, or the folder of a member.",
        Cause: "",
        Remedy: "Correct the server, the path or the mount options, or the export on the NFS server, and run up "
            + "again. See docs/reference/storage.md#nfs.");

    public static readonly DiagnosticDescriptor TestPodFailed = new(
        "RI2623",
        Text: "The test pod that tries new NFS exports has failed.",
        Cause: "It isn't known whether the servers could use the exports.",
        Remedy: "Correct the cause, and run up again.");
}
