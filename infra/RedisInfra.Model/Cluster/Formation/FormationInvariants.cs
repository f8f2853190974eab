using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Formation;

/// <summary>
/// Checks the invariants before and after planning. A violation is a bug in RedisInfra, never a user's mistake.
/// </summary>
internal static class FormationInvariants
{
    public static void CheckEntry(ObservedCluster observed, DesiredCluster desired)
    {
        var expected = desired.Members.Select(member => member.Name);
        if (!observed.Views.Select(view => view.Member.Name).SequenceEqual(expected, StringComparer.Ordinal))
            throw Bug("the views don't match the declared members, in order");
    }

    /// <summary>
    /// Checks the plan's predicted result: each of the 16384 slots has one owner, epochs differ, and replicas follow
    /// only owners of slots and masters of new shards.
    /// </summary>
    public static void CheckExit(FormationInput input, ImmutableArray<FormationStep> steps)
    {
        var owned = input.Owners.ToDictionary(view => view.Member.Name, view => view.Self.Slots);
        foreach (var step in steps.OfType<FormationStep.AddSlots>())
        {
            if (owned.Values.Any(slots => slots.Overlaps(step.Slots)))
                throw Bug($"{step.Slots} would get a second owner");
            owned[step.Member.Name] = owned.GetValueOrDefault(step.Member.Name, SlotSet.Empty).Union(step.Slots);
        }
        var covered = owned.Values.Aggregate(SlotSet.Empty, (sum, slots) => sum.Union(slots));
        if (!covered.Equals(SlotSet.All))
            throw Bug($"slots {SlotSet.All.Except(covered)} would have no owner");
        if (owned.Values.Sum(slots => slots.Count) != SlotRange.SlotCount)
            throw Bug("slots would have two owners");

        var epochs = steps.OfType<FormationStep.SetConfigEpoch>().Select(step => step.Epoch).ToList();
        if (epochs.Distinct().Count() != epochs.Count)
            throw Bug("two members would get the same epoch");

        foreach (var step in steps.OfType<FormationStep.Replicate>())
        {
            if (owned.ContainsKey(step.Member.Name))
                throw Bug($"{step.Member.Name} owns slots and would become a replica");
            if (!owned.ContainsKey(step.Master.Name) && !input.IsNewMaster(input.View(step.Master)))
                throw Bug($"{step.Master.Name} owns no slots and would get a replica");
            if (input.View(step.Member).KeyCount > 0)
                throw Bug($"{step.Member.Name} holds keys and would become a replica");
        }
        var phases = steps.Select(step => step.Phase).ToList();
        if (!phases.SequenceEqual(phases.Order()))
            throw Bug("steps aren't in the order of their phases");
    }

    private static InvalidOperationException Bug(string what) => new($"bug in RedisInfra: {what}");
}
