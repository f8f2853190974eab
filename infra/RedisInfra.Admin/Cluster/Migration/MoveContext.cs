using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>The common state of a running move.</summary>
internal sealed class MoveContext(
    INodes nodes, MoveOptions options, MoveTally tally, CancellationToken stop, CancellationToken abort)
{
    private Arrivals? _arrivals;
    private WritePauseGuard? _handoffs;
    private ImportGuard? _imports;
    private MoveHolds? _holds;
    private TemporarySettings? _settings;
    private TimedOutKeys? _timedOut;

    public INodes Nodes { get; } = nodes;

    public MoveOptions Options { get; } = options;

    public MoveTally Tally { get; } = tally;

    /// <summary>Failures of atomic migrations.</summary>
    public AtomicFailures Failures { get; } = new();

    /// <summary>Moved keys that replicas may not have yet.</summary>
    public Arrivals Arrivals => LazyInitializer.EnsureInitialized(ref _arrivals, () => new Arrivals(this));

    /// <summary>Guards the write pause at the end of each atomic migration.</summary>
    public WritePauseGuard Handoffs =>
        LazyInitializer.EnsureInitialized(ref _handoffs, () => new WritePauseGuard(this));

    /// <summary>Guards atomic imports against destinations that reject keys.</summary>
    public ImportGuard Imports => LazyInitializer.EnsureInitialized(ref _imports, () => new ImportGuard(this));

    /// <summary>What the agents were told about the move; null without agents.</summary>
    public MoveHolds? Holds => Options.CallAgent is { } callAgent
        ? LazyInitializer.EnsureInitialized(ref _holds, () => new MoveHolds(this, callAgent))
        : null;

    /// <summary>The settings that this run has changed at servers.</summary>
    public TemporarySettings Settings =>
        LazyInitializer.EnsureInitialized(ref _settings, () => new TemporarySettings(this));

    /// <summary>Keys of which a destination may have an outdated copy.</summary>
    public TimedOutKeys TimedOut => LazyInitializer.EnsureInitialized(ref _timedOut, () => new TimedOutKeys(this));

    /// <summary>Allows one commit at a time.</summary>
    public CommitGate Commits { get; } = new();

    /// <summary>Whether the move should stop: open slots may be finished, but nothing new starts.</summary>
    public bool IsStopping => stop.IsCancellationRequested;

    /// <summary>Cancels the waits that don't have to finish when the move stops.</summary>
    public CancellationToken Stop => stop;

    /// <summary>Cancels commands: some seconds after <see cref="Stop"/>, or at once if there is no progress.</summary>
    public CancellationToken Abort => abort;

    /// <summary>Sends commands that change nothing, or whose errors the caller handles.</summary>
    public Task<RespValue[]> SendAsync(Member member, IReadOnlyList<RespCommand> commands, TimeSpan? timeout = null) =>
        Nodes.SendAsync(member, commands, new SendOptions(timeout), abort);

    /// <summary>Sends commands that must all succeed.</summary>
    public Task<RespValue[]> ExecuteAsync(Member member, IReadOnlyList<RespCommand> commands) =>
        Nodes.ExecuteAsync(member, commands, abort);

    /// <summary>Measures a command that does nothing.</summary>
    public async Task<TimeSpan> PingAsync(Member member)
    {
        var start = Nodes.Time.GetTimestamp();
        await ExecuteAsync(member, [SlotCommands.Ping]);
        return Nodes.Time.GetElapsedTime(start);
    }

    /// <summary>Pauses before a retry, or between two checks of work that the stall guard limits.</summary>
    public Task DelayAsync(TimeSpan time) => Task.Delay(time, Nodes.Time, abort);

    public Wait StartWait(string description, TimeSpan timeout) =>
        new(description, timeout, Options.SettlePoll, Nodes.Time);

    /// <summary>
    /// Starts a wait that <see cref="StallGuard"/> ends if the whole move stalls. The wait's own deadline is
    /// later, and only matters while other slots keep moving.
    /// </summary>
    public Wait StartWait(string description) => StartWait(description, Options.StallTimeout * 2);
}
