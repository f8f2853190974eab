using System.Buffers.Binary;

namespace RedisInfra.Agent.Tests.Zookeeper.Planning;

/// <summary>Snapshots and transaction logs with ZooKeeper's headers and checksums, but without real content.</summary>
internal static class SampleFiles
{
    /// <summary>The zxid with which epoch 2 begins.</summary>
    public const long EpochTwo = 2L << 32;

    /// <summary>The length of a log's header.</summary>
    public const int HeaderBytes = 16;

    /// <summary>The length of a transaction with its checksum, its length and its end mark.</summary>
    public const int TransactionBytes = 45;

    /// <summary>A snapshot that is longer than the buffer with which it is read.</summary>
    public static byte[] Snapshot()
    {
        byte[] content = [.. Header("ZKSN"u8), .. Enumerable.Repeat((byte)0xFF, 40_000)];
        return [.. content, .. Long(Adler32(content)), 0, 0, 0, 1, (byte)'/'];
    }

    /// <summary>A log with these transactions of epoch 2, and the zeros that ZooKeeper writes in advance.</summary>
    public static byte[] Log(params int[] counters) =>
        [.. Header("ZKLG"u8), .. counters.SelectMany(counter => Transaction(EpochTwo + counter)), .. new byte[4096]];

    public static string ServerList(int count) => string.Concat(
        Enumerable.Range(1, count).Select(id => $"server.{id}=zk-{id - 1}.zk:2888:3888:participant;0.0.0.0:2181\n"));

    private static byte[] Transaction(long zxid)
    {
        byte[] content = [.. new byte[12], .. Long(zxid), .. new byte[12]];
        return [.. Long(Adler32(content)), 0, 0, 0, (byte)content.Length, .. content, (byte)'B'];
    }

    private static byte[] Header(ReadOnlySpan<byte> magic) => [.. magic, 0, 0, 0, 2, .. Long(0)];

    private static byte[] Long(long value)
    {
        var bytes = new byte[sizeof(long)];
        BinaryPrimitives.WriteInt64BigEndian(bytes, value);
        return bytes;
    }

    private static long Adler32(byte[] bytes)
    {
        var (low, high) = (1L, 0L);
        foreach (var value in bytes)
        {
            low = (low + value) % 65_521;
            high = (high + low) % 65_521;
        }

        return (high << 16) | low;
    }
}
