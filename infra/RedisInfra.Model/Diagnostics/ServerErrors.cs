namespace RedisInfra.Model.Diagnostics;

/// <summary>Errors about Redis servers that don't depend on one topology.</summary>
public static class ServerErrors
{
    public static readonly DiagnosticDescriptor TooFewReplicasToWrite = new(
        "RI3531",
        Text: "The setting min-replicas-to-write is greater than the number of replicas.",
        Cause: "The master would refuse all writes.",
        Remedy: "Decrease the setting, or declare more replicas.");
}
