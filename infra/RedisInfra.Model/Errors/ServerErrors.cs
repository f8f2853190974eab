using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Errors;

/// <summary>Errors about servers and their changes that several topologies have in common.</summary>
public static class ServerErrors
{
    public static readonly DiagnosticDescriptor AccessDenied = new(
        "RI3002",
        Text: "A server or a Sentinel refuses the user or the password, or the user lacks an ACL permission.",
        Cause: "",
        Remedy: "Use the password that the server was started with, or an ACL user with enough permissions.");

    public static readonly DiagnosticDescriptor TlsFailed = new(
        "RI3004",
        Text: "The TLS handshake with a server failed.",
        Cause: "The port must use TLS, and the certificate must be valid, trusted, and name the server's host.",
        Remedy: "Renew the certificate if it has expired. Otherwise set the CA that signed it, or use a "
            + "certificate that names the server's host.");

    public static readonly DiagnosticDescriptor SameServer = new(
        "RI3010",
        Text: "Several declared addresses lead to the same server.",
        Cause: "Each member must be a separate process.",
        Remedy: "Correct the host or the port, and check that each DNS name leads to its own pod.");

    public static readonly DiagnosticDescriptor UnexpectedKeys = new(
        "RI3013",
        Text: "A server that would join or leave the deployment has keys of its own, or replicates a server that "
            + "isn't declared.",
        Cause: "The change would delete these keys, or mix them with others.",
        Remedy: "Find out where these keys come from before you change the server: see "
            + "docs/runbooks/delete-data.md#empty-a-server.");

    public static readonly DiagnosticDescriptor LittleRedundancy = new(
        "RI3033",
        Text: "A master has too few working replicas.",
        Cause: "A single failure can lose its data.",
        Remedy: "Check the pods of its replicas, which join by themselves when they run again. If necessary, add "
            + "replicas.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor NotEnoughMemory = new(
        "RI3206",
        Text: "A server doesn't have enough memory for the keys that would move to it.",
        Cause: "It would refuse or evict keys.",
        Remedy: "Give the server more memory, or declare more shards.");

    public static readonly DiagnosticDescriptor ServerTooOld = new(
        "RI3216",
        Text: "A server is too old for a move of keys.",
        Cause: "It lacks the commands for the move, or may not be able to read the keys of a newer server.",
        Remedy: "Upgrade that server first.");

    public static readonly DiagnosticDescriptor IndexLeftBehind = new(
        "RI3215",
        Text: "Keys would move with MIGRATE to a server that lacks the search indexes of their present server.",
        Cause: "MIGRATE doesn't copy an index, so searches would fail or miss these keys.",
        Remedy: "Drop the indexes with FT.DROPINDEX and without DD, which keeps the keys, and create them again after "
            + "the move. A Redis Cluster with Redis 8.4 or newer normally moves its indexes by itself, but "
            + "below 8.12 not with min-replicas-to-write.");

    public static readonly DiagnosticDescriptor KeyTooLargeForMemory = new(
        "RI3217",
        Text: "A key that must move is too large for the memory of the servers.",
        Cause: "A server could be killed for its memory use.",
        Remedy: "Split the key, or first declare more memory in a separate up.");

    public static readonly DiagnosticDescriptor ChangeStopped = new(
        "RI3254",
        Text: "A change stopped before it was complete, such as a move of keys or a switchover.",
        Cause: "Finished steps are kept, and the message says what is left.",
        Remedy: "Remove the cause and run the command again: it continues. If an atomic migration of slots hangs, see "
            + "docs/data-loss.md#an-atomic-migration-hangs.");

    public static readonly DiagnosticDescriptor AnotherRun = new(
        "RI3255",
        Text: "Another run of RedisInfra, another program or a server itself is already changing the same servers. "
            + "The connections of RedisInfra are named redisinfra-move or redisinfra-ring.",
        Cause: "Two runs at the same time can lose keys.",
        Remedy: "Wait until the other run has finished, or stop it, and run the command again.");

    public static readonly DiagnosticDescriptor NoReplicaToPromote = new(
        "RI3305",
        Text: "A master needs a switchover, and no replica could be promoted.",
        Cause: "No other server could serve its keys.",
        Remedy: "Keep the master, or start one of its replicas that isn't being removed, and wait until that replica "
            + "is connected. Then run up again.");

    public static readonly DiagnosticDescriptor PlanOutdated = new(
        "RI3311",
        Text: "The servers have changed since the plan was shown.",
        Cause: "Only the plan that was shown may run.",
        Remedy: "Preview again, check the new plan, and run it.");

    public static readonly DiagnosticDescriptor PlanUnusable = new(
        "RI3312",
        Text: "A saved plan can't be read or written, is for another stack or declaration, or was carried out "
            + "already.",
        Cause: "Only the plan that was shown may run.",
        Remedy: "Check the path. If there is still something to deploy, save a new plan with "
            + "`redisinfra preview --save-plan`, check the plan, and run it.");

    public static readonly DiagnosticDescriptor Unreachable = new(
        "RI3540",
        Text: "A server or a Sentinel is unreachable.",
        Cause: "",
        Remedy: "Check its pod, the log of its agent and its node's firewall, and run the command again.");

    public static readonly DiagnosticDescriptor TooManyRemovedAtOnce = new(
        "RI3541",
        Text: "The change would remove or replace too many of the existing members, Sentinels or ZooKeeper servers "
            + "at once.",
        Cause: "The members that stay have to keep the data and the majority.",
        Remedy: "Change the deployment in steps: add the new members and run up before you remove old ones, and remove "
            + "less than half of the Sentinels at once.");

    public static readonly DiagnosticDescriptor MemoryFull = new(
        "RI6064",
        Text: "The memory of a master is full.",
        Cause: "Its eviction policy evicts none of its keys, so the master refuses writes.",
        Remedy: "Declare more memory or more shards, or store less data. In a Redis Cluster whose other shards have "
            + "room, the next up spreads the data if the cluster has balance: bytes. A single key or hash tag can't be "
            + "spread.");

    public static readonly DiagnosticDescriptor MemoryNearlyFull = new(
        "RI6065",
        Text: "A master uses 90 % of maxmemory or more.",
        Cause: "Its eviction policy evicts none of its keys, so the master will soon refuse writes.",
        MemoryFull.Remedy,
        Severity.Warning);
}
