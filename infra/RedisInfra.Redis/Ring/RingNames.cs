using System.Collections.Immutable;

namespace RedisInfra.Redis.Ring;

/// <summary>The names of hashes and distributions in nutcracker's files.</summary>
public static class RingNames
{
    /// <summary>The hashes by name.</summary>
    public static ImmutableArray<(string Name, RingHash Hash)> Hashes { get; } =
    [
        ("one_at_a_time", RingHash.OneAtATime), ("md5", RingHash.Md5), ("crc16", RingHash.Crc16),
        ("crc32", RingHash.Crc32), ("crc32a", RingHash.Crc32a), ("fnv1_64", RingHash.Fnv1Bits64),
        ("fnv1a_64", RingHash.Fnv1aBits64), ("fnv1_32", RingHash.Fnv1Bits32), ("fnv1a_32", RingHash.Fnv1aBits32),
        ("hsieh", RingHash.Hsieh), ("murmur", RingHash.Murmur), ("jenkins", RingHash.Jenkins),
    ];

    /// <summary>The distributions by name.</summary>
    public static ImmutableArray<(string Name, RingDistribution Distribution)> Distributions { get; } =
    [
        ("ketama", RingDistribution.Ketama), ("modula", RingDistribution.Modula),
    ];

    /// <summary>The name of a hash.</summary>
    public static string NameOf(RingHash hash) => Hashes.First(entry => entry.Hash == hash).Name;

    /// <summary>The name of a distribution.</summary>
    public static string NameOf(RingDistribution distribution) =>
        Distributions.First(entry => entry.Distribution == distribution).Name;
}
