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
}
