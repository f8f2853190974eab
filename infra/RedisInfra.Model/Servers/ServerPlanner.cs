namespace RedisInfra.Model.Servers;

/// <summary>
/// Decides when a Redis server starts, serves and is killed. Pure: ServerSimulationTests runs it with
/// servers and agents that are killed at any moment.
/// </summary>
/// <param name="HangTimeout">The declared time after which a silent server is killed; null if none is declared.</param>
public sealed record ServerPlanner(TimeSpan? HangTimeout = null)
{
    /// <summary>The time after which a silent server is killed if that loses nothing.</summary>
    public static readonly TimeSpan DefaultHangTimeout = TimeSpan.FromSeconds(60);

    /// <summary>The error of a server that has as many clients as maxclients allows.</summary>
    public const string TooManyClients = "ERR max number of clients reached";

    /// <summary>The next step.</summary>
    /// <param name="server">What the agent sees.</param>
    /// <param name="state">What it remembers.</param>
    /// <param name="check">The result of <see cref="ServerStep.CheckFiles"/>; null unless it is up to date.</param>
    /// <param name="files">Lists the files. It isn't called while the server serves: a disk may hang.</param>
    /// <param name="copy">Another server that is the master and has the data; null if none is known.</param>
    public ServerDecision Next(
        ServerObservation server, ServerState state, FileCheck? check, Func<DataFiles> files, string? copy = null) =>
        server switch
        {
            ServerObservation.Waiting waiting when waiting.Process == state.Process =>
                new(ServerStep.Start, "the server's configuration is written"),
            ServerObservation.Waiting or ServerObservation.Absent => BeforeStart(server, state, check, files(), copy),
            ServerObservation.Silent silent => Silence(silent, state, copy),
            // The clients that it has are served.
            ServerObservation.Refusing { Error: TooManyClients }
                when state is { HasLoaded: true, Conversion: Conversion.None } =>
                new(ServerStep.Serve, "the server has as many clients as maxclients allows"),
            ServerObservation.Refusing { Error: var error } when error.StartsWith(
                "WRONGPASS", StringComparison.Ordinal) =>
                Wait("somebody has changed both users of RedisInfra in the server. Only a restart brings them back, "
                    + "and it loses what isn't saved"),
            ServerObservation.Refusing refusing => Wait($"the server answers {refusing.Error}"),
            ServerObservation.Answering { Persistence: var info } when info.IsLoading =>
                Wait("the server loads its data"),
            ServerObservation.Answering { Persistence: var info } => state.Conversion switch
            {
                Conversion.ToLog => ToLog(info, files()),
                Conversion.ToSnapshot => ToSnapshot(info, files()),
                _ => new(ServerStep.Serve, "the server answers"),
            },
            _ => Wait("the server starts or stops"),
        };

    /// <summary>What is remembered of a server that gets <see cref="ServerStep.Prepare"/>.</summary>
    public static ServerState Prepared(ServerState state, ServerProcess process, DataFiles files, bool isLogDeclared) =>
        new(state.Password)
        {
            Process = process,
            FailedToLoad = HasFailed(state) && (files.HasLog || files.HasSnapshot),
            IsFromLog = files.HasLog,
            Conversion = files.ConversionTo(isLogDeclared),
            Certificates = state.Certificates,
        };

    /// <summary>What is remembered of a server that has answered.</summary>
    public static ServerState Seen(ServerState state, InfoText info) => info.IsLoading ? state : state with
    {
        HasLoaded = true,
        FailedToLoad = false,
        IsLogged = info.Number("aof_enabled") == 1 && info.Text("aof_last_write_status") == "ok"
            // The first file is only complete when its rewrite has ended well.
            && (state.IsLogged || (!IsWriting(info) && info.Text("aof_last_bgrewrite_status") == "ok")),
    };

    /// <summary>Whether somebody has switched the append-only file off since the server last answered.</summary>
    public static bool HasEndedLog(ServerState state, InfoText info) =>
        state is { IsLogged: true, Conversion: Conversion.None } && info.Number("aof_enabled") == 0;

    /// <summary>Reading all files takes time, so it is only done after a server has failed to load them.</summary>
    private static ServerDecision BeforeStart(
        ServerObservation server, ServerState state, FileCheck? check, DataFiles files, string? copy)
    {
        if (files.IsLogOutdated)
            return new(ServerStep.SetLogAside, "the append-only file was switched off, and the snapshot is newer");
        if (files.HasLooseParts && check is null)
            return new(ServerStep.CheckFiles, "the append-only file has no manifest");
        if (HasFailed(state) && check is null)
            return new(ServerStep.CheckFiles, "the server ended before it had loaded its files");
        if (check?.Damage is { } damage)
        {
            return copy is null ? Wait($"the server can't start: {damage}. Run: redisinfra repair data")
                : new(ServerStep.Discard, $"{damage}, but {copy} has the data");
        }

        return server is ServerObservation.Waiting
            ? new(ServerStep.Prepare, "a server waits for its configuration") : Wait("no server runs");
    }

    private static bool HasFailed(ServerState state) => state is { Process: not null, HasLoaded: false };

    /// <summary>One long command looks like a hang, so without consent a kill must lose nothing.</summary>
    private ServerDecision Silence(ServerObservation.Silent silent, ServerState state, string? copy)
    {
        const string Silent = "the server doesn't answer";
        var limit = HangTimeout ?? DefaultHangTimeout;
        if (silent.For < limit)
            return Wait(Silent);
        if (silent.IsSaving || !state.HasLoaded)
            return Wait($"{Silent}, but it isn't killed while it saves or loads its data");
        return HangTimeout is null && copy is null && !(state.IsLogged && silent.HasLogOpen)
            ? Wait($"{Silent}, but it isn't killed: without an append-only file, that would lose data")
            : new(ServerStep.Kill, $"the server hasn't answered for {limit.TotalSeconds} s");
    }

    private static ServerDecision ToLog(InfoText info, DataFiles files)
    {
        if (info.Number("aof_enabled") == 0)
            return new(ServerStep.EnableLog, "an append-only file is declared, but the data is in a snapshot");
        if (files.HasLog && !IsWriting(info))
            return new(ServerStep.Open, "the append-only file is complete");
        // Redis tries again by itself.
        return Wait(info.Text("aof_last_bgrewrite_status") == "ok" ? "the server writes its first append-only file"
            : "the server can't write its first append-only file. Make room on the volume, or roll back the change");
    }

    private static ServerDecision ToSnapshot(InfoText info, DataFiles files)
    {
        const string Saved = "the snapshot has all data";
        if (!files.HasLog)
            return new(ServerStep.Open, Saved);
        if (IsWriting(info))
            return Wait("the server writes its files");
        if (info.Text("rdb_last_bgsave_status") != "ok")
        {
            return new(
                ServerStep.Snapshot,
                "the server can't write a snapshot. Make room on the volume, or roll back the change");
        }

        if (info.Number("rdb_saves") == 0)
            return new(ServerStep.Snapshot, "no append-only file is declared, but the data is in one");
        return new(info.Number("aof_enabled") == 1 ? ServerStep.DisableLog : ServerStep.DeleteLog, Saved);
    }

    private static bool IsWriting(InfoText info) => info.Number("rdb_bgsave_in_progress")
        + info.Number("aof_rewrite_in_progress") + info.Number("aof_rewrite_scheduled") > 0;

    private static ServerDecision Wait(string reason) => new(ServerStep.Wait, reason);
}
