using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Redis.Copying;

/// <summary>
/// Waits until a server has saved its new keys, if it uses persistence, and until its replicas have the keys too.
/// Without this wait, a crash or a failover soon after a copy could lose the keys.
/// </summary>
/// <param name="replicas">The number of replicas that the server should have.</param>
/// <param name="createFailure">Makes the exception for a reason why the keys aren't safe.</param>
internal sealed class DurabilityWait(
    KeyServer server, int replicas, TimeProvider time, Func<string, Exception> createFailure)
{
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(100);

    /// <summary>The time for appendfsync everysec: one second, and another one if the disk is busy (aof.c).</summary>
    private static readonly TimeSpan s_everySecond = TimeSpan.FromSeconds(2);

    /// <summary>The time for a replica to connect again, which includes a restart of its pod.</summary>
    private static readonly TimeSpan s_reconnectTimeout = TimeSpan.FromMinutes(2);

    /// <summary>The time for work that grows with the data: a snapshot, or a full synchronization.</summary>
    private static readonly TimeSpan s_transferTimeout = TimeSpan.FromMinutes(30);

    /// <summary>A replica acknowledges once a second, so a shorter wait isn't worth a message.</summary>
    private static readonly TimeSpan s_reportAfter = TimeSpan.FromSeconds(2);

    /// <summary>Receives a message when the wait for replicas takes long, and when their state changes.</summary>
    public Action<string>? Report { get; init; }

    /// <summary>Whether the server saves snapshots; null to ask it with CONFIG GET.</summary>
    public bool? HasSaveRules { get; init; }

    public Task UntilAsync(CancellationToken cancellationToken) =>
        Task.WhenAll(OnDiskAsync(cancellationToken), OnReplicasAsync(cancellationToken));

    /// <summary>Waits until each replica has acknowledged the offset that the server had at the start.</summary>
    public async Task OnReplicasAsync(CancellationToken cancellationToken)
    {
        var caughtUp = new Wait($"the replicas of {server.Name} to catch up", s_transferTimeout, s_pollInterval, time);
        var connected = new Wait($"the replicas of {server.Name} to connect", s_reconnectTimeout, s_pollInterval, time);
        var first = await server.InfoAsync("default", cancellationToken);
        ReplicaProgress? reported = null;
        var info = first;
        while (true)
        {
            // The offsets of another master say nothing about the keys that this server has received.
            if (info.Text("role") != "master" || info.Text("run_id") != first.Text("run_id"))
                throw createFailure("it has restarted, or is no longer a master");
            var progress = ReplicaProgress.FromInfo(info, first.Number("master_repl_offset"), replicas);
            if (progress.IsComplete)
                return;

            if (!progress.IsReplicaMissing)
                connected.Renew();
            if (caughtUp.Elapsed > s_reportAfter && progress != reported)
            {
                Report?.Invoke($"waiting for the replicas of {server.Name}: {progress}");
                reported = progress;
            }

            if (connected.IsExpired || !await caughtUp.TryPauseAsync(cancellationToken))
                throw createFailure($"after {Amounts.Time(caughtUp.Elapsed)}, {progress}");
            info = await server.InfoAsync("default", cancellationToken);
        }
    }

    private async Task OnDiskAsync(CancellationToken cancellationToken)
    {
        var info = await server.InfoAsync("persistence", cancellationToken);
        if (info.Number("aof_enabled") == 1)
        {
            await Task.Delay(s_everySecond, time, cancellationToken);
            info = await UntilZeroAsync("aof_pending_bio_fsync", cancellationToken);
            if (info.Text("aof_last_write_status") != "ok")
                throw createFailure("aof_last_write_status is err");
            return;
        }

        if (HasSaveRules ?? await AskForSaveRulesAsync(cancellationToken))
            await SaveAsync(cancellationToken);
    }

    private async Task<bool> AskForSaveRulesAsync(CancellationToken cancellationToken)
    {
        var replies = await server.SendAsync([RespCommand.Create("CONFIG", "GET", "save")], cancellationToken);
        // If the ACL forbids the command, persistence is assumed.
        return replies[0].Items is not [_, { Text: "" }];
    }

    /// <summary>Waits for a snapshot that started after the last copy.</summary>
    private async Task SaveAsync(CancellationToken cancellationToken)
    {
        var wait = new Wait($"an earlier snapshot of {server.Name} to end", s_transferTimeout, s_pollInterval, time);
        while (true)
        {
            var reply = (await server.SendAsync([RespCommand.Create("BGSAVE")], cancellationToken))[0];
            if (!reply.IsError)
                break;
            var isEarlierSaveRunning = reply.Text.Contains("in progress", StringComparison.OrdinalIgnoreCase)
                || (await server.InfoAsync("persistence", cancellationToken)).Number("rdb_bgsave_in_progress") == 1;
            if (!isEarlierSaveRunning || !await wait.TryPauseAsync(cancellationToken))
                throw createFailure(reply.Text);
        }

        var info = await UntilZeroAsync("rdb_bgsave_in_progress", cancellationToken);
        if (info.Text("rdb_last_bgsave_status") != "ok")
            throw createFailure("rdb_last_bgsave_status is err");
    }

    /// <returns>The first INFO persistence in which the field is 0.</returns>
    private async Task<InfoText> UntilZeroAsync(string field, CancellationToken cancellationToken)
    {
        var wait = new Wait($"the disk of {server.Name}", s_transferTimeout, s_pollInterval, time);
        while (true)
        {
            var info = await server.InfoAsync("persistence", cancellationToken);
            if (info.Number(field) == 0)
                return info;
            if (!await wait.TryPauseAsync(cancellationToken))
                throw createFailure($"its disk is still busy after {Amounts.Time(s_transferTimeout)} ({field})");
        }
    }
}
