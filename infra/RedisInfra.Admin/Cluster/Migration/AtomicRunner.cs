using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Rebalancing;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>
/// Moves slots with atomic migrations, which the servers carry out themselves. A source takes part in only one
/// migration at a time: it can have only one child process, and its config epoch must not change during a migration
/// (hazard 8).
/// </summary>
internal sealed class AtomicRunner(MoveContext context, ObservedCluster observed, ClusterLoad load)
{
    /// <summary>Each source forks, and more sources on one host would take its CPUs away from clients.</summary>
    private const int MaxSourcesPerHost = 4;
    private readonly ClusterMasters _masters = new(context, observed);

    /// <summary>Carries moves out in order, each as soon as its source and its destination are free.</summary>
    public async Task RunAsync(ImmutableArray<SlotMove> moves, MigrationMethod method)
    {
        var dialect = SlotTaskDialect.For(method);
        await Task.WhenAll(moves.Select(move => move.From).Distinct()
            .Select(from => context.Handoffs.LengthenPauseAsync(from, dialect)));
        await SideBySide.RunAsync(moves, MayStart, move => MoveAsync(move, dialect), context.Stop);

        bool MayStart(SlotMove move, IReadOnlyCollection<SlotMove> running)
        {
            if (running.Count(other => other.To == move.To) >= dialect.MaxImports)
                return false;
            if (running.Count(other => other.From.Host == move.From.Host) >= MaxSourcesPerHost)
                return false;

            var isSourceBusy = running.Any(other => other.From == move.From || other.To == move.From);
            var isDestinationSending = running.Any(other => other.From == move.To);
            return !isSourceBusy && !isDestinationSending;
        }
    }

    private async Task MoveAsync(SlotMove move, SlotTaskDialect dialect)
    {
        var slots = new Queue<int>(move.Slots);
        var bytesPerKey = move.Keys > 0 ? (double)move.Bytes / move.Keys : 0;
        var window = _masters.CreateWindow(move.From, move.To, [], bytesPerKey);
        while (slots.Count > 0 && !context.IsStopping)
        {
            var taskSlots = Take(slots, dialect);
            await new AtomicTask(context, _masters, window with { Slots = [.. taskSlots] }, dialect).RunAsync();
        }
    }

    /// <summary>
    /// Takes slots up to a limit of bytes: the source buffers clients' writes until the end, and cancelling a migration
    /// discards its work.
    /// </summary>
    private List<int> Take(Queue<int> slots, SlotTaskDialect dialect)
    {
        var bytesLeft = context.Options.MaxTaskBytes;
        var keysLeft = dialect.MaxKeys;
        var taken = new List<int>();
        while (slots.TryPeek(out var next))
        {
            bytesLeft -= load.Slots[next].Bytes;
            keysLeft -= load.Slots[next].Keys;
            if (taken.Count > 0 && (bytesLeft < 0 || keysLeft < 0))
                break;
            taken.Add(slots.Dequeue());
        }
        return taken;
    }
}
