namespace RedisInfra.Admin.Twemproxy.Moving;

/// <summary>
/// Switches the proxies of a changed ring. All methods may be called again after they have finished, or after a killed
/// run: then they ensure that the result is complete.
/// </summary>
public interface IRingSwitch
{
    /// <summary>
    /// Prepares for stopping the old proxies. Everything that must be written to the servers is written now, because
    /// writers may be paused when <see cref="StopOldAsync"/> is called.
    /// </summary>
    Task AnnounceStopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>
    /// Stops the proxies with the old ring. Returns when none of them can send commands to a server any more or
    /// restarts by itself. The safety of acknowledged writes depends only on this.
    /// </summary>
    /// <exception cref="Redis.Diagnostics.UnreachableException">A proxy can't be stopped.</exception>
    Task StopOldAsync(CancellationToken cancellationToken);

    /// <summary>
    /// Gives clients access to the proxies with the new ring, and returns when they have it. The proxies should already
    /// be running, because clients wait meanwhile.
    /// </summary>
    /// <exception cref="Redis.Diagnostics.UnreachableException">The proxies can't be started.</exception>
    Task StartNewAsync(CancellationToken cancellationToken);
}
