using RedisInfra.Contract.Twemproxy;

namespace RedisInfra.Admin.Twemproxy.Serving;

/// <summary>
/// The proxies of a pool, which read from its servers which ring they may use
/// (<see cref="RingFence"/>).
/// </summary>
public interface IRingProxies
{
    /// <summary>Makes every proxy read the servers' state again; returns when none uses its former ring.</summary>
    /// <exception cref="Redis.Diagnostics.UnreachableException">The state of a proxy isn't known.</exception>
    Task StopAsync(CancellationToken cancellationToken);

    /// <summary>Returns when clients are served again.</summary>
    /// <exception cref="Redis.Diagnostics.UnreachableException">Clients aren't served.</exception>
    Task StartAsync(CancellationToken cancellationToken);
}
