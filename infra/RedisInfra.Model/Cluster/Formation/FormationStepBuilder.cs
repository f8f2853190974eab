using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Health;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Formation;

/// <summary>Builds the steps to the declared cluster; none if it exists.</summary>
internal static class FormationStepBuilder
{
    public static ImmutableArray<FormationStep> Build(FormationInput situation)
    {
        var slots = Slots(situation).ToList();
        var meets = Meets(situation).ToList();
        var replicas = Replicas(situation).ToList();
        var changes = slots.Count + meets.Count + replicas.Count > 0;
        var steps = ImmutableArray.CreateBuilder<FormationStep>();
        if (changes)
            steps.AddRange(FormationSettings.Lower(situation));
        if (changes)
        {
            steps.AddRange(Functions(situation));
            steps.AddRange(Epochs(situation));
        }
        steps.AddRange(slots);
        steps.AddRange(meets);
        if (meets.Count > 0)
            steps.Add(new FormationStep.AwaitMembership());
        steps.AddRange(replicas);
        steps.AddRange(replicas.Select(step => Announce(situation, step.Member)));
        var forgets = FormationPredecessors.Forgets(situation).ToList();
        steps.AddRange(forgets);
        var restores = FormationSettings.Restore(situation, changes).ToList();
        // The fast settings of an interrupted run stay in use until this run ends.
        if (changes || forgets.Count > 0 || (restores.Count > 0 && IsUnsettled(situation)))
            steps.Add(new FormationStep.AwaitAgreement());
        steps.AddRange(restores);
        return steps.ToImmutable();
    }

    private static bool IsUnsettled(FormationInput situation) =>
        ClusterHealth.Check(situation.Observed, allowsEmptyShards: true)
            .Any(finding => finding.Severity == Severity.Error);

    private static IEnumerable<FormationStep> Functions(FormationInput situation)
    {
        var source = situation.Observed.Live.FirstOrDefault(view => view.FunctionsDigest.Length > 0);
        if (source is null || situation.Exists)
            return [];
        return situation.Masters.OrderBy(pair => pair.Key).Select(pair => pair.Value)
            .Where(view => view.FunctionsDigest.Length == 0)
            .Select(view => new FormationStep.CopyFunctions(source.Member, view.Member));
    }

    /// <summary>
    /// Gives a distinct epoch to each node that may still get one: it knows no other node and has no epoch (cluster.c,
    /// SET-CONFIG-EPOCH).
    /// </summary>
    private static IEnumerable<FormationStep> Epochs(FormationInput situation)
    {
        var used = situation.Observed.Live.SelectMany(view => view.Records).Select(record => record.ConfigEpoch)
            .ToHashSet();
        var next = situation.Exists ? used.Max() + 1 : 1;
        var mastersFirst = situation.Observed.Live.OrderBy(view => situation.IsMaster(view) ? 0 : 1)
            .ThenBy(view => view.Member.Shard).ThenBy(view => view.Member.Index);
        foreach (var view in mastersFirst)
        {
            if (view.Records.Length > 1 || view.Self.ConfigEpoch != 0)
                continue;
            while (used.Contains(next))
                next++;
            yield return new FormationStep.SetConfigEpoch(view.Member, next++);
        }
    }

    /// <summary>Gives each slot without an owner to the master that has it in an even layout.</summary>
    private static IEnumerable<FormationStep> Slots(FormationInput situation)
    {
        var free = SlotSet.All.Except(situation.Observed.ClaimedSlots);
        if (free.IsEmpty)
            yield break;
        var layout = SlotLayout.Even(situation.Desired.Shards.Length);
        foreach (var shard in situation.Desired.Shards)
        {
            var mine = free.Intersect(SlotSet.FromRanges(layout[shard.Index]));
            if (!mine.IsEmpty)
                yield return new FormationStep.AddSlots(situation.Masters[shard.Index].Member, mine);
        }
    }

    private static IEnumerable<FormationStep> Meets(FormationInput situation)
    {
        foreach (var view in situation.Observed.Live)
        {
            ImmutableArray<Member> unknown =
            [
                .. situation.Observed.Live.Where(other => other != view && !view.Finds(other))
                    .Select(other => other.Member),
            ];
            if (unknown.Length > 0)
            {
                yield return new FormationStep.Meet(
                    view.Member, unknown, FormationPhase.Meet, "it doesn't know them, or not their addresses");
            }
        }
    }

    /// <summary>
    /// Makes replicas of masters that have no slots and won't get any later as masters of new shards. Existing replicas
    /// keep their masters.
    /// </summary>
    private static IEnumerable<FormationStep.Replicate> Replicas(FormationInput situation)
    {
        var following = situation.Observed.Live.Where(view => view.Self.Master is not null)
            .GroupBy(view => view.Self.Master!.Value).ToDictionary(group => group.Key, group => group.Count());
        var empty = situation.Observed.Live.Where(view => view.Self.IsMaster && view.Self.Slots.IsEmpty);
        foreach (var view in empty)
        {
            var leads = !situation.IsCovered || situation.IsNewMaster(view);
            if (leads && situation.IsMaster(view))
                continue;
            var master = situation.Masters.GetValueOrDefault(view.Member.Shard);
            var isLed = master is not null && master != view
                && (!situation.IsCovered || !master.Self.Slots.IsEmpty || situation.IsNewMaster(master));
            if (!isLed)
            {
                // Adopted with differently grouped shards: the master with the fewest replicas gets it.
                master = situation.Owners.OrderBy(owner => following.GetValueOrDefault(owner.Self.Id))
                    .ThenBy(owner => owner.Member.Name, StringComparer.Ordinal).First();
            }
            following[master!.Self.Id] = following.GetValueOrDefault(master.Self.Id) + 1;
            yield return new FormationStep.Replicate(view.Member, master.Member);
        }
    }

    private static FormationStep.Meet Announce(FormationInput situation, Member replica) =>
        new(replica, [.. situation.Observed.Live.Select(view => view.Member).Where(member => member != replica)],
            FormationPhase.Announce, "meeting again informs the others of its role at once");
}
