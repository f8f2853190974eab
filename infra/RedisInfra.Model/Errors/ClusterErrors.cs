using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Errors;

/// <summary>Errors about the members and the slots of a Redis Cluster.</summary>
public static class ClusterErrors
{
    public static readonly DiagnosticDescriptor NotClustered = new(
        "RI3003",
        Text: "The server doesn't run in cluster mode.",
        Cause: "",
        Remedy: "Check its address. If it is meant to be a member, set cluster-enabled yes in its redis.conf and "
            + "restart it.");

    public static readonly DiagnosticDescriptor UndeclaredMember = new(
        "RI3011",
        Text: "The cluster has a member that isn't declared.",
        Cause: "An undeclared member can't be checked, and isn't told about changes.",
        Remedy: "Declare all members of the cluster. If a declared member belongs to another cluster, it has to start "
            + "over: see docs/runbooks/delete-data.md#reset-a-member.");

    public static readonly DiagnosticDescriptor MemberCannotRejoin = new(
        "RI3012",
        Text: "A member can't rejoin the cluster with its data: it claims the slots of another member, or it is a "
            + "replica whose master is gone.",
        Cause: "",
        Remedy: "The member may have the only copy of some keys. Stop its clients, and check its keys first: see "
            + "docs/runbooks/delete-data.md#reset-a-member.");

    public static readonly DiagnosticDescriptor WrongShardCount = new(
        "RI3014",
        Text: "The number of masters with slots doesn't fit the declared shards.",
        Cause: "A shard must be drained before it is removed, and a new shard needs a member that can be its master.",
        Remedy: "Declare the existing number of shards. If a member of a new shard has to start over, see "
            + "docs/runbooks/delete-data.md#reset-a-member.");

    public static readonly DiagnosticDescriptor FunctionsDiffer = new(
        "RI3017",
        Text: "Members have different functions.",
        Cause: "All masters of a cluster need the same functions, and it isn't known which are right.",
        Remedy: "Compare them with FUNCTION LIST WITHCODE, and load the same functions on all members.");

    public static readonly DiagnosticDescriptor VerificationFailed = new(
        "RI3021",
        Text: "The cluster didn't become healthy in time, or a test client can't write and read on a shard.",
        Cause: "",
        Remedy: "Remove the cause and run up again. If only the client fails, look for an ACL that forbids keys, a "
            + "full disk, or maxmemory with noeviction.");

    public static readonly DiagnosticDescriptor UnusualLayout = new(
        "RI3030",
        Text: "The cluster's layout differs from the layout that a new cluster would get, for example because a "
            + "replica follows the master of another shard.",
        Cause: "",
        Remedy: "Nothing needs to be done now.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor UnevenSlots = new(
        "RI3031",
        Text: "The slots of the cluster are distributed unevenly.",
        Cause: "",
        Remedy: "Nothing needs to be done now: rebalancing corrects it.",
        Severity.Info);

    public static readonly DiagnosticDescriptor TooFewMasters = new(
        "RI3201",
        Text: "The cluster has fewer than 3 masters with slots, or fewer would remain.",
        Cause: "A Redis Cluster needs at least 3 masters to elect a new one.",
        Remedy: "Keep 3 or more shards with slots.");

    public static readonly DiagnosticDescriptor SlotsWithoutOwner = new(
        "RI3203",
        Text: "Some slots have no owner.",
        Cause: "Their keys may be on a lost member, and giving the slots to another member would make the loss final.",
        Remedy: "Bring back the member that had them, or its disk. Otherwise look for their keys: see "
            + "docs/runbooks/delete-data.md#give-up-the-keys-of-a-lost-shard.");

    public static readonly DiagnosticDescriptor ShardWithoutMaster = new(
        "RI3204",
        Text: "A shard has no master that can take its slots, or two masters before the cluster is complete.",
        Cause: "",
        Remedy: "Follow the message, which only names a member to reset if that loses no keys. Otherwise see "
            + "docs/runbooks/delete-data.md#reset-a-member.");

    public static readonly DiagnosticDescriptor KeyTooLargeForMigrate = new(
        "RI3207",
        Text: "A key that must move is too large for MIGRATE.",
        Cause: "It could block both servers for so long that a failover starts.",
        Remedy: "Split the key, increase cluster-node-timeout, or allow larger keys. Redis 8.4 to 8.10 need no MIGRATE "
            + "if you remove min-replicas-to-write first.");

    public static readonly DiagnosticDescriptor OpenSlotUndecidable = new(
        "RI3211",
        Text: "The keys of a half-migrated slot are on members where an interrupted migration wouldn't have left "
            + "them.",
        Cause: "Each of these members may have the latest value of a key.",
        Remedy: "Compare the slot's keys on these members with CLUSTER GETKEYSINSLOT, correct them by hand, and run "
            + "the command again.");

    public static readonly DiagnosticDescriptor KeysMissingAtOwner = new(
        "RI3218",
        Text: "A member has keys of a moving slot that the slot's owner doesn't have, or has too many keys in that "
            + "slot to compare them with the owner's keys.",
        Cause: "Clients may have deleted these keys at the owner, or they may be the last copies.",
        Remedy: "Compare the keys first: see docs/runbooks/delete-data.md#delete-the-keys-of-a-slot.");

    public static readonly DiagnosticDescriptor LargeKey = new(
        "RI3220",
        Text: "A very large key will move.",
        Cause: "Clients of both members may wait while it is sent and loaded.",
        Remedy: "Nothing needs to be done.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor TooLargeToBalance = new(
        "RI3224",
        Text: "A key or a hash tag is too large to balance.",
        Cause: "A slot can't be split among shards, and all keys with the same hash tag are in one slot.",
        Remedy: "Adding shards doesn't help. Split the key or use more hash tags in your application, or give the "
            + "servers more memory.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor MemoryUnknown = new(
        "RI3225",
        Text: "The memory of a member isn't known, or the sampled keys don't explain it, so the estimates of the "
            + "plan may be wrong.",
        Cause: "",
        Remedy: "Allow INFO, CONFIG GET, MEMORY USAGE and SCAN for the user, and look for large keys with redis-cli "
            + "--memkeys.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor StrandedKeys = new(
        "RI3256",
        Text: "A member has keys in slots that it doesn't own, and the owners lack these keys.",
        Cause: "A crash or a failover has left them there, where clients can't find them. They may be the only copies, "
            + "or may have been deleted since.",
        Remedy: "Compare the keys first: see docs/runbooks/delete-data.md#delete-the-keys-of-a-slot.");

    public static readonly DiagnosticDescriptor KeysLostInMove = new(
        "RI3257",
        Text: "A master failed while it received slots, and these slots now have fewer keys than before.",
        Cause: "Keys that hadn't reached its replica or its disk are lost, unless they were deleted or have expired.",
        Remedy: "Check the keys of these slots, and take missing ones from a backup. Running the command again "
            + "continues the move.");

    public static readonly DiagnosticDescriptor WritesLostInMove = new(
        "RI3258",
        Text: "At the end of an atomic migration, the destination took the slots after the source had accepted writes "
            + "again, or may have done so.",
        Cause: "Writes that the source accepted in between are lost.",
        Remedy: "Look for a failed migration in the logs of both members. If there is one, repeat the writes of that "
            + "time. Running the command again continues the move.");

    public static readonly DiagnosticDescriptor DeletedKeysMayBeBack = new(
        "RI3259",
        Text: "A MIGRATE timed out, and the source no longer had some of its keys afterwards.",
        Cause: "These keys exist at the destination. If a client has deleted such a key meanwhile, its old value is "
            + "back.",
        Remedy: "Check each of these keys: only your applications know whether it should still exist. Running the "
            + "command again continues the move.");

    public static readonly DiagnosticDescriptor KeysRejectedInMove = new(
        "RI3260",
        Text: "A master has rejected commands of an atomic migration, and has still taken its slots.",
        Cause: "Redis below 8.12 finishes such a migration, and the source deletes its keys. So keys of these slots "
            + "are missing, incomplete or outdated.",
        Remedy: "The master's log names the error in its lines with CRITICAL. Remove its cause, and take the keys of "
            + "these slots from a backup. Running the command again continues the move.");

    public static readonly DiagnosticDescriptor RemovedWhileUnreachable = new(
        "RI3314",
        Text: "Members were removed while they were unreachable.",
        Cause: "Their disks still have data.",
        Remedy: "Nothing needs to be done: a member that starts from such a disk is checked first.",
        Severity.Warning);
}
