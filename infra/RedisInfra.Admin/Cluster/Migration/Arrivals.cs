using RedisInfra.Model.Cluster.Migration;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>
/// Tracks moved keys until the destination's replicas have them. A source deletes moved keys without waiting for those
/// replicas (hazard 19). So slots only move while the replicas keep up, and if the destination fails, the keys that
/// were in transit are counted.
/// </summary>
internal sealed class Arrivals(MoveContext context)
{
    private static readonly RespCommand s_replication = RespCommand.Create("INFO", "replication");
    private static readonly TimeSpan s_catchUpTimeout = TimeSpan.FromSeconds(10);
    private readonly Lock _lock = new();
    private readonly List<Arrival> _unconfirmed = [];

    /// <summary>The destinations whose replicas have kept up so far.</summary>
    private readonly HashSet<string> _caughtUp = [];

    /// <summary>A resumed window doesn't wait: its open slots hinder clients, and its keys have moved anyway.</summary>
    public Task ReadyAsync(ClusterMasters masters, SlotWindow window) =>
        window.IsResumed ? Task.CompletedTask : ReadyAsync(masters, window.To);

    /// <summary>Waits for the destination's replicas, unless they have confirmed an earlier window.</summary>
    public Task ReadyAsync(ClusterMasters masters, Member destination)
    {
        lock (_lock)
        {
            if (_caughtUp.Contains(destination.Name))
                return Task.CompletedTask;
        }
        return CatchUpAsync(masters, destination);
    }

    /// <summary>Records that keys are about to move.</summary>
    public Arrival Begin(ClusterMasters masters, SlotWindow window, long keys)
    {
        var arrival = new Arrival(masters.ViewOf(window.To), SlotSet.FromSlots(window.Slots), keys);
        lock (_lock)
            _unconfirmed.Add(arrival);
        return arrival;
    }

    /// <summary>Waits until the replicas have the keys that have moved.</summary>
    public async Task ConfirmAsync(ClusterMasters masters, Arrival arrival)
    {
        await CatchUpAsync(masters, arrival.To.Member);
        lock (_lock)
            _unconfirmed.Remove(arrival);
        context.Holds?.Confirm(arrival.To.Member, arrival.Slots);
    }

    /// <summary>Counts the keys that were on their way to masters that have failed. No slot may be moving.</summary>
    /// <returns>A finding for each destination whose slots have fewer keys than before.</returns>
    public async Task<IEnumerable<Diagnostic>> CheckAsync(ObservedCluster observed)
    {
        var lost = new List<Diagnostic>();
        var inDoubt = _unconfirmed.Where(arrival => arrival.IsInDoubt(observed));
        foreach (var arrivals in inDoubt.GroupBy(arrival => arrival.To.Member.Name))
        {
            var slots = arrivals.Aggregate(SlotSet.Empty, (union, arrival) => union.Union(arrival.Slots));
            List<RespCommand> counts = [.. slots.Select(SlotCommands.CountKeys)];
            var replies = await Task.WhenAll(observed.Live.Where(view => view.Self.IsMaster)
                .Select(view => context.ExecuteAsync(view.Member, counts)));
            var before = arrivals.Sum(arrival => arrival.Keys);
            var now = replies.Sum(reply => reply.Sum(count => count.Integer));
            var text = $"{arrivals.Key} failed while it received these slots. "
                + $"They had {Amounts.Count(before, "key")}, and have {Amounts.Count(now)} now.";
            context.Options.Report?.Invoke($"slots {slots}: {text}");
            if (now < before)
                lost.Add(ClusterErrors.KeysLostInMove.At($"slots {slots}", text));
        }
        _unconfirmed.Clear();
        _caughtUp.Clear();
        return lost;
    }

    private async Task CatchUpAsync(ClusterMasters masters, Member master)
    {
        var behind = masters.ReplicasOf(master).ToList();
        var wait = context.StartWait($"the replicas of {master.Name} to catch up", s_catchUpTimeout);
        var offset = behind.Count == 0 ? 0 : (await ReadReplicationAsync(master)).Number("master_repl_offset");
        while (behind.Count > 0)
        {
            var answers = await Task.WhenAll(behind.Select(ReadReplicationAsync));
            if (answers.Any(info => info.Text("role") == "master"))
                throw new MoveTroubleException($"a replica has taken over from {master.Name}");
            behind = [.. behind.Where((_, i) =>
                answers[i].Text("master_link_status") != "up" || answers[i].Number("slave_repl_offset") < offset)];
            if (behind.Count == 0)
                break;
            context.Stop.ThrowIfCancellationRequested();
            context.Tally.WaitReason = $"{behind[0].Name} doesn't keep up with its master {master.Name}";
            if (!await wait.TryPauseAsync(context.Abort))
                throw new MoveTroubleException(context.Tally.WaitReason);
        }
        lock (_lock)
            _caughtUp.Add(master.Name);
    }

    private async Task<InfoText> ReadReplicationAsync(Member member) =>
        InfoText.Parse((await context.ExecuteAsync(member, [s_replication]))[0].Text);
}
