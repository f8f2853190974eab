using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Errors;

/// <summary>Errors about Sentinel sets.</summary>
public static class SentinelErrors
{
    public static readonly DiagnosticDescriptor NotMonitoring = new(
        "RI3502",
        Text: "A Sentinel doesn't monitor the master.",
        Cause: "Its agent only configures the master when the Sentinel starts.",
        Remedy: "Restart the pod of the Sentinel, which stores no data.");

    public static readonly DiagnosticDescriptor MasterDisputed = new(
        "RI3503",
        Text: "The Sentinels name different masters, consider the master failed, or are in a failover.",
        Cause: "",
        Remedy: "Wait until the failover is over. If the error remains, check the master and the network, and whether "
            + "two sets have the same name.");

    public static readonly DiagnosticDescriptor NoSingleMaster = new(
        "RI3504",
        Text: "No server or several servers are masters, or the master isn't the one that the Sentinels name.",
        Cause: "Exactly one server must accept writes, and clients ask the Sentinels for it.",
        Remedy: "Wait half a minute for the Sentinels. If the error remains, find the server with the newest writes in "
            + "the logs.");

    public static readonly DiagnosticDescriptor WrongQuorum = new(
        "RI3505",
        Text: "The Sentinels have different quorums, or a quorum is greater than their number.",
        Cause: "",
        Remedy: "Run `redisinfra up`, which gives each Sentinel the declared quorum.");

    public static readonly DiagnosticDescriptor FewSentinels = new(
        "RI3506",
        Text: "There are fewer than 3 Sentinels, or an even number.",
        Cause: "With fewer than 3, no majority is left if one fails, and an even number tolerates no more failures "
            + "than the next lower odd number.",
        Remedy: "Use an odd number of 3 or more.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor StaleSentinel = new(
        "RI3507",
        Text: "Sentinels still count a Sentinel that is gone.",
        Cause: "The majority is counted over all known Sentinels.",
        Remedy: "If the missing Sentinel is declared, check its pod. Otherwise wait 2 minutes, until the agents make "
            + "their Sentinels forget it.");

    public static readonly DiagnosticDescriptor PeerUnknown = new(
        "RI3508",
        Text: "A Sentinel doesn't know another Sentinel or a replica.",
        Cause: "Sentinels learn about both through the master.",
        Remedy: "Wait 10 s. If the error remains, check that both reach the same master with the right password.");

    public static readonly DiagnosticDescriptor StaleReplica = new(
        "RI3509",
        Text: "Sentinels still count a replica that is gone.",
        Cause: "They would make any server at its address a replica.",
        Remedy: "If the missing replica is declared, check its pod. Otherwise run up, which makes the Sentinels "
            + "forget it.");

    public static readonly DiagnosticDescriptor ReplicaNotLinked = new(
        "RI3510",
        Text: "The link of a replica is down, or it replicates another server.",
        Cause: "The replica doesn't get new writes.",
        Remedy: "Check its log for a wrong password, network errors, or a synchronization that is still running.");

    public static readonly DiagnosticDescriptor NoQuorum = new(
        "RI3511",
        Text: "A Sentinel can't reach the quorum or the majority.",
        Cause: "No failover can start.",
        Remedy: "Start the Sentinels that don't run. If all run, check which users may run PUBLISH at the "
            + "Sentinels, and see docs/runbooks/delete-data.md#reset-a-sentinel.");

    public static readonly DiagnosticDescriptor NameInUse = new(
        "RI3532",
        Text: "A declared Sentinel monitors another set under the same name.",
        Cause: "That master isn't declared, and has no declared replica.",
        Remedy: "Give this set another name, or remove the other set from that Sentinel with SENTINEL REMOVE.");

    public static readonly DiagnosticDescriptor Undeclared = new(
        "RI3536",
        Text: "A Sentinel or a server takes part in the set, but isn't declared.",
        Cause: "Such a Sentinel counts for the majority, and such a server may be promoted.",
        Remedy: "Declare it, or stop it and make the Sentinels forget it. If up has removed it, find out why its pod "
            + "still exists.");
}
