using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Redis.Copying;

/// <summary>
/// Waits until a server has saved its new keys, if it uses persistence, and its replicas have them, too. Otherwise a
/// crash or a failover soon after a copy could lose them.
/// </summary>
/// <param name="server">The server.</param>
/// <param name="replicas">The number of replicas that it should have.</param>
/// <param name="time">The clock.</param>
/// <param name="failed">Makes the exception for a reason why the keys aren't safe.</param>
internal sealed class DurabilityWait(KeyServer server, int replicas, TimeProvider time, Func<string, Exception> failed)
{
    private static readonly TimeSpan s_poll = TimeSpan.FromMilliseconds(100);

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

    public Task UntilAsync(CancellationToken token) => Task.WhenAll(OnDiskAsync(token), OnReplicasAsync(token));

    /// <summary>Waits until each replica has acknowledged the offset that the server had at the start.</summary>
    public async Task OnReplicasAsync(CancellationToken token)
    {
        var caughtUp = new Wait($"the replicas of {server.Name} to catch up", s_transferTimeout, s_poll, time);
        var connected = new Wait($"the replicas of {server.Name} to connect", s_reconnectTimeout, s_poll, time);
        var first = await server.InfoAsync("default", token);
        ReplicaProgress? reported = null;
        for (var info = first; ; info = await server.InfoAsync("default", token))
        {
            // The offsets of another master say nothing about the keys that this one has received.
            if (info.Text("role") != "master" || info.Text("run_id") != first.Text("run_id"))
                throw failed("it has restarted, or is no longer a master");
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

            if (connected.IsExpired || !await caughtUp.TryPauseAsync(token))
                throw failed($"after {Amounts.Time(caughtUp.Elapsed)}, {progress}");
        }
    }

    private async Task OnDiskAsync(CancellationToken token)
    {
        var info = await server.InfoAsync("persistence", token);
        if (info.Number("aof_enabled") == 1)
        {
            await Task.Delay(s_everySecond, time, token);
            info = await UntilZeroAsync("aof_pending_bio_fsync", token);
            if (info.Text("aof_last_write_status") != "ok")
                throw failed("aof_last_write_status is err");
            return;
        }

        var replies = await server.SendAsync([RespCommand.Create("CONFIG", "GET", "save")], token);
        // If the ACL forbids the command, persistence is assumed.
        if (!replies[0].IsError && replies[0].Items.Count == 2 && replies[0].Items[1].Text.Length == 0)
            return;
        await SaveAsync(token);
    }

    /// <summary>Waits for a snapshot that started after the last copy.</summary>
    private async Task SaveAsync(CancellationToken token)
    {
        var wait = new Wait($"an earlier snapshot of {server.Name} to end", s_transferTimeout, s_poll, time);
        while (true)
        {
            var reply = (await server.SendAsync([RespCommand.Create("BGSAVE")], token))[0];
            if (!reply.IsError)
                break;
            var isEarlierSaveRunning = reply.Text.Contains("in progress", StringComparison.OrdinalIgnoreCase)
                || (await server.InfoAsync("persistence", token)).Number("rdb_bgsave_in_progress") == 1;
            if (!isEarlierSaveRunning || !await wait.TryPauseAsync(token))
                throw failed(reply.Text);
        }

        var info = await UntilZeroAsync("rdb_bgsave_in_progress", token);
        if (info.Text("rdb_last_bgsave_status") != "ok")
            throw failed("rdb_last_bgsave_status is err");
    }

    /// <returns>The first INFO persistence in which the field is 0.</returns>
    private async Task<InfoText> UntilZeroAsync(string field, CancellationToken token)
    {
        var wait = new Wait($"the disk of {server.Name}", s_transferTimeout, s_poll, time);
        while (true)
        {
            var info = await server.InfoAsync("persistence", token);
            if (info.Number(field) == 0)
                return info;
            if (!await wait.TryPauseAsync(token))
                throw failed($"its disk is still busy after {Amounts.Time(s_transferTimeout)} ({field})");
        }
    }
}
