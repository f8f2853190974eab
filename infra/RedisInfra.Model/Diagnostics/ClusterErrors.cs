namespace RedisInfra.Model.Diagnostics;

/// <summary>Errors about the members and the slots of a Redis Cluster.</summary>
public static class ClusterErrors
{
    public static readonly DiagnosticDescriptor UnlimitedReplicaValidity = new(
        "RI3550",
        Text: "The setting cluster-replica-validity-factor is 0, or so large that it is no limit.",
        Cause: "Without a limit, a replica that has never copied its master could be promoted, which deletes the "
            + "keys of the shard.",
        Remedy: "Remove the setting, or use a number from 1 to 100000.");
}
