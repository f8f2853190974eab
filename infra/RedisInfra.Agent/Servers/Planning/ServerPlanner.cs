using RedisInfra.Contract.Servers;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Servers.Planning;

/// <summary>
/// Decides when a Redis server starts, serves and is killed. ServerSimulationTests runs this planner with servers and
/// agents that end at any moment.
/// </summary>
/// <param name="HangTimeout">The declared time after which a server that hangs is killed; null without one.</param>
public sealed record ServerPlanner(TimeSpan? HangTimeout = null)
{
    /// <summary>The time after which a server that hangs is killed, if that loses nothing.</summary>
    public static readonly TimeSpan DefaultHangTimeout = TimeSpan.FromSeconds(60);

    /// <summary>The error of a server that has as many clients as maxclients allows.</summary>
    public const string TooManyClients = "ERR max number of clients reached";

    /// <summary>Whether an error means <see cref="TooManyClients"/>. Members of a cluster use other words.</summary>
    public static bool IsTooManyClients(string error) =>
        error.StartsWith("ERR max number of clients", StringComparison.Ordinal);

    /// <summary>The next step.</summary>
    /// <param name="server">What the agent sees.</param>
    /// <param name="state">What the agent remembers.</param>
    /// <param name="check">The result of <see cref="ServerStep.CheckFiles"/>; null unless it is up to date.</param>
    /// <param name="files">Lists the files. It isn't called while the server serves, because a disk may hang.</param>
    /// <param name="copy">
    /// The host of another server that is the master and has the data; null if no such server is known.
    /// </param>
    public ServerDecision Next(
        ServerObservation server, ServerState state, FileIntegrity? check, Func<DataFiles> files,
        string? copy = null) =>
        server switch
        {
            ServerObservation.Waiting waiting when waiting.Process == state.Process =>
                new(ServerStep.Start, "the server's configuration is written"),
            ServerObservation.Waiting or ServerObservation.Absent => PlanStart(server, state, check, files(), copy),
            ServerObservation.Unreachable unreachable => PlanUnreachable(unreachable, state, copy),
            ServerObservation.Refusing refusing => PlanRefusing(refusing.Error, state),
            ServerObservation.Answering answering => PlanAnswering(answering.Info, state, files),
            _ => Wait("the server starts or stops"),
        };

    /// <summary>What is remembered of a server that gets <see cref="ServerStep.Prepare"/>.</summary>
    public static ServerState Prepared(ServerState state, ServerProcess process, DataFiles files, bool isAofDeclared) =>
        state.ForNextProcess() with
        {
            Process = process,
            FailedToLoad = HasEndedWhileLoading(state) && (files.HasAof || files.HasSnapshot),
            IsFromAof = files.HasAof,
            Conversion = files.ConversionTo(isAofDeclared),
        };

    /// <summary>What is remembered of a server that has answered.</summary>
    public static ServerState Seen(ServerState state, InfoText info)
    {
        if (info.IsLoading)
            return state;
        var isWritingAof = info.Number("aof_enabled") == 1 && info.Text("aof_last_write_status") == "ok";

        // The first AOF is only complete when its rewrite has succeeded.
        var isAofComplete = state.WritesAof || (!IsSaving(info) && info.Text("aof_last_bgrewrite_status") == "ok");
        return state with { HasLoaded = true, FailedToLoad = false, WritesAof = isWritingAof && isAofComplete };
    }

    /// <summary>Whether somebody has switched the AOF off since the server last answered.</summary>
    public static bool HasDisabledAof(ServerState state, InfoText info) =>
        state is { WritesAof: true, Conversion: Conversion.None } && info.Number("aof_enabled") == 0;

    /// <summary>Reading all files takes time, so it is only done if there is a reason to suspect damage.</summary>
    private static ServerDecision PlanStart(
        ServerObservation server, ServerState state, FileIntegrity? check, DataFiles files, string? copy)
    {
        if (files.IsAofOutdated)
            return new(ServerStep.SetAofAside, "the append-only file was switched off, and the snapshot is newer");
        if (files.HasLooseParts && check is null)
            return new(ServerStep.CheckFiles, "the append-only file has no manifest");
        if (HasEndedWhileLoading(state) && check is null)
            return new(ServerStep.CheckFiles, "the server ended before it had loaded its files");
        if (check?.Gap is { } gap && copy is null)
            return new(ServerStep.CloseGap, $"a full disk or a crash has left zeros in {gap.File}");
        if (check?.Damage is { } damage)
        {
            return copy is null
                ? Wait($"the server can't start: {damage}. Run: redisinfra repair data")
                : new(ServerStep.Discard, $"{damage}, but {copy} has the data");
        }

        return server is ServerObservation.Waiting
            ? new(ServerStep.Prepare, "a server waits for its configuration")
            : Wait("no server runs");
    }

    private static bool HasEndedWhileLoading(ServerState state) => state is { Process: not null, HasLoaded: false };

    /// <summary>One long command looks like a hang, so without the user's consent a kill must lose nothing.</summary>
    private ServerDecision PlanUnreachable(ServerObservation.Unreachable server, ServerState state, string? copy)
    {
        const string NoAnswer = "the server doesn't answer";
        var timeout = HangTimeout ?? DefaultHangTimeout;
        if (server.For < timeout)
            return Wait(NoAnswer);
        if (server.IsSaving || !state.HasLoaded)
            return Wait($"{NoAnswer}, but it isn't killed while it saves or loads its data");

        var isDataSafe = copy is not null || (state.WritesAof && server.HasAofOpen);
        if (HangTimeout is null && !isDataSafe)
            return Wait($"{NoAnswer}, but it isn't killed: without an append-only file, that would lose data");
        return new(ServerStep.Kill, $"the server hasn't answered for {timeout.TotalSeconds} s");
    }

    private static ServerDecision PlanRefusing(string error, ServerState state)
    {
        // A server with too many clients still serves the clients that it has.
        if (IsTooManyClients(error) && state is { HasLoaded: true, Conversion: Conversion.None })
            return new(ServerStep.Serve, "the server has as many clients as maxclients allows");
        if (error.StartsWith("WRONGPASS", StringComparison.Ordinal))
        {
            return Wait("somebody has changed both users of RedisInfra in the server. Only a restart brings them back, "
                + "and it loses what isn't saved");
        }

        return Wait($"the server answers {error}");
    }

    private static ServerDecision PlanAnswering(InfoText info, ServerState state, Func<DataFiles> files)
    {
        if (info.IsLoading)
            return Wait("the server loads its data");
        return state.Conversion switch
        {
            Conversion.ToAof => ConvertToAof(info, files()),
            Conversion.ToSnapshot => ConvertToSnapshot(info, files()),
            _ => new(ServerStep.Serve, "the server answers"),
        };
    }

    private static ServerDecision ConvertToAof(InfoText info, DataFiles files)
    {
        if (info.Number("aof_enabled") == 0)
            return new(ServerStep.EnableAof, "an append-only file is declared, but the data is in a snapshot");
        if (files.HasAof && !IsSaving(info))
            return new(ServerStep.Open, "the append-only file is complete");
        if (info.Text("aof_last_bgrewrite_status") == "ok")
            return Wait("the server writes its first append-only file");

        // Redis repeats a failed rewrite by itself.
        return Wait(
            "the server can't write its first append-only file. Make room on the volume, or roll back the change");
    }

    private static ServerDecision ConvertToSnapshot(InfoText info, DataFiles files)
    {
        const string Saved = "the snapshot has all data";
        if (!files.HasAof)
            return new(ServerStep.Open, Saved);
        if (IsSaving(info))
            return Wait("the server writes its files");
        if (info.Text("rdb_last_bgsave_status") != "ok")
        {
            return new(
                ServerStep.Snapshot,
                "the server can't write a snapshot. Make room on the volume, or roll back the change");
        }

        if (info.Number("rdb_saves") == 0)
            return new(ServerStep.Snapshot, "the data is in an AOF, but the declared persistence has no AOF");
        return new(info.Number("aof_enabled") == 1 ? ServerStep.DisableAof : ServerStep.DeleteAof, Saved);
    }

    private static bool IsSaving(InfoText info) => info.Number("rdb_bgsave_in_progress") > 0
        || info.Number("aof_rewrite_in_progress") > 0
        || info.Number("aof_rewrite_scheduled") > 0;

    private static ServerDecision Wait(string reason) => new(ServerStep.Wait, reason);
}
