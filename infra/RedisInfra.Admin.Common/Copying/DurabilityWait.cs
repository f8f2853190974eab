using RedisInfra.Admin.Resp;

namespace RedisInfra.Admin.Copying;

/// <summary>
/// Waits until a server has saved its new keys, if it uses persistence, and its replicas have them, too. Otherwise a
/// crash or a failover soon after a copy could lose them.
/// </summary>
/// <param name="server">The server.</param>
/// <param name="time">The clock.</param>
/// <param name="failed">Makes the exception for a reason why they aren't kept.</param>
internal sealed class DurabilityWait(KeyServer server, TimeProvider time, Func<string, Exception> failed)
{
    private static readonly TimeSpan s_poll = TimeSpan.FromMilliseconds(100);

    /// <summary>The time for appendfsync everysec: one second, and another one if the disk is busy (aof.c).</summary>
    private static readonly TimeSpan s_everySecond = TimeSpan.FromSeconds(2);

    /// <summary>
    /// The time for replicas. One that takes longer has lost its connection, or copies all data again.
    /// </summary>
    private static readonly TimeSpan s_replicas = TimeSpan.FromMinutes(2);

    public Task UntilAsync(CancellationToken token) => Task.WhenAll(OnDiskAsync(token), AtReplicasAsync(token));

    /// <summary>Waits until each replica has acknowledged the offset that the server had at the start.</summary>
    private async Task AtReplicasAsync(CancellationToken token)
    {
        var start = time.GetTimestamp();
        long? goal = null;
        while (true)
        {
            var info = await server.InfoAsync("replication", token);
            goal ??= info.Number("master_repl_offset");
            var behind = info.ReplicaOffsets.Count(offset => offset < goal);
            if (behind == 0)
                return;
            if (time.GetElapsedTime(start) > s_replicas)
                throw failed($"{behind} of its replicas don't receive them");
            await Task.Delay(s_poll, time, token);
        }
    }

    private async Task OnDiskAsync(CancellationToken token)
    {
        var info = await server.InfoAsync("persistence", token);
        if (info.Number("aof_enabled") == 1)
        {
            await Task.Delay(s_everySecond, time, token);
            while ((info = await server.InfoAsync("persistence", token)).Number("aof_pending_bio_fsync") > 0)
                await Task.Delay(s_poll, time, token);
            if (info.Text("aof_last_write_status") != "ok")
                throw failed("aof_last_write_status is err");
            return;
        }

        var replies = await server.SendAsync([RespCommand.Of("CONFIG", "GET", "save")], token);
        // If the ACL forbids the command, persistence is assumed.
        if (!replies[0].IsError && replies[0].Items.Count == 2 && replies[0].Items[1].Text.Length == 0)
            return;
        await SaveAsync(token);
    }

    /// <summary>Waits for a snapshot that started after the last copy.</summary>
    private async Task SaveAsync(CancellationToken token)
    {
        while (true)
        {
            var replies = await server.SendAsync([RespCommand.Of("BGSAVE")], token);
            if (!replies[0].IsError)
                break;
            // An earlier snapshot is still running.
            if ((await server.InfoAsync("persistence", token)).Number("rdb_bgsave_in_progress") == 0
                && !replies[0].Text.Contains("in progress", StringComparison.OrdinalIgnoreCase))
            {
                throw failed(replies[0].Text);
            }

            await Task.Delay(s_poll, time, token);
        }

        var info = await server.InfoAsync("persistence", token);
        while (info.Number("rdb_bgsave_in_progress") == 1)
        {
            await Task.Delay(s_poll, time, token);
            info = await server.InfoAsync("persistence", token);
        }

        if (info.Text("rdb_last_bgsave_status") != "ok")
            throw failed("rdb_last_bgsave_status is err");
    }
}
