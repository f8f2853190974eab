using System.Buffers.Binary;
using System.Security.Cryptography;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Redis.Ring;

/// <summary>
/// Computes the hash of a key like nutcracker 0.5, including its deviations from the hashes' definitions, because
/// existing data depends on them. Some hashes treat bytes above 127 as negative, like its builds for x86-64.
/// </summary>
public static class KeyHash
{
    private static readonly uint[] s_crc32 = BuildCrc32();

    /// <summary>The largest value of a hash.</summary>
    public static uint MaxOf(RingHash hash) => hash == RingHash.Crc32 ? 0x7fff : uint.MaxValue;

    /// <summary>A key's hash; 0 for an empty key.</summary>
    public static uint Compute(RingHash hash, ReadOnlySpan<byte> key) => key.IsEmpty ? 0 : hash switch
    {
        RingHash.OneAtATime => OneAtATime(key),
        RingHash.Md5 => BinaryPrimitives.ReadUInt32LittleEndian(MD5.HashData(key)),
        RingHash.Crc16 => KeySlot.Crc16(key),
        RingHash.Crc32 => (~Crc32(key) >> 16) & 0x7fff,
        RingHash.Crc32a => ~Crc32(key),
        // The lower 32 bits of a 64-bit product depend only on the lower 32 bits of its factors.
        RingHash.Fnv1Bits64 => Fnv1(key, 0x84222325, 0x1b3),
        RingHash.Fnv1aBits64 => Fnv1a(key, 0x84222325, 0x1b3),
        RingHash.Fnv1Bits32 => Fnv1(key, 2166136261, 16777619),
        RingHash.Fnv1aBits32 => Fnv1a(key, 2166136261, 16777619),
        RingHash.Hsieh => MixingHashes.Hsieh(key),
        RingHash.Murmur => MixingHashes.Murmur(key),
        RingHash.Jenkins => MixingHashes.Jenkins(key),
        _ => throw new ArgumentOutOfRangeException(nameof(hash)),
    };

    /// <summary>Converts a byte like C converts a signed char to an unsigned number.</summary>
    internal static uint Signed(byte value) => (uint)(sbyte)value;

    private static uint OneAtATime(ReadOnlySpan<byte> key)
    {
        uint hash = 0;
        foreach (var value in key)
        {
            hash += Signed(value);
            hash += hash << 10;
            hash ^= hash >> 6;
        }
        hash += hash << 3;
        hash ^= hash >> 11;
        return hash + (hash << 15);
    }

    /// <summary>CRC32 without its last negation.</summary>
    private static uint Crc32(ReadOnlySpan<byte> key)
    {
        var crc = uint.MaxValue;
        foreach (var value in key)
            crc = (crc >> 8) ^ s_crc32[(crc ^ value) & 0xff];
        return crc;
    }

    private static uint Fnv1(ReadOnlySpan<byte> key, uint hash, uint prime)
    {
        foreach (var value in key)
            hash = (hash * prime) ^ Signed(value);
        return hash;
    }

    private static uint Fnv1a(ReadOnlySpan<byte> key, uint hash, uint prime)
    {
        foreach (var value in key)
            hash = (hash ^ Signed(value)) * prime;
        return hash;
    }

    private static uint[] BuildCrc32()
    {
        var table = new uint[256];
        for (uint i = 0; i < table.Length; i++)
        {
            var crc = i;
            for (var bit = 0; bit < 8; bit++)
                crc = (crc & 1) != 0 ? (crc >> 1) ^ 0xedb88320 : crc >> 1;
            table[i] = crc;
        }
        return table;
    }
}
