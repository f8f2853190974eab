using System.Collections.Concurrent;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>
/// Guards the last step of atomic migrations, in which the source pauses writes until the destination owns the slots.
/// If that pause runs out, the source accepts writes again, and a destination that was only hanging takes the slots
/// without those writes (hazard 20). So sources get a long pause, and are asked afterwards whether they have given the
/// migration up.
/// </summary>
internal sealed class WritePauseGuard(MoveContext context)
{
    /// <summary>The pause that <see cref="SlotTaskDialect.LongPause"/> gives.</summary>
    private static readonly TimeSpan s_longPause = TimeSpan.FromMinutes(1);

    private readonly ConcurrentDictionary<Member, TimeSpan> _pauses = [];
    private readonly ConcurrentQueue<Handoff> _started = [];

    public async Task LengthenPauseAsync(Member source, SlotTaskDialect dialect)
    {
        var (name, wanted) = dialect.LongPause;
        var reply = (await context.SendAsync(source, [RespCommand.Create("CONFIG", "GET", name)]))[0];
        var setting = reply.Items is [_, var value] ? value.Integer : 0;
        var isRefused = reply.IsError;
        if (reply.Items.Count == 2 && setting < wanted)
        {
            isRefused = !await context.Settings.TryChangeAsync(source, dialect, name, $"{setting}", $"{wanted}");
            setting = isRefused ? setting : wanted;
        }
        _pauses[source] = s_longPause * Math.Min(setting, wanted) / wanted;
        if (isRefused)
        {
            context.Options.Report?.Invoke(
                $"{source.Name} keeps its {name}, so a destination that hangs can lose writes");
        }
    }

    /// <summary>Records a migration that a server has accepted.</summary>
    /// <param name="requestedAt">A timestamp from before the migration was requested.</param>
    public Handoff Started(SlotWindow window, SlotTaskDialect dialect, string id, long requestedAt)
    {
        var handoff = new Handoff(window, dialect, id, requestedAt);
        _started.Enqueue(handoff);
        return handoff;
    }

    /// <summary>
    /// Records that the destination owns the slots. A migration that may have outlasted the write pause is checked at
    /// its source now, before the source forgets the migration.
    /// </summary>
    public async Task FinishedAsync(Handoff handoff)
    {
        RecordTaken(handoff);
        if (handoff.IsInTime)
            return;
        var reply = (await context.SendAsync(handoff.Window.From, [handoff.Dialect.List]))[0];
        handoff.IsInTime = handoff.AttemptsIn(reply).Any(task => task.IsDone);
    }

    /// <summary>Records which destinations have their slots, also while other members are unreachable.</summary>
    public void Observe(ObservedCluster observed)
    {
        foreach (var handoff in _started.Where(handoff => HasMoved(handoff.Window, observed)))
            RecordTaken(handoff);
    }

    /// <summary>
    /// Finds the migrations whose destination has the slots although their source has given them up, or may have.
    /// </summary>
    public async Task<IEnumerable<Diagnostic>> CheckAsync(ObservedCluster observed)
    {
        var moved = _started.Where(handoff => HasMoved(handoff.Window, observed));
        var lossesBySource = await Task.WhenAll(moved.GroupBy(handoff => handoff.Window.From).Select(FindLossesAsync));
        _started.Clear();
        return lossesBySource.SelectMany(losses => losses);

        async Task<IEnumerable<Diagnostic>> FindLossesAsync(IGrouping<Member, Handoff> handoffs)
        {
            var source = handoffs.Key;
            var list = RespValue.Create([]);
            if (observed.ViewOf(source) is not null)
                list = (await context.ExecuteAsync(source, [handoffs.First().Dialect.List]))[0];
            return handoffs.Select(handoff => FindLoss(handoff, list)).OfType<Diagnostic>();
        }
    }

    /// <summary>
    /// Findings for the migrations that may have outlasted the write pause, and that a stopping run can't check any
    /// more.
    /// </summary>
    public IEnumerable<Diagnostic> Unchecked() =>
        _started.Where(handoff => handoff.IsTaken && !handoff.IsInTime).Select(handoff => Unconfirmed(handoff.Window));

    private static bool HasMoved(SlotWindow window, ObservedCluster observed) =>
        observed.Live.Any(view => view.Member.Shard == window.To.Shard && window.Slots.Any(view.Self.Slots.Contains));

    private void RecordTaken(Handoff handoff)
    {
        handoff.IsTaken = true;
        // The pause can't have run out if the whole migration was shorter.
        var pause = _pauses.GetValueOrDefault(handoff.Window.From, s_longPause);
        handoff.IsInTime |= context.Nodes.Time.GetElapsedTime(handoff.RequestedAt) < pause;
    }

    /// <param name="handoff">A migration whose destination has the slots.</param>
    /// <param name="list">The migrations that its source remembers; none if it is unreachable or has restarted.</param>
    private static Diagnostic? FindLoss(Handoff handoff, RespValue list)
    {
        var attempts = handoff.AttemptsIn(list);
        if (attempts.Count == 0)
            return handoff.IsInTime ? null : Unconfirmed(handoff.Window);
        var hasGivenUp = attempts.All(task => task is { HasEnded: true, IsDone: false });
        return hasGivenUp ? Late(handoff.Window, attempts[0].Error.Trim().TrimEnd('.')) : null;
    }

    private static Diagnostic Unconfirmed(SlotWindow window) => ClusterErrors.WritesLostInMove.At(
        $"slots {SlotSet.FromSlots(window.Slots)}",
        $"{window.To.Name} has taken these slots, perhaps after the write pause of {window.From.Name} had run out.",
        cause: $"{window.From.Name} is unreachable or has forgotten the migration, so it isn't known whether writes "
            + "are lost.");

    private static Diagnostic Late(SlotWindow window, string error) => ClusterErrors.WritesLostInMove.At(
        $"slots {SlotSet.FromSlots(window.Slots)}",
        $"{window.To.Name} has taken these slots after {window.From.Name} had given up waiting for that ({error}).",
        cause: $"Writes that {window.From.Name} has accepted in between are lost.",
        remedy: "Find that time in the logs of both members, and repeat the writes of your applications.");

    /// <summary>One migration that was started.</summary>
    internal sealed record Handoff(SlotWindow Window, SlotTaskDialect Dialect, string Id, long RequestedAt)
    {
        /// <summary>Whether the destination was seen to have the slots.</summary>
        public bool IsTaken { get; set; }

        /// <summary>Whether the destination is known to have taken the slots during the source's pause.</summary>
        public bool IsInTime { get; set; }

        /// <summary>The entries of this migration in a server's list of migrations.</summary>
        public List<SlotTaskState> AttemptsIn(RespValue list) => [.. Dialect.Read(list).Where(task => task.Id == Id)];
    }
}
