using System.Text.Json.Serialization;

namespace RedisInfra.Redis.Ring;

/// <summary>The hashes of nutcracker 0.5; <see cref="RingNames"/> has their names in its files.</summary>
public enum RingHash
{
    /// <summary>Jenkins' one-at-a-time.</summary>
    [JsonStringEnumMemberName("one_at_a_time")]
    OneAtATime,

    /// <summary>The first four bytes of MD5.</summary>
    Md5,

    /// <summary>CRC16 (XMODEM); nutcracker keeps the bits that are shifted above 16.</summary>
    Crc16,

    /// <summary>CRC32, of which libmemcached and nutcracker use 15 bits.</summary>
    Crc32,

    /// <summary>CRC32, all 32 bits.</summary>
    Crc32a,

    /// <summary>FNV-1 with the 64-bit constants, of which 32 bits are used.</summary>
    [JsonStringEnumMemberName("fnv1_64")]
    Fnv1Bits64,

    /// <summary>FNV-1a with the 64-bit constants, cut to 32 bits at every step. The default.</summary>
    [JsonStringEnumMemberName("fnv1a_64")]
    Fnv1aBits64,

    /// <summary>32-bit FNV-1.</summary>
    [JsonStringEnumMemberName("fnv1_32")]
    Fnv1Bits32,

    /// <summary>32-bit FNV-1a.</summary>
    [JsonStringEnumMemberName("fnv1a_32")]
    Fnv1aBits32,

    /// <summary>Hsieh's SuperFastHash, with 0 as its start value.</summary>
    Hsieh,

    /// <summary>MurmurHash2.</summary>
    Murmur,

    /// <summary>Jenkins' lookup3.</summary>
    Jenkins,
}
