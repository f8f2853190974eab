using RedisInfra.Redis.Ring;

namespace RedisInfra.Components;

/// <summary>The names of hashes and distributions in nutcracker.</summary>
internal static class NutcrackerNames
{
    public static string NameOf(TwemproxyHash hash) => RingNames.NameOf(ToModel(hash));

    public static RingHash ToModel(TwemproxyHash hash) =>
        RingNames.Hashes.Single(entry => entry.Name.Replace("_", "") == $"{hash}".ToLowerInvariant()).Hash;

    public static RingDistribution ToModel(TwemproxyDistribution distribution) =>
        Enum.Parse<RingDistribution>($"{distribution}");
}
