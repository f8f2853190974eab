using System.Globalization;
using System.Text;
using RedisInfra.Admin.Servers;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>The commands for moving slots.</summary>
internal static class SlotCommands
{
    private static readonly RespCommand?[] s_countKeys = new RespCommand?[SlotRange.SlotCount];

    public static RespCommand Nodes { get; } = RespCommand.Create("CLUSTER", "NODES");

    public static RespCommand Ping { get; } = RespCommand.Create("PING");

    public static RespCommand Calls { get; } = RespCommand.Create("INFO", "commandstats");

    private static RespCommand Asking { get; } = RespCommand.Create("ASKING");

    /// <summary>The command for one slot; created once, because it is sent again and again.</summary>
    public static RespCommand CountKeys(int slot) =>
        s_countKeys[slot] ??= RespCommand.Create("CLUSTER", "COUNTKEYSINSLOT", Text(slot));

    public static RespCommand ListKeys(int slot, int count) =>
        RespCommand.Create("CLUSTER", "GETKEYSINSLOT", Text(slot), Text(count));

    public static RespCommand Importing(int slot, NodeId source) => SetSlot(slot, "IMPORTING", source);

    public static RespCommand Migrating(int slot, NodeId destination) => SetSlot(slot, "MIGRATING", destination);

    public static RespCommand Owner(int slot, NodeId owner) => SetSlot(slot, "NODE", owner);

    /// <summary>
    /// The transaction in which the destination takes ownership of its slots. Each slot whose import ends by SETSLOT
    /// NODE is announced to the whole cluster, and every member then compares all 16384 slots, so a window of slots
    /// would block all members for milliseconds. Therefore only the last slot is still IMPORTING when it is taken, and
    /// its announcement includes the other slots.
    /// </summary>
    public static IReadOnlyList<RespCommand> Claim(IReadOnlyList<int> slots, NodeId importer) =>
        RespCommand.Transaction(
        [
            .. slots.SkipLast(1).SelectMany(slot => new[] { Stable(slot), Owner(slot, importer) }),
            Owner(slots[^1], importer),
        ]);

    public static RespCommand Stable(int slot) => RespCommand.Create("CLUSTER", "SETSLOT", Text(slot), "STABLE");

    /// <summary>Deletes a key of a slot that is being imported.</summary>
    public static RespCommand[] Drop(ReadOnlyMemory<byte> key) => [Asking, RespCommand.OfBinary(["UNLINK"], key)];

    public static RespCommand Exists(ReadOnlyMemory<byte> key) => RespCommand.OfBinary(["EXISTS"], key);

    public static RespCommand MemoryUsage(ReadOnlyMemory<byte> key) => RespCommand.OfBinary(["MEMORY", "USAGE"], key);

    /// <summary>MEMORY USAGE that looks at so many elements of a collection.</summary>
    public static RespCommand MemoryUsage(ReadOnlyMemory<byte> key, int elements) => RespCommand.OfBinary(
        ["MEMORY", "USAGE"], [key, "SAMPLES"u8.ToArray(), Encoding.ASCII.GetBytes(Text(elements))]);

    /// <summary>MIGRATE for keys of one slot. It contains the destination's password (hazard 12).</summary>
    public static RespCommand Migrate(
        string host, int port, TimeSpan timeout, bool replaces, ClusterAccess access,
        IEnumerable<ReadOnlyMemory<byte>> keys)
    {
        var words = new List<string>(12)
        {
            "MIGRATE", host, Text(port), "", "0", Text((int)timeout.TotalMilliseconds),
        };
        if (replaces)
            words.Add("REPLACE");
        words.AddRange(access.MigrateAuthArguments());
        words.Add("KEYS");
        return RespCommand.OfBinary(words, keys);
    }

    private static RespCommand SetSlot(int slot, string word, NodeId node) =>
        RespCommand.Create("CLUSTER", "SETSLOT", Text(slot), word, node.Value);

    private static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);
}
