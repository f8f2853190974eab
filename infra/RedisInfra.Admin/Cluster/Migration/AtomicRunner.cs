using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Rebalancing;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>
/// Moves slots with atomic migrations, which the servers carry out themselves. A node takes part in one at a time, as
/// source or destination: a server then has one task, and its clients wait for one handover instead of several.
/// </summary>
internal sealed class AtomicRunner(MoveContext context, ObservedCluster observed, ClusterLoad load)
{
    private const int GentleParts = 8;
    private readonly ClusterMasters _masters = new(observed);

    /// <summary>Carries moves out in order, each as soon as both nodes are free.</summary>
    public Task RunAsync(ImmutableArray<SlotMove> moves, MigrationMethod method)
    {
        var dialect = SlotTaskDialect.Of(method);
        return SideBySide.RunAsync(moves, move => [move.From.Name, move.To.Name], int.MaxValue,
            move => MoveAsync(move, dialect), context.Stop);
    }

    private async Task MoveAsync(SlotMove move, SlotTaskDialect dialect)
    {
        var slots = new Queue<int>(move.Slots);
        var bytesPerKey = move.Keys > 0 ? (double)move.Bytes / move.Keys : 0;
        var window = new SlotWindow(move.From, _masters.Of(move.From).Self.Id, move.To, _masters.Of(move.To).Self.Id,
            [], bytesPerKey);
        var share = new LatencyShare();
        while (slots.Count > 0 && !context.IsStopping)
        {
            await context.PauseAsync();
            await context.Latency.CalmAsync(window, context.Stop);
            if (context.IsStopping)
                return;
            var start = context.Nodes.Time.GetTimestamp();
            var some = Take(slots, share.Value);
            await new AtomicTask(context, _masters, window with { Slots = [.. some] }, dialect).RunAsync();
            await context.Latency.YieldAsync(window, share, TimeSpan.Zero, context.Abort);
            if (context.Options.Gentle && slots.Count > 0)
                await context.DelayAsync(context.Nodes.Time.GetElapsedTime(start));
        }
    }

    /// <summary>
    /// Takes slots up to a limit of bytes: the source buffers clients' writes until the end, and cancelling a migration
    /// discards its work.
    /// </summary>
    private List<int> Take(Queue<int> slots, double share)
    {
        var room = (long)(context.Options.MaxTaskBytes * share) / (context.Options.Gentle ? GentleParts : 1);
        var taken = new List<int>();
        while (slots.TryPeek(out var next))
        {
            room -= load.Slots[next].Bytes;
            if (taken.Count > 0 && room < 0)
                break;
            taken.Add(slots.Dequeue());
        }
        return taken;
    }
}
