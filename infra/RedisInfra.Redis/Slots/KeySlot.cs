using System.Text;

namespace RedisInfra.Redis.Slots;

/// <summary>
/// Computes a key's slot: CRC16 (XMODEM) of the key or of its hash tag, modulo 16384 (Redis Cluster specification).
/// </summary>
public static class KeySlot
{
    private static readonly ushort[] s_table = BuildTable();

    /// <summary>The slot of a key given as text, encoded as UTF-8.</summary>
    public static int Compute(string key) => Compute(Encoding.UTF8.GetBytes(key));

    public static int Compute(ReadOnlySpan<byte> key) => (int)(Crc16(HashTag(key)) % SlotRange.SlotCount);

    /// <summary>
    /// The part of a key that is hashed: the text between its first <c>{</c> and the next <c>}</c>, or else the whole
    /// key.
    /// </summary>
    public static ReadOnlySpan<byte> HashTag(ReadOnlySpan<byte> key, byte opening = (byte)'{', byte closing = (byte)'}')
    {
        var open = key.IndexOf(opening);
        if (open < 0)
            return key;
        var length = key[(open + 1)..].IndexOf(closing);
        return length <= 0 ? key : key.Slice(open + 1, length);
    }

    /// <summary>CRC16 (XMODEM), and above its 16 bits those that were shifted out, which nutcracker keeps.</summary>
    internal static uint Crc16(ReadOnlySpan<byte> bytes)
    {
        uint crc = 0;
        foreach (var value in bytes)
            crc = (crc << 8) ^ s_table[((crc >> 8) ^ value) & 0xFF];
        return crc;
    }

    /// <summary>
    /// Creates a router that returns the index of the shard that owns a key's slot. Each shard is given as a list of
    /// slot ranges.
    /// </summary>
    public static KeyRouter CreateRouter(string[] shards)
    {
        var owners = Enumerable.Repeat(-1, SlotRange.SlotCount).ToArray();
        foreach (var (index, slots) in shards.Index())
        {
            foreach (var slot in SlotSet.Parse(slots))
                owners[slot] = index;
        }

        return key => owners[Compute(key)];
    }

    private static ushort[] BuildTable()
    {
        var table = new ushort[256];
        for (var i = 0; i < table.Length; i++)
        {
            var crc = i << 8;
            for (var bit = 0; bit < 8; bit++)
                crc = (crc & 0x8000) != 0 ? (crc << 1) ^ 0x1021 : crc << 1;
            table[i] = (ushort)crc;
        }
        return table;
    }
}

/// <summary>The number of the server that a key belongs to; -1 for none.</summary>
public delegate int KeyRouter(ReadOnlySpan<byte> key);
