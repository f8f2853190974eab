using RedisInfra.Model.Cluster.Health;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Repair;

/// <summary>
/// Reports problems that aren't repaired, because the nodes' state doesn't show which way keeps all keys.
/// </summary>
internal static class RepairLimits
{
    public static IEnumerable<Diagnostic> Find(string where, ObservedCluster observed) =>
        [.. Unreachable(where, observed), .. Uncovered(where, observed), .. ClaimedTwice(where, observed)];

    private static IEnumerable<Diagnostic> Unreachable(string where, ObservedCluster observed) =>
        observed.Unreachable.Select(view => ServerErrors.Unreachable.At(
            $"{where}, member {view.Member.Name}",
            $"This member {ClusterHealth.Describe(view.Reason)} ({view.Detail}).",
            cause: "Its slots and keys aren't known, so open slots and replicas aren't repaired.",
            remedy: "Start it, or give its new address with `redisinfra cluster repair --nodes` if it has moved. If it "
                + "is down for good and owns no slots, leave it out with `redisinfra cluster repair --without`."));

    private static IEnumerable<Diagnostic> Uncovered(string where, ObservedCluster observed)
    {
        var uncovered = SlotSet.All.Except(observed.ClaimedSlots);
        if (uncovered.IsEmpty)
            yield break;
        yield return ClusterErrors.SlotsWithoutOwner.At(
            where,
            $"Slots {uncovered} have no owner that answers{observed.Hearsay(uncovered)}.",
            remedy: "Bring back the member that had them, or fail over to its replica. "
                + $"{DestructiveAdvice.AbandonSlots()}.");
    }

    private static IEnumerable<Diagnostic> ClaimedTwice(string where, ObservedCluster observed)
    {
        var live = observed.Live.Where(view => !view.Self.Slots.IsEmpty).ToList();
        for (var i = 0; i < live.Count; i++)
        {
            for (var j = i + 1; j < live.Count; j++)
            {
                var contested = live[i].Self.Slots.Intersect(live[j].Self.Slots);
                // A move that is just being announced looks the same; open slots are decided elsewhere.
                contested = contested.Except(SlotSet.FromSlots(observed.Live.SelectMany(view => view.Self.OpenSlots)
                    .Select(open => open.Slot)));
                if (contested.IsEmpty)
                    continue;
                yield return ClusterErrors.SlotsClaimedTwice.At(
                    where,
                    $"{live[i].Member.Name} and {live[j].Member.Name} both claim slots {contested}.",
                    remedy: "Wait some seconds for them to agree. If they don't, one of them has to release the slots. "
                        + $"{DestructiveAdvice.DeleteKeysOfSlots("either member")}.");
            }
        }
    }
}
