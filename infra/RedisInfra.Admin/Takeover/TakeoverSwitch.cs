using RedisInfra.Model.Takeover;
using RedisInfra.Model.Takeover.Planning;
using RedisInfra.Model.Takeover.Sources;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Admin.Takeover;

/// <summary>
/// The end of a takeover: pauses the writers, copies the last changes, and fences the old servers. The caller lifts the
/// fence after a failure.
/// </summary>
internal sealed class TakeoverSwitch(
    ITakeoverSite site, TakeoverRequest request, OldServers oldServers, InstallationCopy copy, TimeProvider time)
{
    private const int MaxRounds = 10;
    private const int MaxPauses = 3;

    /// <summary>
    /// This time lets busy connections block on the write pause. They then get no error from the fence.
    /// </summary>
    private static readonly TimeSpan s_minPause = TimeSpan.FromMilliseconds(100);

    /// <summary>The timestamp at which the last pause began.</summary>
    public long PausedAt { get; private set; }

    /// <summary>
    /// Stops writes at the source. On return, the source is fenced and has the same data as the target.
    /// </summary>
    /// <exception cref="DiagnosticException">The last changes can never be copied within the pause.</exception>
    public async Task StopWritesAsync(Installation source, TakeoverRecord record, CancellationToken cancellationToken)
    {
        await site.WriteAsync(record, cancellationToken);
        var took = TimeSpan.Zero;
        var pauses = 0;
        for (var round = 0; round < MaxRounds && pauses < MaxPauses; round++)
        {
            // Writers are only paused after a round that would have fitted into the pause.
            var start = time.GetTimestamp();
            await copy.CopyChangesAsync(cancellationToken);
            took = time.GetElapsedTime(start);
            if (took > request.CopyTime)
                continue;

            // Replicas are fenced first, so that a replica that is promoted from now on accepts no write.
            var replicas = source.Servers.Where(server => !server.IsMaster && server.Watches is null);
            await oldServers.FenceAsync(replicas, cancellationToken);
            PausedAt = time.GetTimestamp();
            pauses++;
            await oldServers.PauseAsync(source.Masters, request.MaxPause * 2, cancellationToken);

            var lastRound = Task.WhenAll(
                copy.CopyChangesAsync(cancellationToken), Task.Delay(s_minPause, time, cancellationToken));
            var timeout = Task.Delay(request.CopyTime, time, cancellationToken);
            if (await Task.WhenAny(lastRound, timeout) == lastRound)
            {
                await lastRound;
                await oldServers.FenceAsync(source.Masters, cancellationToken);
                // This round only finds changes if the pause has ended before the fence was set.
                await copy.CopyChangesAsync(cancellationToken);
                await copy.CheckKeyCountAsync(cancellationToken);
                return;
            }

            // Copying the last changes takes too long, so writers may continue until the next try.
            await oldServers.LiftAsync(record.Old, cancellationToken);
            await lastRound;
            took = time.GetElapsedTime(PausedAt);
        }

        throw new DiagnosticException(TakeoverPlanner.TooBusy(request, took, copy.LargestChangedKeys));
    }

    /// <summary>For a source that can't be paused and fenced: checks that the user has stopped its writers.</summary>
    /// <exception cref="IOException">A client still writes.</exception>
    public async Task CheckStoppedAsync(CancellationToken cancellationToken)
    {
        if (!request.WritersStopped)
            throw new IOException("it no longer reports changes");
        await copy.CopyChangesAsync(cancellationToken);
        if (copy.WrittenKey is { } key)
            throw new IOException($"takeover.writersStopped is set, and a client has changed {key}");
        await copy.CheckKeyCountAsync(cancellationToken);
    }
}
