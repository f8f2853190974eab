using RedisInfra.Redis.Ring;

namespace RedisInfra.Components;

/// <summary>The names of hashes and distributions in nutcracker.</summary>
internal static class NutcrackerNames
{
    public static IReadOnlyList<(string Word, TwemproxyHash Value)> Hashes { get; } =
    [
        ("fnv1a_64", TwemproxyHash.Fnv1a64), ("fnv1_64", TwemproxyHash.Fnv164),
        ("fnv1a_32", TwemproxyHash.Fnv1a32), ("fnv1_32", TwemproxyHash.Fnv132),
        ("one_at_a_time", TwemproxyHash.OneAtATime), ("md5", TwemproxyHash.Md5), ("crc16", TwemproxyHash.Crc16),
        ("crc32", TwemproxyHash.Crc32), ("crc32a", TwemproxyHash.Crc32a), ("hsieh", TwemproxyHash.Hsieh),
        ("murmur", TwemproxyHash.Murmur), ("jenkins", TwemproxyHash.Jenkins),
    ];

    public static IReadOnlyList<(string Word, TwemproxyDistribution Value)> Distributions { get; } =
    [
        ("ketama", TwemproxyDistribution.Ketama), ("modula", TwemproxyDistribution.Modula),
    ];

    public static string NameOf(TwemproxyHash hash) => Hashes.First(entry => entry.Value == hash).Word;

    public static string NameOf(TwemproxyDistribution distribution) =>
        Distributions.First(entry => entry.Value == distribution).Word;

    public static RingHash ToModel(TwemproxyHash hash) =>
        RingNames.Hashes.Single(entry => entry.Name == NameOf(hash)).Hash;

    public static RingDistribution ToModel(TwemproxyDistribution distribution) =>
        RingNames.Distributions.Single(entry => entry.Name == NameOf(distribution)).Distribution;
}
