using System.Collections.Immutable;
using RedisInfra.Admin.Servers;
using RedisInfra.Admin.Twemproxy.Moving;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Admin.Twemproxy.Serving;

/// <summary>
/// Switches proxies that keep running. The servers first store the ring that is valid from now on, so that a proxy that
/// starts meanwhile uses it, too.
/// </summary>
internal sealed class FencedSwitch(
    INodes nodes, IRingProxies proxies, ImmutableArray<Member> members, RingPool from, RingPool to) : IRingSwitch
{
    private bool _hasClosedFence;

    /// <summary>Whether an earlier run has switched. That run has seen all proxies stop before it switched.</summary>
    public bool IsSwitched { get; init; }

    /// <summary>Whether an old proxy may not have stopped. Then the new ring isn't used.</summary>
    public bool HasFailedToStop { get; private set; }

    /// <summary>Prevents proxies from starting to serve; those that already do continue.</summary>
    public async Task AnnounceStopAsync(CancellationToken cancellationToken)
    {
        _hasClosedFence = true;
        var fence = await RingFences.ReadAsync(to.Name, nodes, members, cancellationToken);
        await RingFences.WriteAsync(nodes, members, fence, isClosed: true, from, to, cancellationToken);
    }

    public async Task StopOldAsync(CancellationToken cancellationToken)
    {
        var fence = await RingFences.ReadAsync(to.Name, nodes, members, cancellationToken);
        // A run that resumes after the switch must not stop the proxies that already serve the new ring.
        if (fence is { IsClosed: false, Other: not null } && RingChangePlanner.Same(fence.Ring, to))
            return;
        if (fence is not { IsClosed: true })
            await AnnounceStopAsync(cancellationToken);
        try
        {
            await proxies.StopAsync(cancellationToken);
        }
        catch (UnreachableException) when (IsSwitched && !_hasClosedFence)
        {
            // The fence has been closed since all proxies stopped, so not even an unreachable proxy uses the old ring.
        }
        catch
        {
            HasFailedToStop = true;
            throw;
        }
    }

    public Task StartNewAsync(CancellationToken cancellationToken) => OpenAsync(to, from, cancellationToken);

    /// <summary>
    /// Lets proxies use the old ring again after a run that ended between stopping and the switch, until all keys are
    /// copied again.
    /// </summary>
    public async Task ReopenOldAsync(CancellationToken cancellationToken)
    {
        var fence = await RingFences.ReadAsync(to.Name, nodes, members, cancellationToken);
        if (fence is { IsClosed: true })
            await OpenAsync(from, to, cancellationToken);
    }

    private async Task OpenAsync(RingPool ring, RingPool other, CancellationToken cancellationToken)
    {
        var fence = await RingFences.ReadAsync(to.Name, nodes, members, cancellationToken);
        await RingFences.WriteAsync(nodes, members, fence, isClosed: false, ring, other, cancellationToken);
        await proxies.StartAsync(cancellationToken);
    }
}
