using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Health;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Slots;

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
    public static ImmutableArray<Diagnostic> Refusals(RemovalInput situation) =>
    [
        .. TooFew(situation), .. SharedProcesses(situation), .. Uncovered(situation), .. Strangers(situation),
        .. Outsiders(situation), .. ForgottenOwners(situation), .. Masterless(situation),
        .. OpenAtSwitchover(situation),
    ];

    /// <summary>Returns the reason to wait, or null.</summary>
    public static string? Unsettled(RemovalInput situation) =>
        FailoverDue(situation) ?? UnreachableButAlive(situation) ?? Meeting(situation) ?? Disagreement(situation)
        ?? Chained(situation);

    /// <summary>
    /// Finds a leaving member that owns no slots but still holds keys: the server may still be deleting the keys of
    /// slots that it gave up. Open slots come first, because the keys may belong to them.
    /// </summary>
    public static NodeView.Live? Holding(RemovalInput situation) =>
        situation.Observed.Live.Any(view => view.Self is { IsMaster: true, OpenSlots.IsEmpty: false }) ? null
            : situation.Leaving.FirstOrDefault(view => situation.IsPart(view)
            && view.Self is { IsMaster: true, Slots.IsEmpty: true } && view.KeyCount > 0);

    private static IEnumerable<Diagnostic> TooFew(RemovalInput situation)
    {
        var shards = situation.Request.Staying.Shards.Length;
        if (shards >= DesiredCluster.MinShards)
            yield break;
        yield return ClusterErrors.TooFewMasters.At(
            situation.Where, $"Only {Amounts.Count(shards, "master")} would stay.");
    }

    private static IEnumerable<Diagnostic> SharedProcesses(RemovalInput situation) =>
        situation.Observed.Live.GroupBy(view => view.Self.Id).Where(group => group.Count() > 1)
            .Select(group => ServerErrors.SameServer.At(
                situation.Where,
                $"{string.Join(", ", group.Select(view => view.Member.Name))} are the same server {group.Key.Short}."));

    /// <summary>Reports slots whose owner doesn't answer and that no replica can take over.</summary>
    private static IEnumerable<Diagnostic> Uncovered(RemovalInput situation)
    {
        var uncovered = SlotSet.All.Except(situation.Covered);
        if (uncovered.IsEmpty || FailoverDue(situation) is not null)
            yield break;
        var owner = situation.Strangers.FirstOrDefault(stranger => stranger.Record.Slots.Overlaps(uncovered));
        if (owner.Record is null || situation.Unreachable.IsEmpty)
        {
            yield return ClusterErrors.SlotsWithoutOwner.At(
                situation.Where,
                $"Slots {uncovered} have no owner{situation.Observed.Hearsay(uncovered)}.",
                cause: "Their keys may be on a lost member, so no member is removed.",
                remedy: "Bring back the member that had them, or repair the cluster first.");
            yield break;
        }
        var who = string.Join(", ", situation.Unreachable.Select(view =>
            $"{view.Member.Name} {ClusterHealth.Describe(view.Reason)} ({view.Detail})"));
        yield return ClusterErrors.LeavingOwnerUnreachable.At(
            situation.Where,
            $"{who}, and slots {uncovered} belong to {owner.Record.Id.Short} at {owner.Record.Address}.");
    }

    private static IEnumerable<Diagnostic> Strangers(RemovalInput situation) =>
        situation.Strangers.Where(stranger => IsAlive(stranger.Record) && !situation.MayBeUnreachable(stranger.Record))
            .GroupBy(stranger => stranger.Record.Id).Select(group => group.First())
            .Select(stranger => ClusterErrors.UndeclaredMember.At(
                situation.Where,
                $"{stranger.SeenBy.Member.Name} knows {stranger.Record.Id.Short} at "
                    + $"{stranger.Record.Ip}:{stranger.Record.Port}, which isn't declared.",
                cause: "An undeclared member isn't told to forget the removed members, so it brings them back.",
                remedy: "Declare it, or remove it from the cluster first."));

    /// <summary>Reports servers at a leaving member's address that belong to another cluster and hold data.</summary>
    private static IEnumerable<Diagnostic> Outsiders(RemovalInput situation) =>
        situation.Leaving.Where(view => !situation.IsPart(view))
            .Where(view => situation.Observed.HasOwnData(view) || !view.Self.Slots.IsEmpty)
            .Select(view => ClusterErrors.MemberHasKeys.At(
                $"{situation.Where}, member {view.Member.Name}",
                $"This server isn't part of the cluster, and has {situation.Observed.DescribeOwnData(view)} and "
                    + $"{Amounts.Count(view.Self.Slots.Count, "slot")}.",
                cause: "Removing the server would delete them, and it isn't known to whom they belong.",
                remedy: "Let it rejoin its cluster. "
                    + $"{DestructiveAdvice.EmptyServer(view.Member.Name, Evidence.None)}."));

    /// <summary>Reports a leaving replica that has won an election just when the others were forgetting it.</summary>
    private static IEnumerable<Diagnostic> ForgottenOwners(RemovalInput situation) =>
        situation.Leaving.Where(view => situation.IsPart(view) && !situation.IsKnown(view) && !view.Self.Slots.IsEmpty)
            .Select(view => ClusterErrors.ForgottenOwner.At(
                $"{situation.Where}, member {view.Member.Name}",
                $"The cluster has forgotten this member, which has been promoted and claims slots {view.Self.Slots}.",
                remedy: "Stop its clients, and copy the keys that are newer there to the cluster. "
                    + $"{DestructiveAdvice.ResetMember(view.Member.Name, Evidence.None)}. Then run the command "
                    + "again."));

    private static IEnumerable<Diagnostic> Masterless(RemovalInput situation) =>
        situation.Leaving.Where(view => situation.HandsOver(view) && !situation.StayingReplicasOf(view).Any()
                && !situation.Changing.Any(other => other.Member.Shard == view.Member.Shard))
            .Select(view => ServerErrors.NoReplicaToPromote.At(
                $"{situation.Where}, member {view.Member.Name}",
                $"This master of shard {view.Member.Shard} would be removed with "
                    + $"{Amounts.Count(view.Self.Slots.Count, "slot")}.",
                cause: "No member that stays replicates it, so none could be promoted.",
                remedy: "Keep it, or first make a member of the shard that stays its replica."));

    /// <summary>A new master doesn't know which slots its predecessor had open (redis #6339).</summary>
    private static IEnumerable<Diagnostic> OpenAtSwitchover(RemovalInput situation) =>
        situation.Leaving.Where(situation.HandsOver).Concat(situation.Changing.Where(situation.OwnsItsOld))
            .Where(view => !view.Self.OpenSlots.IsEmpty)
            .Select(view => ClusterErrors.OpenSlotsBeforeSwitchover.At(
                $"{situation.Where}, member {view.Member.Name}",
                $"This master needs a switchover, and has {Amounts.Count(view.Self.OpenSlots.Length, "open slot")}."));

    /// <summary>Waits for the replica of a dead owner to take over.</summary>
    private static string? FailoverDue(RemovalInput situation)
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
    private static string? UnreachableButAlive(RemovalInput situation)
    {
        var seen = situation.Strangers.FirstOrDefault(stranger => !stranger.Record.IsFailing);
        if (seen.Record is null)
            return null;
        var who = situation.Unreachable.FirstOrDefault()?.Member.Name;
        var why = situation.Unreachable.FirstOrDefault()?.Detail ?? "it isn't declared";
        return $"{who ?? seen.Record.Id.Short} doesn't answer here ({why}), but {seen.SeenBy.Member.Name} hasn't "
            + "marked it as failed yet";
    }

    private static string? Meeting(RemovalInput situation)
    {
        foreach (var view in situation.Staying)
        {
            var record = view.Records.FirstOrDefault(record => record.IsHandshake);
            if (record is not null)
                return $"{view.Member.Name} is meeting {record.Address}";
        }
        return null;
    }

    private static string? Disagreement(RemovalInput situation)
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
    private static string? Chained(RemovalInput situation)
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
