using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Errors;

/// <summary>The errors about the time, the disk space and the memory of the Jobs for backups and restores.</summary>
public static class JobSizeErrors
{
    public static readonly DiagnosticDescriptor LimitTooSmall = new(
        "RI7080",
        Text: "A declared timeout, scratchSize, scratchLimit or serverMemory is too small for the data. If it may "
            + "still suffice, this is a warning.",
        Cause: "",
        Remedy: "Raise the setting, or remove it: it then follows from the size of the data.");

    public static readonly DiagnosticDescriptor ScratchFull = new(
        "RI7082",
        Text: "A Job has stopped, because its snapshots don't fit into its scratch space, or would fill the disk of "
            + "its node.",
        Cause: "",
        Remedy: "Set scratchSize, so that Jobs get a PVC that is large enough for the snapshots of all shards.");
}
