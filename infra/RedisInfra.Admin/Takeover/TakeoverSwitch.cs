using RedisInfra.Model.Takeover;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Admin.Takeover;

/// <summary>
/// The end of a takeover: pause the writers, copy the rest, and fence the old servers. The caller lifts the fence after
/// a failure.
/// </summary>
internal sealed class TakeoverSwitch(
    ITakeoverSite site, TakeoverRequest request, OldServers old, InstallationCopy copy, TimeProvider time)
{
    private const int MostRounds = 10, MostPauses = 3;

    /// <summary>In this time busy connections run into the pause. They then get no error from the fence.</summary>
    private static readonly TimeSpan s_gathering = TimeSpan.FromMilliseconds(100);

    /// <summary>The start of the pause.</summary>
    public long Paused { get; private set; }

    /// <summary>Returns with a fenced source that equals the target.</summary>
    /// <exception cref="DiagnosticException">The rest never fits into the pause.</exception>
    public async Task StopWritesAsync(Installation source, TakeoverRecord record, CancellationToken token)
    {
        await site.WriteAsync(record, token);
        var took = TimeSpan.Zero;
        for (var (rounds, pauses) = (0, 0); rounds < MostRounds && pauses < MostPauses; rounds++)
        {
            var start = time.GetTimestamp();
            await copy.RoundAsync(token);
            if ((took = time.GetElapsedTime(start)) > request.CopyTime)
                continue;
            // A replica that becomes a master from now on takes no write.
            await old.FenceAsync(source.Servers.Where(one => !one.IsMaster && one.Watches is null), token);
            (Paused, pauses) = (time.GetTimestamp(), pauses + 1);
            await old.PauseAsync(source.Masters, request.MaxPause * 2, token);
            var rest = Task.WhenAll(copy.RoundAsync(token), Task.Delay(s_gathering, time, token));
            if (await Task.WhenAny(rest, Task.Delay(request.CopyTime, time, token)) == rest)
            {
                await rest;
                await old.FenceAsync(source.Masters, token);
                // Only a pause that has ended early leaves anything for this round.
                await copy.RoundAsync(token);
                await copy.CountAsync(token);
                return;
            }

            await old.LiftAsync(record.Old, token);
            await rest;
            took = time.GetElapsedTime(Paused);
        }

        throw new DiagnosticException(TakeoverPlanner.TooBusy(request, took, copy.Busiest));
    }

    /// <summary>The same for a source that can't be paused and fenced. The user has stopped its writers.</summary>
    /// <exception cref="IOException">A client still writes.</exception>
    public async Task CheckStoppedAsync(CancellationToken token)
    {
        if (!request.WritersStopped)
            throw new IOException("it no longer reports changes");
        await copy.RoundAsync(token);
        if (copy.Written is { } key)
            throw new IOException($"takeOver.writersStopped is set, and a client has changed {key}");
        await copy.CountAsync(token);
    }
}
