using RedisInfra.Contract.Pods;

namespace RedisInfra.Components;

/// <summary>A pool as the proxies see it.</summary>
/// <param name="Name">Its name in nutcracker.yml, and the name of its port.</param>
/// <param name="Args">Its settings.</param>
/// <param name="PodPort">The port in the proxies' pods, to which the Service forwards the pool's port.</param>
internal sealed record ServedPool(string Name, TwemproxyRingArgs Args, int PodPort)
{
    /// <summary>Substitute ports start here, below the ports that Linux assigns to outgoing connections.</summary>
    private const int FirstSubstitute = 10_000;

    /// <summary>
    /// The port in the pods for each port of the Service. A port that a pod can't use gets a substitute, which is
    /// derived from that port, so it doesn't depend on the order of the pools.
    /// </summary>
    public static Dictionary<int, int> PodPorts(IReadOnlyList<int> ports, TwemproxyProxyArgs proxy)
    {
        int[] reserved = [PodLayout.CallPort, PodLayout.ProbePort, proxy.StatsPort];
        var podPorts = ports.ToDictionary(port => port);
        HashSet<int> taken = [.. reserved, .. ports];
        foreach (var port in ports.Where(NeedsSubstitute).Order())
        {
            var substitute = FirstSubstitute + (port % FirstSubstitute);
            while (!taken.Add(substitute))
                substitute++;
            podPorts[port] = substitute;
        }

        return podPorts;

        bool NeedsSubstitute(int port) => port < TwemproxyDefaults.MinPodPort || reserved.Contains(port);
    }
}
