using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Health;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Formation;

/// <summary>Builds the steps to the declared cluster; none if it exists.</summary>
internal static class FormationStepBuilder
{
    public static ImmutableArray<FormationStep> Build(FormationInput input)
    {
        var slots = Slots(input).ToList();
        var meets = Meets(input).ToList();
        var replicas = Replicas(input).ToList();
        var hasChanges = slots.Count + meets.Count + replicas.Count > 0;
        var steps = ImmutableArray.CreateBuilder<FormationStep>();
        if (hasChanges)
        {
            steps.AddRange(FormationSettings.Lower(input));
            steps.AddRange(Functions(input));
            steps.AddRange(Epochs(input));
        }
        steps.AddRange(slots);
        steps.AddRange(meets);
        if (meets.Count > 0)
            steps.Add(new FormationStep.AwaitMembership());
        steps.AddRange(replicas);
        steps.AddRange(replicas.Select(step => Announce(input, step.Member)));
        var forgets = FormationPredecessors.Forgets(input).ToList();
        steps.AddRange(forgets);
        var restores = FormationSettings.Restore(input, hasChanges).ToList();
        // The fast settings of an interrupted run stay in use until this run ends.
        var needsAgreement = hasChanges || forgets.Count > 0 || (restores.Count > 0 && IsUnsettled(input));
        if (needsAgreement)
            steps.Add(new FormationStep.AwaitAgreement());
        steps.AddRange(restores);
        return steps.ToImmutable();
    }

    private static bool IsUnsettled(FormationInput input) =>
        ClusterHealth.Check(input.Observed, allowsEmptyShards: true)
            .Any(finding => finding.Severity == Severity.Error);

    private static IEnumerable<FormationStep> Functions(FormationInput input)
    {
        var source = input.Observed.Live.FirstOrDefault(view => view.FunctionsDigest.Length > 0);
        if (source is null || input.Exists)
            return [];
        return input.Masters.OrderBy(pair => pair.Key).Select(pair => pair.Value)
            .Where(view => view.FunctionsDigest.Length == 0)
            .Select(view => new FormationStep.CopyFunctions(source.Member, view.Member));
    }

    /// <summary>
    /// Gives a distinct epoch to each node that may still get one: it knows no other node and has no epoch (cluster.c,
    /// SET-CONFIG-EPOCH).
    /// </summary>
    private static IEnumerable<FormationStep> Epochs(FormationInput input)
    {
        var used = input.Observed.Live.SelectMany(view => view.Records).Select(record => record.ConfigEpoch)
            .ToHashSet();
        var nextEpoch = input.Exists ? used.Max() + 1 : 1;
        var mastersFirst = input.Observed.Live.OrderBy(view => input.IsMaster(view) ? 0 : 1)
            .ThenBy(view => view.Member.Shard).ThenBy(view => view.Member.Index);
        foreach (var view in mastersFirst)
        {
            if (view.Records.Length > 1 || view.Self.ConfigEpoch != 0)
                continue;
            while (used.Contains(nextEpoch))
                nextEpoch++;
            yield return new FormationStep.SetConfigEpoch(view.Member, nextEpoch);
            nextEpoch++;
        }
    }

    /// <summary>Gives each slot without an owner to the master that has it in an even layout.</summary>
    private static IEnumerable<FormationStep> Slots(FormationInput input)
    {
        var free = SlotSet.All.Except(input.Observed.ClaimedSlots);
        if (free.IsEmpty)
            yield break;
        var layout = SlotLayout.Even(input.Desired.Shards.Length);
        foreach (var shard in input.Desired.Shards)
        {
            var share = free.Intersect(SlotSet.FromRanges(layout[shard.Index]));
            if (!share.IsEmpty)
                yield return new FormationStep.AddSlots(input.Masters[shard.Index].Member, share);
        }
    }

    private static IEnumerable<FormationStep> Meets(FormationInput input)
    {
        foreach (var view in input.Observed.Live)
        {
            ImmutableArray<Member> unknown =
            [
                .. input.Observed.Live.Where(other => other != view && !view.Finds(other))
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
    private static IEnumerable<FormationStep.Replicate> Replicas(FormationInput input)
    {
        var replicaCounts = input.Observed.Live.Where(view => view.Self.Master is not null)
            .GroupBy(view => view.Self.Master!.Value).ToDictionary(group => group.Key, group => group.Count());
        var empty = input.Observed.Live.Where(view => view.Self.IsMaster && view.Self.Slots.IsEmpty);
        foreach (var view in empty)
        {
            var mayStayMaster = !input.IsCovered || input.IsNewMaster(view);
            if (mayStayMaster && input.IsMaster(view))
                continue;
            var master = input.Masters.GetValueOrDefault(view.Member.Shard);
            var hasShardMaster = master is not null && master != view
                && (!input.IsCovered || !master.Self.Slots.IsEmpty || input.IsNewMaster(master));
            if (!hasShardMaster)
            {
                // An adopted cluster may group its shards differently. The member then replicates the master with the
                // fewest replicas.
                master = input.Owners.OrderBy(owner => replicaCounts.GetValueOrDefault(owner.Self.Id))
                    .ThenBy(owner => owner.Member.Name, StringComparer.Ordinal).First();
            }
            replicaCounts[master!.Self.Id] = replicaCounts.GetValueOrDefault(master.Self.Id) + 1;
            yield return new FormationStep.Replicate(view.Member, master.Member);
        }
    }

    private static FormationStep.Meet Announce(FormationInput input, Member replica) =>
        new(replica, [.. input.Observed.Live.Select(view => view.Member).Where(member => member != replica)],
            FormationPhase.Announce, "meeting again informs the others of its role at once");
}
