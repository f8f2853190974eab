using System.Collections.Concurrent;
using System.Net;
using RedisInfra.Agent.Pods;

namespace RedisInfra.Agent.Twemproxy;

/// <summary>Finds the servers to which this pod can't open a connection.</summary>
internal static class ShardConnectionCheck
{
    private const int MaxConcurrentConnections = 128;

    /// <summary>TCP repeats its first packet after 1 s.</summary>
    private static readonly TimeSpan s_connectTimeout = TimeSpan.FromSeconds(1.2);

    /// <summary>
    /// Only attempts that fail within <see cref="Supervisor.HealthTimeout"/> count, so an agent that lacks the CPU, or
    /// an answer from DNS, blames nobody.
    /// </summary>
    /// <returns>The names of their pods, in order.</returns>
    public static async Task<List<string>> FindUnreachableAsync(Pod pod, IEnumerable<DnsEndPoint> servers)
    {
        var startedAt = pod.Time.GetTimestamp();
        using var deadline = new CancellationTokenSource(Supervisor.HealthTimeout, pod.Time);
        using var places = new SemaphoreSlim(MaxConcurrentConnections);
        var unreachable = new ConcurrentBag<string>();
        await Task.WhenAll(servers.Select(ProbeAsync));
        return [.. unreachable.Order(StringComparer.Ordinal)];

        async Task ProbeAsync(DnsEndPoint server)
        {
            await places.WaitAsync();
            var hasFailed = await IsUnreachableAsync(pod, server, deadline.Token);
            places.Release();
            if (hasFailed && pod.Time.GetElapsedTime(startedAt) < Supervisor.HealthTimeout)
                unreachable.Add(server.Host.Split('.')[0]);
        }
    }

    private static async Task<bool> IsUnreachableAsync(Pod pod, DnsEndPoint server, CancellationToken deadline)
    {
        var address = await Requests.TryAsync<IPAddress>(
            async () => await pod.Network.ResolveAsync(server.Host, deadline));
        if (address is null)
            return false;

        using var connection = await Requests.TryAsync<Stream>(pod.Time, s_connectTimeout, async timeout =>
        {
            using var earlier = CancellationTokenSource.CreateLinkedTokenSource(timeout, deadline);
            return await pod.Network.ConnectAsync(new IPEndPoint(address, server.Port), earlier.Token);
        });
        return connection is null;
    }
}
