using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Errors;

/// <summary>Errors about twemproxy pools, their rings, and moves of keys between their shards.</summary>
public static class TwemproxyErrors
{
    public static readonly DiagnosticDescriptor InvalidFile = new(
        "RI3420",
        Text: "A nutcracker configuration isn't valid.",
        Cause: "",
        Remedy: "Name the file that the proxies use, and check it with nutcracker -t.");

    public static readonly DiagnosticDescriptor PoolNotSelected = new(
        "RI3427",
        Text: "A nutcracker configuration has several pools and none is selected, or the selected pool doesn't exist.",
        Cause: "",
        Remedy: "Name the pool in takeover.pool, or with `redisinfra inspect --pool`.");

    public static readonly DiagnosticDescriptor UnsuitableServer = new(
        "RI3433",
        Text: "A server of a ring is a replica or a member of a Redis Cluster, or has keys in a database other than 0.",
        Cause: "",
        Remedy: "Use masters that aren't in a cluster, and keep other databases on a separate server.");

    public static readonly DiagnosticDescriptor MisplacedKeysStay = new(
        "RI3437",
        Text: "Some keys are on shards where the old ring doesn't place them.",
        Cause: "Clients of a proxy with that ring can't read them, and they aren't moved.",
        Remedy: "Look these keys up first: see docs/runbooks/delete-data.md#delete-misplaced-keys-of-a-pool.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor MisplacedKeys = new(
        "RI3442",
        Text: "The ring of a pool changes, and some keys are on shards where the proxies don't look for them.",
        Cause: "Such keys are written while a shard is ejected, or by clients that bypass the proxies. The change "
            + "would delete them, because moving them could overwrite newer values or bring back deleted keys.",
        Remedy: "Save the keys that you need: see docs/runbooks/delete-data.md#delete-misplaced-keys-of-a-pool. The "
            + "message has a code that allows the loss of the others.");

    public static readonly DiagnosticDescriptor ConflictingRecords = new(
        "RI3444",
        Text: "Some shards of a twemproxy pool have recorded a different ring, or a different move of keys, than "
            + "expected.",
        Cause: "With a wrong record, valid keys would count as misplaced and could be lost.",
        Remedy: "Before you run up again, find out which shards have old files: see "
            + "docs/runbooks/volumes.md#shards-with-old-files.");

    public static readonly DiagnosticDescriptor AlreadySwitched = new(
        "RI3446",
        Text: "The move of keys between twemproxy shards can't be cancelled, because proxies may already use the new "
            + "ring.",
        Cause: "New writes through them would be lost.",
        Remedy: "Run up again: it finishes this move, and then moves the keys to the declared ring.");

    public static readonly DiagnosticDescriptor MoveRecordsDiffer = new(
        "RI3447",
        Text: "The shards of a twemproxy pool disagree about how far a move of keys has got.",
        Cause: "A server came back from a crash without its record, or with an old one, so it isn't known which of two "
            + "copies of a key is valid.",
        Remedy: "Find out which ring clients use: see "
            + "docs/runbooks/delete-data.md#delete-the-copies-of-a-ring-move. The "
            + "message has a code that allows the loss of the copies which clients don't use.");

    public static readonly DiagnosticDescriptor WritesTooFast = new(
        "RI3451",
        Text: "Clients change keys faster than the move copies them.",
        Cause: "Writes would be paused for longer than allowed.",
        Remedy: "Run up again at a time when clients write less.");

    public static readonly DiagnosticDescriptor WritesBypassProxies = new(
        "RI3453",
        Text: "After the proxies were switched to the new ring, keys were written to shards where the new ring "
            + "doesn't place them.",
        Cause: "",
        Remedy: "Stop the clients that bypass the new proxies, and run up again.");

    public static readonly DiagnosticDescriptor KeysNotDurable = new(
        "RI3454",
        Text: "A shard couldn't save the keys that it has received, or one of its replicas doesn't have them.",
        Cause: "The old shards still have these keys.",
        Remedy: "Check the disk and the replicas of this shard, and run up again: it continues.");

    public static readonly DiagnosticDescriptor RingChangeRefused = new(
        "RI3461",
        Text: "Keys would belong to other servers, and wouldn't be moved there.",
        Cause: "The pool has onRingChange: refuse, or it is a RedisStatefulSet or a TwemproxyDeployment.",
        Remedy: "Leave the ring as it is, or set a pool's onRingChange to move. For a building block, the message has "
            + "a code that allows the loss.");

    public static readonly DiagnosticDescriptor RingRemapped = new(
        "RI3462",
        Text: "The ring of a pool changes, and its keys aren't moved because onRingChange is remap.",
        Cause: "",
        Remedy: "Nothing needs to be done for a cache, whose keys are written again. To keep the keys, set "
            + "onRingChange to move.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor ProxyNotStopped = new(
        "RI3464",
        Text: "A proxy may still use the old ring, so the pool isn't switched.",
        Cause: "Such a proxy would lose writes.",
        Remedy: "Restart the proxies in the message, which store no data, and run up again: it continues.");

    public static readonly DiagnosticDescriptor KeysOfAnotherRing = new(
        "RI3466",
        Text: "The data on the shards was written with another ring, or with more shards than are declared.",
        Cause: "",
        Remedy: "Declare the ring that the pool had, and run up. Change the ring after that, so that its keys are "
            + "moved.");

    public static readonly DiagnosticDescriptor CannotDrain = new(
        "RI3467",
        Text: "Shards would be removed while some shards are unreachable.",
        Cause: "The keys of removed shards must be moved first.",
        Remedy: "Start the missing shards, or declare them again, and run up.");

    public static readonly DiagnosticDescriptor ShardsChangePods = new(
        "RI3469",
        Text: "Shards of a pool would get replicas, or lose all of them.",
        Cause: "Other pods would then serve these shards, and they start without the keys.",
        Remedy: "Declare another pool, and let clients write to it. The message also says how to give the keys up.");

    public static readonly DiagnosticDescriptor NewShardHasKeys = new(
        "RI3472",
        Text: "A shard that joins a pool already has keys.",
        Cause: "Only an empty shard can join a pool.",
        Remedy: "Roll back, or find out where these keys come from: see "
            + "docs/runbooks/volumes.md#shards-with-old-files.");
}
