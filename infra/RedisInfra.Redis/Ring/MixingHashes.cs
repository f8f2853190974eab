using System.Buffers.Binary;
using System.Numerics;

namespace RedisInfra.Redis.Ring;

/// <summary>
/// Hashes that process several bytes at a time, as nutcracker computes them on little-endian machines.
/// </summary>
internal static class MixingHashes
{
    private const uint MurmurFactor = 0x5bd1e995;
    private const int MurmurShift = 24;
    private const uint JenkinsStart = 0xdeadbeef + 13;
    private const int JenkinsBytes = 12;

    /// <summary>Hsieh's SuperFastHash. Of three remaining bytes the last is signed; a single one isn't.</summary>
    public static uint Hsieh(ReadOnlySpan<byte> key)
    {
        uint hash = 0;
        for (; key.Length >= 4; key = key[4..])
        {
            hash += BinaryPrimitives.ReadUInt16LittleEndian(key);
            var high = ((uint)BinaryPrimitives.ReadUInt16LittleEndian(key[2..]) << 11) ^ hash;
            hash = (hash << 16) ^ high;
            hash += hash >> 11;
        }
        if (key.Length == 3)
        {
            hash += BinaryPrimitives.ReadUInt16LittleEndian(key);
            hash ^= hash << 16;
            hash ^= KeyHash.Signed(key[2]) << 18;
            hash += hash >> 11;
        }
        else if (key.Length == 2)
        {
            hash += BinaryPrimitives.ReadUInt16LittleEndian(key);
            hash ^= hash << 11;
            hash += hash >> 17;
        }
        else if (key.Length == 1)
        {
            hash += key[0];
            hash ^= hash << 10;
            hash += hash >> 1;
        }
        hash ^= hash << 3;
        hash += hash >> 5;
        hash ^= hash << 4;
        hash += hash >> 17;
        hash ^= hash << 25;
        return hash + (hash >> 6);
    }

    /// <summary>MurmurHash2 with a seed computed from the length.</summary>
    public static uint Murmur(ReadOnlySpan<byte> key)
    {
        var length = (uint)key.Length;
        var hash = (0xdeadbeef * length) ^ length;
        for (; key.Length >= 4; key = key[4..])
        {
            var word = BinaryPrimitives.ReadUInt32LittleEndian(key) * MurmurFactor;
            word = (word ^ (word >> MurmurShift)) * MurmurFactor;
            hash = (hash * MurmurFactor) ^ word;
        }
        if (key.Length > 0)
        {
            for (var i = key.Length - 1; i >= 0; i--)
                hash ^= (uint)key[i] << (8 * i);
            hash *= MurmurFactor;
        }
        hash = (hash ^ (hash >> 13)) * MurmurFactor;
        return hash ^ (hash >> 15);
    }

    /// <summary>Jenkins' lookup3 (hashlittle), with 13 as its start value.</summary>
    public static uint Jenkins(ReadOnlySpan<byte> key)
    {
        var a = JenkinsStart + (uint)key.Length;
        var b = a;
        var c = a;
        for (; key.Length > JenkinsBytes; key = key[JenkinsBytes..])
        {
            Add(key, ref a, ref b, ref c);
            Mix(ref a, ref c, 4, b);
            Mix(ref b, ref a, 6, c);
            Mix(ref c, ref b, 8, a);
            Mix(ref a, ref c, 16, b);
            Mix(ref b, ref a, 19, c);
            Mix(ref c, ref b, 4, a);
        }
        Span<byte> last = stackalloc byte[JenkinsBytes];
        last.Clear();
        key.CopyTo(last);
        Add(last, ref a, ref b, ref c);
        c = (c ^ b) - BitOperations.RotateLeft(b, 14);
        a = (a ^ c) - BitOperations.RotateLeft(c, 11);
        b = (b ^ a) - BitOperations.RotateLeft(a, 25);
        c = (c ^ b) - BitOperations.RotateLeft(b, 16);
        a = (a ^ c) - BitOperations.RotateLeft(c, 4);
        b = (b ^ a) - BitOperations.RotateLeft(a, 14);
        return (c ^ b) - BitOperations.RotateLeft(b, 24);
    }

    private static void Add(ReadOnlySpan<byte> words, ref uint a, ref uint b, ref uint c)
    {
        a += BinaryPrimitives.ReadUInt32LittleEndian(words);
        b += BinaryPrimitives.ReadUInt32LittleEndian(words[4..]);
        c += BinaryPrimitives.ReadUInt32LittleEndian(words[8..]);
    }

    /// <summary>One of the six steps of mixing a block: x -= y, x ^= y rotated, y += z.</summary>
    private static void Mix(ref uint x, ref uint y, int bits, uint z)
    {
        x = (x - y) ^ BitOperations.RotateLeft(y, bits);
        y += z;
    }
}
