using System.Net;
using RedisInfra.Agent.Cluster.Planning;
using RedisInfra.Agent.Pods;

namespace RedisInfra.Agent.Cluster;

/// <summary>
/// Looks up the IP of the member's Service. It has a loop of its own, so that no start and no failover waits for DNS.
/// </summary>
internal sealed class ServiceIpWatcher(Pod pod, ClusterFiles files)
{
    /// <summary>Runs for as long as the agent does.</summary>
    public async Task RunAsync()
    {
        if (ServiceIp.HostOf(pod.Host) is { } host)
            await WatchAsync(host);
        await Task.Delay(Timeout.Infinite);
    }

    private async Task WatchAsync(string host)
    {
        ServiceIp? last = null;
        var failures = 0;
        while (true)
        {
            var lookup = await Requests.TryAsync(() => LookUpAsync(host));
            failures = lookup is null ? failures + 1 : 0;
            last = lookup ?? last;
            await Task.Delay(ServiceIp.Pause(last, failures), pod.Time);
        }
    }

    /// <returns>Null if the member has no Service of its own, or if DNS has no address of the mounted family.</returns>
    private async Task<ServiceIp?> LookUpAsync(string host)
    {
        if (files.MountedIp is not { } mounted)
            return null;
        var address = await pod.Network.ResolveAsync(host, CancellationToken.None);
        if (address.AddressFamily != IPAddress.Parse(mounted).AddressFamily)
            return null;

        var lookup = new ServiceIp(mounted, $"{address}");
        if (lookup.Resolved != files.StableIp)
            pod.Log.Write("announce", $"its Service has the IP {lookup.Resolved} now");
        files.SaveServiceIp(lookup);
        return lookup;
    }
}
