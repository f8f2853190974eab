using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Health;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Slots;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Diagnostics;

namespace RedisInfra.Model.Cluster.Removal;

/// <summary>Checks that must pass before members leave a cluster.</summary>
internal static class RemovalChecks
{
    /// <summary>Findings at the staying members that must be settled before a node is forgotten or reset.</summary>
    private static readonly HealthCode[] s_unsettled =
    [
        HealthCode.StateNotOk, HealthCode.NodeUnknown, HealthCode.NodeFailing, HealthCode.LinkDown,
        HealthCode.SlotsDisputed, HealthCode.EpochCollision, HealthCode.RoleDisputed,
    ];

    /// <summary>Lists the reasons why nothing may be changed.</summary>
    public static ImmutableArray<Diagnostic> Refusals(RemovalSituation situation) =>
    [
        .. TooFew(situation), .. SharedProcesses(situation), .. Uncovered(situation), .. Strangers(situation),
        .. Outsiders(situation), .. ForgottenOwners(situation), .. Masterless(situation),
        .. OpenAtHandOver(situation),
    ];

    /// <summary>Returns the reason to wait, or null.</summary>
    public static string? Unsettled(RemovalSituation situation) =>
        FailoverDue(situation) ?? SilentButAlive(situation) ?? Meeting(situation) ?? Disagreement(situation)
        ?? Chained(situation);

    /// <summary>
    /// Finds a leaving member that owns no slots but still holds keys: the server may still be deleting the keys of
    /// slots that it gave up. Open slots come first, because the keys may belong to them.
    /// </summary>
    public static NodeView.Live? Holding(RemovalSituation situation) =>
        situation.Observed.Live.Any(view => view.Self is { IsMaster: true, OpenSlots.IsEmpty: false }) ? null
            : situation.Leaving.FirstOrDefault(view => situation.IsPart(view)
            && view.Self is { IsMaster: true, Slots.IsEmpty: true } && view.KeyCount > 0);

    private static IEnumerable<Diagnostic> TooFew(RemovalSituation situation)
    {
        var shards = situation.Request.Staying.Shards.Length;
        if (shards >= DesiredCluster.MinShards)
            yield break;
        yield return new Diagnostic("RI3301", situation.Where, $"{shards} master(s) would stay",
            "a Redis Cluster needs at least 3 to elect one", "Keep 3 shards or more");
    }

    private static IEnumerable<Diagnostic> SharedProcesses(RemovalSituation situation) =>
        situation.Observed.Live.GroupBy(view => view.Self.Id).Where(group => group.Count() > 1)
            .Select(group => new Diagnostic("RI3010", situation.Where,
                $"{string.Join(", ", group.Select(view => view.Member.Name))} are the same server "
                    + group.Key.Short,
                "each member must be a separate process", "Correct the host or the port of one of them"));

    /// <summary>Reports slots whose owner doesn't answer and that no replica can take over.</summary>
    private static IEnumerable<Diagnostic> Uncovered(RemovalSituation situation)
    {
        var uncovered = SlotSet.All.Except(situation.Covered);
        if (uncovered.IsEmpty || FailoverDue(situation) is not null)
            yield break;
        var owner = situation.Strangers.FirstOrDefault(stranger => stranger.Record.Slots.Overlaps(uncovered));
        if (owner.Record is null || situation.Silent.IsEmpty)
        {
            yield return new Diagnostic("RI3309", situation.Where,
                $"slots {uncovered} have no owner{situation.Observed.Hearsay(uncovered)}",
                "their keys may be on a lost node, and members must not leave a cluster with missing slots",
                "Bring back the node that had them, or repair the cluster first");
            yield break;
        }
        var who = string.Join(", ", situation.Silent.Select(view =>
            $"{view.Member.Name} {ClusterHealth.Words(view.Reason)} ({view.Detail})"));
        yield return new Diagnostic("RI3302", situation.Where,
            $"{who}, and slots {uncovered} belong to {owner.Record.Id.Short} at {owner.Record.Address}",
            "only their owner can hand them over, and it has no replica that could take over",
            "Start that member again and run up; it leaves when its slots have moved");
    }

    private static IEnumerable<Diagnostic> Strangers(RemovalSituation situation) =>
        situation.Strangers.Where(stranger => IsAlive(stranger.Record) && !situation.MayBeSilent(stranger.Record))
            .GroupBy(stranger => stranger.Record.Id).Select(group => group.First())
            .Select(stranger => new Diagnostic("RI3303", situation.Where,
                $"{stranger.SeenBy.Member.Name} knows {stranger.Record.Id.Short} at {stranger.Record.Ip}:"
                    + $"{stranger.Record.Port}, which isn't declared",
                "an undeclared node isn't told to forget the leaving members, so it brings them back",
                "Declare it, or remove it from the cluster first"));

    /// <summary>Reports servers at a leaving member's address that belong to another cluster and hold data.</summary>
    private static IEnumerable<Diagnostic> Outsiders(RemovalSituation situation) =>
        situation.Leaving.Where(view => !situation.IsPart(view))
            .Where(view => situation.Observed.HasOwnData(view) || !view.Self.Slots.IsEmpty)
            .Select(view => new Diagnostic("RI3304", $"{situation.Where}, member {view.Member.Name}",
                $"it isn't part of the cluster and holds {situation.Observed.DescribeOwnData(view)} "
                    + $"and {view.Self.Slots.Count} slot(s)",
                "removing it would delete them, and it isn't known to whom they belong",
                $"Let it rejoin its cluster. {DestructiveAdvice.EmptyServer(view.Member.Name, Evidence.None)}"));

    /// <summary>Reports a leaving replica that has won an election just when the others were forgetting it.</summary>
    private static IEnumerable<Diagnostic> ForgottenOwners(RemovalSituation situation) =>
        situation.Leaving.Where(view => situation.IsPart(view) && !situation.IsKnown(view) && !view.Self.Slots.IsEmpty)
            .Select(view => new Diagnostic("RI3316", $"{situation.Where}, member {view.Member.Name}",
                $"the cluster has forgotten it, and it has taken over slots {view.Self.Slots}",
                "clients may have written to it and to the cluster's owner of these slots",
                "Stop its clients, and copy the keys that are newer there to the cluster. "
                    + $"{DestructiveAdvice.ResetMember(view.Member.Name, Evidence.None)}. Then run again"));

    private static IEnumerable<Diagnostic> Masterless(RemovalSituation situation) =>
        situation.Leaving.Where(view => situation.HandsOver(view) && !situation.StayingReplicasOf(view).Any()
                && !situation.Changing.Any(other => other.Member.Shard == view.Member.Shard))
            .Select(view => new Diagnostic("RI3305", $"{situation.Where}, member {view.Member.Name}",
                $"it owns {view.Self.Slots.Count} slots of shard {view.Member.Shard} and leaves",
                "no staying member replicates it, so none can take over",
                "Keep it, or make a staying member of the shard its replica first"));

    /// <summary>A new master doesn't know which slots its predecessor had open (redis #6339).</summary>
    private static IEnumerable<Diagnostic> OpenAtHandOver(RemovalSituation situation) =>
        situation.Leaving.Where(situation.HandsOver).Concat(situation.Changing.Where(situation.OwnsItsOld))
            .Where(view => !view.Self.OpenSlots.IsEmpty)
            .Select(view => new Diagnostic("RI3307", $"{situation.Where}, member {view.Member.Name}",
                $"it must hand its shard over and has {view.Self.OpenSlots.Length} open slot(s)",
                "the replica that takes over doesn't know of them",
                "Finish the interrupted move (redisinfra cluster repair) and run again"));

    /// <summary>Waits for the replica of a dead owner to take over.</summary>
    private static string? FailoverDue(RemovalSituation situation)
    {
        var uncovered = SlotSet.All.Except(situation.Covered);
        if (uncovered.IsEmpty)
            return null;
        foreach (var (_, record) in situation.Strangers.Where(stranger => stranger.Record.Slots.Overlaps(uncovered)))
        {
            var replica = situation.Observed.Live.FirstOrDefault(view => view.Self.Master == record.Id);
            if (replica is not null)
                return $"{record.Id.Short} doesn't answer, and {replica.Member.Name} is about to take over";
        }
        return null;
    }

    /// <summary>
    /// Waits while staying members still reach a member that doesn't answer here, or haven't marked it as failed yet.
    /// </summary>
    private static string? SilentButAlive(RemovalSituation situation)
    {
        var seen = situation.Strangers.FirstOrDefault(stranger => !stranger.Record.IsFailing);
        if (seen.Record is null)
            return null;
        var who = situation.Silent.FirstOrDefault()?.Member.Name;
        var why = situation.Silent.FirstOrDefault()?.Detail ?? "it isn't declared";
        return $"{who ?? seen.Record.Id.Short} doesn't answer here ({why}), but {seen.SeenBy.Member.Name} hasn't "
            + "marked it as failed yet";
    }

    private static string? Meeting(RemovalSituation situation)
    {
        foreach (var view in situation.Staying)
        {
            var record = view.Records.FirstOrDefault(record => record.IsHandshake);
            if (record is not null)
                return $"{view.Member.Name} is meeting {record.Address}";
        }
        return null;
    }

    private static string? Disagreement(RemovalSituation situation)
    {
        var staying = new ObservedCluster([.. situation.Staying]);
        var found = ClusterHealth.Check(staying, allowsEmptyShards: true)
            .FirstOrDefault(finding => finding.Severity == Severity.Error && s_unsettled.Contains(finding.Code));
        if (found is not null)
            return found.ToString();
        foreach (var view in situation.Staying)
        {
            foreach (var other in situation.Leaving)
            {
                var record = view.Records.FirstOrDefault(record => record.Id == other.Self.Id);
                if (record is null || record.Slots.Equals(other.Self.Slots))
                    continue;
                // While slots are open their owner differs from view to view; moving them comes first.
                if (!other.Self.OpenSlots.IsEmpty || situation.Staying.Any(some => !some.Self.OpenSlots.IsEmpty))
                    continue;
                return $"{view.Member.Name} and {other.Member.Name} disagree about the slots of {other.Member.Name}";
            }
        }
        return null;
    }

    /// <summary>Waits for replicas that still follow the old master right after a failover.</summary>
    private static string? Chained(RemovalSituation situation)
    {
        foreach (var view in situation.Leaving.Where(view => view.Self.IsReplica))
        {
            var follower = situation.StayingReplicasOf(view).FirstOrDefault();
            if (follower is not null)
                return $"{follower.Member.Name} still follows {view.Member.Name}, which is no longer a master";
        }
        return null;
    }

    private static bool IsAlive(NodeRecord record) => record is { IsFailing: false, IsConnected: true };
}
