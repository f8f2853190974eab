using System.Collections.Immutable;
using RedisInfra.Contract.Pods;

namespace RedisInfra.Components;

/// <summary>Chooses the ports at which the proxies' pods serve the pools.</summary>
internal static class ProxyPorts
{
    /// <summary>Substitute ports start here, below the ports that Linux assigns to outgoing connections.</summary>
    private const int FirstSubstitute = 10_000;

    /// <summary>
    /// Gives a substitute to each pool whose port a pod can't use. The substitute is derived from that port, so it
    /// doesn't depend on the order of the pools.
    /// </summary>
    public static ImmutableArray<RingSpec> Assign(IReadOnlyList<RingSpec> rings, int statsPort)
    {
        int[] reserved = [PodLayout.CallPort, PodLayout.ProbePort, statsPort];
        HashSet<int> taken = [.. reserved, .. rings.Select(ring => ring.Port)];
        var substitutes = new Dictionary<int, int>();
        foreach (var port in rings.Select(ring => ring.Port).Where(NeedsSubstitute).Order())
        {
            var substitute = FirstSubstitute + (port % FirstSubstitute);
            while (!taken.Add(substitute))
                substitute++;
            substitutes[port] = substitute;
        }

        return [.. rings.Select(ring => ring with { PodPort = substitutes.GetValueOrDefault(ring.Port, ring.Port) })];

        bool NeedsSubstitute(int port) => port < TwemproxyDefaults.MinPodPort || reserved.Contains(port);
    }
}
