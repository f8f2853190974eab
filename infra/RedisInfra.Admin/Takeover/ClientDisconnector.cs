using RedisInfra.Model.Errors;
using RedisInfra.Model.Takeover;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Admin.Takeover;

/// <summary>
/// Makes the clients of fenced servers connect to their Service again.
/// Sentinel and cluster clients remember the addresses of pods, so closing their connections isn't enough.
/// </summary>
internal sealed class ClientDisconnector(
    OldServers oldServers, TakeoverRequest request, TimeProvider time, Func<Diagnostic, Task> warn)
{
    /// <summary>
    /// The time until all Kubernetes nodes have the new endpoints: kube-proxy applies changes once a second.
    /// </summary>
    private static readonly TimeSpan s_endpointDelay = TimeSpan.FromSeconds(1.2);

    /// <summary>
    /// A client needs this time to connect again. A shorter interval made StackExchange.Redis slower.
    /// </summary>
    private static readonly TimeSpan s_disconnectInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>Whether clients that stay are also looked for at masters outside of a cluster.</summary>
    public bool WatchesMasters { get; init; }

    /// <summary>The timestamp at which the clients were first disconnected.</summary>
    public long DisconnectedAt { get; private set; }

    /// <returns>The servers that are unreachable.</returns>
    public async Task<List<OldServer>> RunAsync(IReadOnlyList<OldServer> servers, CancellationToken cancellationToken)
    {
        var unreachable = await CloseAsync(servers, cancellationToken);
        var watched = servers.Except(unreachable)
            .Where(server => server.Slots is not null || (WatchesMasters && server.IsMaster));
        var inUse = await new RemainingClients(oldServers, time).MoveAsync(watched, cancellationToken);
        if (inUse.Count > 0)
        {
            await warn(TakeoverErrors.ClientsStayBehind.At(
                request.Target.Name,
                $"Some clients still send commands to {OldServer.Names(inUse)}, and get errors."));
        }

        return unreachable;
    }

    private async Task<List<OldServer>> CloseAsync(
        IReadOnlyList<OldServer> servers, CancellationToken cancellationToken)
    {
        var hasSentinels = servers.Any(server => server.Watches is not null);
        var unreachable = hasSentinels
            ? await oldServers.CloseSentinelsAsync(servers, cancellationToken)
            : await oldServers.CloseAsync(servers, cancellationToken);
        DisconnectedAt = time.GetTimestamp();
        while (time.GetElapsedTime(DisconnectedAt) < s_endpointDelay)
        {
            if (hasSentinels)
            {
                var failed = await oldServers.DisconnectWritersAsync(servers.Except(unreachable), cancellationToken);
                unreachable.AddRange(failed);
            }

            await Task.Delay(s_disconnectInterval, time, cancellationToken);
        }

        // A Kubernetes node that is late with the new endpoints may have routed a client to an old server again.
        var notClosed = await oldServers.CloseAsync([.. servers.Except(unreachable)], cancellationToken);
        return [.. unreachable, .. notClosed];
    }
}
