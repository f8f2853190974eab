using System.Collections.Concurrent;
using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Migration;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Model.Cluster.Topology;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>Moves slots in windows: several sources in parallel, but one window at a time for each source.</summary>
internal sealed class WindowRunner(MoveContext context, ObservedCluster observed, ClusterLoad load)
{
    private const int Pings = 3;
    private readonly ClusterMasters _masters = new(context, observed);
    private readonly ConcurrentDictionary<string, SourcePace> _paces = [];

    /// <summary>The destinations that have received a window in this run, and so own slots.</summary>
    private readonly ConcurrentDictionary<string, bool> _served = [];

    /// <summary>Carries moves out in order, each as soon as its source is free.</summary>
    public Task RunAsync(ImmutableArray<SlotMove> moves) => RunAsync(moves, move => move.From, MoveAsync);

    /// <summary>Finishes open slots in order, each pair of masters as soon as its source is free.</summary>
    public Task FinishAsync(IEnumerable<OpenSlotStep.Finish> steps) =>
        RunAsync(steps.GroupBy(step => (step.From, step.To)).ToList(), pair => pair.Key.From, async (pair, pace) =>
        {
            foreach (var slots in pair.Select(step => step.Slot).Order().Chunk(pace.Limits.Slots))
            {
                if (context.IsStopping)
                    return;
                var window = _masters.CreateWindow(pair.Key.From, pair.Key.To, [.. slots], BytesPerKey(slots));
                await new WindowMover(context, _masters).RunAsync(window with { IsResumed = true }, pace);
            }
        });

    private async Task RunAsync<T>(IReadOnlyList<T> items, Func<T, Member> sourceOf, Func<T, SourcePace, Task> run)
    {
        if (items.Count == 0)
            return;
        var pings = new List<TimeSpan>();
        while (pings.Count < Pings)
            pings.Add(await context.PingAsync(sourceOf(items[0])));
        var limits = new WindowLimits(
            context.Options, pings.Min(), TimeSpan.FromMilliseconds(observed.Live.Min(view => view.NodeTimeoutMs)));

        await SideBySide.RunAsync(
            items,
            (item, running) => running.Count < limits.Sources
                && running.All(other => sourceOf(other).Name != sourceOf(item).Name),
            item => run(item, _paces.GetOrAdd(sourceOf(item).Name, _ => new SourcePace(limits))), context.Stop);
    }

    private async Task MoveAsync(SlotMove move, SourcePace pace)
    {
        var destinationHasNoSlots = _masters.ViewOf(move.To).Self.Slots.IsEmpty && !_served.ContainsKey(move.To.Name);
        var slots = SlotWindows.Order(move.Slots, load, destinationHasNoSlots);
        var bytesPerKey = move.Keys > 0 ? (double)move.Bytes / move.Keys : 0;
        var window = _masters.CreateWindow(move.From, move.To, [], bytesPerKey);
        while (slots.Count > 0 && !context.IsStopping)
        {
            var windowSlots = SlotWindows.Take(
                slots, load, destinationHasNoSlots ? 1 : pace.Limits.Slots, pace.Pace.KeysPerSecond);
            await new WindowMover(context, _masters).RunAsync(window with { Slots = [.. windowSlots] }, pace);
            destinationHasNoSlots = false;
            _served[move.To.Name] = true;
        }
    }

    private double BytesPerKey(int[] slots)
    {
        var keys = slots.Sum(slot => load.Slots[slot].Keys);
        return keys == 0 ? 0 : (double)slots.Sum(slot => load.Slots[slot].Bytes) / keys;
    }
}
