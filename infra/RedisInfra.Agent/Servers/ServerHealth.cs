using RedisInfra.Agent.Cluster.Planning;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Pods.Planning;
using RedisInfra.Agent.Security.Planning;
using RedisInfra.Contract.Memory;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent.Servers;

/// <summary>Answers <see cref="AgentCall.CheckHealth"/> for a Redis server or a Sentinel.</summary>
internal sealed class ServerHealth(ServerFiles files, LocalServer server)
{
    /// <summary>Each refused partial sync becomes a full sync. Unlike sync_full, this doesn't count backups.</summary>
    private const string FullSyncs = "sync_partial_err";

    /// <summary>Redis 7.0 doesn't have this counter.</summary>
    private const string BufferDisconnections = "client_output_buffer_limit_disconnections";

    private const string ClientEvictions = "evicted_clients";

    private static readonly TimeSpan s_sampleInterval = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Redis checks whether it may write when it queues a command. This write has no key, so it needs no slot, and it
    /// would fail if it were ever executed.
    /// </summary>
    private static readonly RespCommand[] s_discardedWrite =
    [
        RespCommand.Create("MULTI"), RespCommand.Create("FUNCTION", "LOAD", "no library"),
        RespCommand.Create("DISCARD"),
    ];

    private readonly Pod _pod = files.Pod;
    private readonly VolumeMeter _volume = new(files.Pod, [files.Pod.PathOf(PodLayout.DataFolder)]);
    private RecentCount _fullSyncs = new(HealthReport.SyncWindow);
    private RecentCount _bufferDisconnections = new(HealthReport.SyncWindow);
    private RecentCount _clientEvictions = new(HealthReport.SyncWindow);
    private long? _sampledAt;

    /// <summary>Whether the supervisor's next INFO should be passed to <see cref="AddSample"/>.</summary>
    public bool IsSampleDue => _sampledAt is null || _pod.Time.GetElapsedTime(_sampledAt.Value) >= s_sampleInterval;

    private bool WritesFiles => files.Kind switch
    {
        ServerKind.Sentinel or ServerKind.TestPod => false,
        ServerKind.Cluster => true,
        _ => files.DeclaredValue("appendonly", "no") == "yes" || files.DeclaredValue("save", "") != "",
    };

    /// <param name="info">An answer to INFO with the section stats.</param>
    public void AddSample(InfoText info)
    {
        var now = _pod.Time.GetUtcNow();
        _fullSyncs = _fullSyncs.Add(info.Number(FullSyncs), now);
        _bufferDisconnections = _bufferDisconnections.Add(info.Number(BufferDisconnections), now);
        _clientEvictions = _clientEvictions.Add(info.Number(ClientEvictions), now);
        _sampledAt = _pod.Time.GetTimestamp();
    }

    public async Task<HealthReport> CheckAsync()
    {
        using var deadline = new CancellationTokenSource(Supervisor.HealthTimeout, _pod.Time);
        var measuring = WritesFiles ? _volume.ReportAsync() : Task.FromResult(new HealthReport());
        var report = await ProbeAsync(ReadAsync(deadline.Token), deadline.Token);
        var volume = await measuring;

        var info = InfoText.Parse(report.Info);
        var now = _pod.Time.GetUtcNow();
        return report with
        {
            HasLostFiles = volume is { Disk: not null } && HasLostFiles(info),
            LostWrites = _pod.Events.LostWrites,
            LoweredLimit = FindLoweredLimit(),
            PingSeconds = files.Access.PingSeconds,
            Disk = volume.Disk,
            DiskError = volume.DiskError,
            RecentFullSyncs = _fullSyncs.Count(info.Number(FullSyncs), now),
            RecentBufferDisconnections = _bufferDisconnections.Count(info.Number(BufferDisconnections), now),
            RecentClientEvictions = _clientEvictions.Count(info.Number(ClientEvictions), now),
        };
    }

    private LoweredLimit? FindLoweredLimit()
    {
        if (files is not { Memory: { } declared, State.Process: { } process })
            return null;
        var actual = _pod.Processes.MeasureMemory(process.Id, declared.Limit)?.Limit ?? declared.Limit;
        return declared.IsLoweredTo(actual) ? new(declared.Limit, actual) : null;
    }

    /// <summary>Whether files that the server has written were deleted. It keeps running without noticing.</summary>
    private bool HasLostFiles(InfoText info)
    {
        if (info.Number("aof_enabled") == 1)
        {
            var isRewriting = info.Number("aof_rewrite_in_progress") + info.Number("aof_rewrite_scheduled") > 0;
            return !isRewriting && !info.IsLoading && !files.Data.List().HasAof;
        }

        var hasSaved = info.Number("rdb_saves") > 0 && info.Number("rdb_bgsave_in_progress") == 0;
        return hasSaved && files.DeclaredValue("save", "") != "" && !files.Data.List().HasSnapshot;
    }

    /// <summary>Reads over the agent's own connection, which also works when the server refuses new clients.</summary>
    private async Task<HealthReport> ReadAsync(CancellationToken cancellationToken)
    {
        // Only the wait is cancelled. Cancelling the commands would close the connection that the supervisor uses.
        var replies = await Requests.TryAsync<RespValue[]>(async () =>
            await server.SendManyAsync([RespCommand.Create("INFO"), AclLog.Command]).WaitAsync(cancellationToken));
        if (replies is not [{ IsError: false } info, var log])
            return new();

        var sinceChange = _pod.Time.GetUtcNow() - files.State.UsersChangedAt;
        return new()
        {
            Info = files.Kind == ServerKind.Sentinel ? "" : info.Text,
            DeniedCommands = log.IsError ? null : AclLog.FindDenied(log, sinceChange),
            ValidPasswords = files.Configure(files.State).CountValidPasswords(),
        };
    }

    /// <summary>Uses the server as a new client would, and adds the errors to what is being read meanwhile.</summary>
    private async Task<HealthReport> ProbeAsync(Task<HealthReport> reading, CancellationToken cancellationToken)
    {
        try
        {
            await using var client = await server.ConnectAsNewClientAsync(cancellationToken);
            var pong = (await client.ExecuteManyAsync([RespCommand.Create("PING")], cancellationToken))[0];
            var report = await reading;

            // With MISCONF, a server refuses PING but serves reads. That it loads is in its INFO.
            if (pong is { IsError: true, ErrorCode: not ("MISCONF" or "LOADING") })
                return report with { ClientError = pong.Text };
            if (report.Info == "" && cancellationToken.IsCancellationRequested)
                return report with { ClientError = HealthReport.NoAnswer };
            var info = InfoText.Parse(report.Info);
            if (info.Text("role") == "slave" && files.Kind == ServerKind.Server)
                return report with { WriteError = $"it was made a replica of {info.Text("master_host")}" };
            if (info.Text("role") != "master")
                return report;
            return report with { WriteError = await ProbeWriteAsync(client, cancellationToken) };
        }
        catch (Exception exception) when (Supervisor.IsExpected(exception) || exception is OperationCanceledException)
        {
            var report = await reading;
            return report with { ClientError = ClientErrorOf(exception) };
        }
    }

    /// <returns>The error with which the master refuses writes; null if it doesn't.</returns>
    private async Task<string?> ProbeWriteAsync(IRedisConnection client, CancellationToken cancellationToken)
    {
        try
        {
            var queued = (await client.ExecuteManyAsync(s_discardedWrite, cancellationToken))[1];
            var isNoServingMaster = queued.ErrorCode is "LOADING" or "READONLY" or "MASTERDOWN" or "CLUSTERDOWN";
            if (!queued.IsError || isNoServingMaster)
                return null;
            if (files.Kind != ServerKind.Cluster)
                return queued.Text;

            var nodes = await client.ExecuteAsync(RespCommand.Create("CLUSTER", "NODES"), cancellationToken);
            return NodeTable.Parse(nodes.Text).Self is { HasSlots: false } ? null : queued.Text;
        }
        catch (OperationCanceledException)
        {
            return HealthReport.NoAnswerToWrite;
        }
    }

    private static string? ClientErrorOf(Exception exception) => exception switch
    {
        RedisErrorException refusal => refusal.Error,
        RedisConnectionException failure when LocalServer.IsClosed(failure) => null,
        RedisConnectionException { ServerError: { } error } => error,
        OperationCanceledException => HealthReport.NoAnswer,
        _ => exception.Message,
    };
}
