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
internal static class RemovalRules
{
    /// <summary>Findings at the staying members that must be settled before a node is forgotten or reset.</summary>
    private static readonly HealthCode[] s_unsettled =
    [
        HealthCode.StateNotOk, HealthCode.NodeUnknown, HealthCode.NodeFailing, HealthCode.LinkDown,
        HealthCode.SlotsDisputed, HealthCode.EpochCollision, HealthCode.RoleDisputed,
    ];

    /// <summary>Lists the reasons why nothing may be changed.</summary>
    public static ImmutableArray<Diagnostic> Refusals(RemovalInput input) =>
    [
        .. TooFew(input), .. SharedProcesses(input), .. Uncovered(input), .. UndeclaredPeers(input),
        .. Outsiders(input), .. ForgottenOwners(input), .. Masterless(input),
        .. OpenAtSwitchover(input),
    ];

    /// <summary>Returns the reason to wait, or null.</summary>
    public static string? Unsettled(RemovalInput input) =>
        FailoverDue(input) ?? UnreachableButAlive(input) ?? Meeting(input) ?? Disagreement(input)
        ?? Chained(input);

    /// <summary>
    /// Finds a leaving member that owns no slots but still holds keys: the server may still be deleting the keys of
    /// slots that it gave up. Open slots come first, because the keys may belong to them.
    /// </summary>
    public static NodeView.Live? Holding(RemovalInput input)
    {
        if (input.Observed.Live.Any(view => view.Self is { IsMaster: true, OpenSlots.IsEmpty: false }))
            return null;

        return input.Leaving.Where(input.BelongedToCluster)
            .FirstOrDefault(view => view is { Self: { IsMaster: true, Slots.IsEmpty: true }, KeyCount: > 0 });
    }

    private static IEnumerable<Diagnostic> TooFew(RemovalInput input)
    {
        var shards = input.Request.Staying.Shards.Length;
        if (shards >= DesiredCluster.MinShards)
            yield break;
        yield return ClusterErrors.TooFewMasters.At(
            input.Where, $"Only {Amounts.Count(shards, "master")} would stay.");
    }

    private static IEnumerable<Diagnostic> SharedProcesses(RemovalInput input) =>
        input.Observed.Live.GroupBy(view => view.Self.Id).Where(group => group.Count() > 1)
            .Select(group => ServerErrors.SameServer.At(
                input.Where,
                $"{Amounts.List(group.Select(view => view.Member.Name))} are the same server {group.Key.Short}."));

    /// <summary>Reports slots whose owner is unreachable and has no replica that can be promoted.</summary>
    private static IEnumerable<Diagnostic> Uncovered(RemovalInput input)
    {
        var uncovered = SlotSet.All.Except(input.CoveredSlots);
        if (uncovered.IsEmpty || FailoverDue(input) is not null)
            yield break;
        var owner = input.UnknownPeers.FirstOrDefault(peer => peer.Record.Slots.Overlaps(uncovered));
        if (owner.Record is null || input.Unreachable.IsEmpty)
        {
            yield return ClusterErrors.SlotsWithoutOwner.At(
                input.Where,
                $"Slots {uncovered} have no owner{input.Observed.Hearsay(uncovered)}.",
                cause: "Their keys may be on a lost member, so no member is removed.");
            yield break;
        }
        var name = Amounts.List(input.Unreachable.Select(view =>
            $"{view.Member.Name} {ClusterHealth.Describe(view.Reason)} ({view.Detail})"));
        yield return ServerErrors.Unreachable.At(
            input.Where,
            $"{name}, and slots {uncovered} belong to {owner.Record.Id.Short} at {owner.Record.Address}.",
            cause: "Only the owner can move its slots, and it has no replica that could be promoted.",
            remedy: "Start that member again and run up. The member is removed when its slots have moved.");
    }

    private static IEnumerable<Diagnostic> UndeclaredPeers(RemovalInput input) =>
        input.UnknownPeers.Where(peer => IsAlive(peer.Record) && !input.MayBeUnreachable(peer.Record))
            .GroupBy(peer => peer.Record.Id).Select(group => group.First())
            .Select(peer => ClusterErrors.UndeclaredMember.At(
                input.Where,
                $"{peer.SeenBy.Member.Name} knows {peer.Record.Id.Short} at "
                    + $"{peer.Record.Ip}:{peer.Record.Port}, which isn't declared.",
                cause: "An undeclared member isn't told to forget the removed members, so it brings them back.",
                remedy: "Declare it, or remove it from the cluster first."));

    /// <summary>Reports servers at a leaving member's address that belong to another cluster and hold data.</summary>
    private static IEnumerable<Diagnostic> Outsiders(RemovalInput input) =>
        input.Leaving.Where(view => !input.BelongedToCluster(view))
            .Where(view => input.Observed.HasOwnData(view) || !view.Self.Slots.IsEmpty)
            .Select(view => ServerErrors.UnexpectedKeys.At(
                $"{input.Where}, member {view.Member.Name}",
                $"This server isn't part of the cluster, and has {input.Observed.DescribeOwnData(view)} and "
                    + $"{Amounts.Count(view.Self.Slots.Count, "slot")}.",
                cause: "Removing the server would delete them, and it isn't known to whom they belong.",
                remedy: "Let it rejoin its cluster. "
                    + $"{DestructiveAdvice.EmptyServer(view.Member.Name, Evidence.None)}."));

    /// <summary>Reports a leaving replica that has won an election just when the others were forgetting it.</summary>
    private static IEnumerable<Diagnostic> ForgottenOwners(RemovalInput input) =>
        input.Leaving.Where(view => input.BelongedToCluster(view) && !input.IsKnown(view) && !view.Self.Slots.IsEmpty)
            .Select(view => ClusterErrors.MemberCannotRejoin.At(
                $"{input.Where}, member {view.Member.Name}",
                $"The cluster has forgotten this member, which has been promoted and claims slots {view.Self.Slots}.",
                cause: "Clients may have written both to this member and to the cluster's owner of its slots.",
                remedy: "Stop its clients, and copy the keys that are newer there to the cluster. "
                    + $"{DestructiveAdvice.ResetMember(view.Member.Name, Evidence.None)}. Then run the command "
                    + "again."));

    private static IEnumerable<Diagnostic> Masterless(RemovalInput input) =>
        input.Leaving.Where(view => input.NeedsSwitchover(view) && !input.StayingReplicasOf(view).Any())
            .Where(view => !input.MembersChangingShard.Any(other => other.Member.Shard == view.Member.Shard))
            .Select(view => ServerErrors.NoReplicaToPromote.At(
                $"{input.Where}, member {view.Member.Name}",
                $"This master of shard {view.Member.Shard} would be removed with "
                    + $"{Amounts.Count(view.Self.Slots.Count, "slot")}.",
                cause: "No member that stays replicates it, so none could be promoted.",
                remedy: "Keep it, or first make a member of the shard that stays its replica."));

    /// <summary>A new master doesn't know which slots its predecessor had open (redis #6339).</summary>
    private static IEnumerable<Diagnostic> OpenAtSwitchover(RemovalInput input) =>
        input.Leaving.Where(input.NeedsSwitchover).Concat(input.MembersChangingShard.Where(input.OwnsOldShard))
            .Where(view => !view.Self.OpenSlots.IsEmpty)
            .Select(view => PlacementErrors.KeysAreMoving.At(
                $"{input.Where}, member {view.Member.Name}",
                $"This master needs a switchover, and has {Amounts.Count(view.Self.OpenSlots.Length, "open slot")}.",
                cause: "The replica that is promoted wouldn't know about them.",
                remedy: "Declare the previous numbers of shards and replicas, and run `redisinfra up`, which finishes "
                    + "the interrupted move. Then make this change again."));

    /// <summary>Waits for the replica of a dead owner to be promoted.</summary>
    private static string? FailoverDue(RemovalInput input)
    {
        var uncovered = SlotSet.All.Except(input.CoveredSlots);
        if (uncovered.IsEmpty)
            return null;
        foreach (var (_, record) in input.UnknownPeers.Where(peer => peer.Record.Slots.Overlaps(uncovered)))
        {
            var replica = input.Observed.ReplicasOf(record.Id).FirstOrDefault();
            if (replica is not null)
                return $"{record.Id.Short} doesn't answer, and {replica.Member.Name} is about to be promoted";
        }
        return null;
    }

    /// <summary>
    /// Waits while staying members still reach a member that doesn't answer here, or haven't marked it as failed yet.
    /// </summary>
    private static string? UnreachableButAlive(RemovalInput input)
    {
        var alive = input.UnknownPeers.FirstOrDefault(peer => !peer.Record.IsFailing);
        if (alive.Record is null)
            return null;
        var name = input.Unreachable.FirstOrDefault()?.Member.Name;
        var why = input.Unreachable.FirstOrDefault()?.Detail ?? "it isn't declared";
        return $"{name ?? alive.Record.Id.Short} doesn't answer here ({why}), but {alive.SeenBy.Member.Name} hasn't "
            + "marked it as failed yet";
    }

    private static string? Meeting(RemovalInput input)
    {
        foreach (var view in input.Staying)
        {
            var record = view.Records.FirstOrDefault(record => record.IsHandshake);
            if (record is not null)
                return $"{view.Member.Name} is meeting {record.Address}";
        }
        return null;
    }

    private static string? Disagreement(RemovalInput input)
    {
        var staying = new ObservedCluster([.. input.Staying.Where(view => !input.MustRejoin(view))]);
        var problem = ClusterHealth.Check(staying, allowsEmptyShards: true)
            .FirstOrDefault(finding => finding.Severity == Severity.Error && s_unsettled.Contains(finding.Code));
        if (problem is not null)
            return problem.ToString();
        foreach (var view in input.Staying)
        {
            foreach (var other in input.Leaving)
            {
                var record = view.Records.FirstOrDefault(record => record.Id == other.Self.Id);
                if (record is null || record.Slots.Equals(other.Self.Slots))
                    continue;
                // While slots are open their owner differs from view to view; moving them comes first.
                if (!other.Self.OpenSlots.IsEmpty || input.Staying.Any(member => !member.Self.OpenSlots.IsEmpty))
                    continue;
                return $"{view.Member.Name} and {other.Member.Name} disagree about the slots of {other.Member.Name}";
            }
        }
        return null;
    }

    /// <summary>Waits for replicas that still follow the old master right after a failover.</summary>
    private static string? Chained(RemovalInput input)
    {
        foreach (var view in input.Leaving.Where(view => view.Self.IsReplica))
        {
            var follower = input.StayingReplicasOf(view).FirstOrDefault();
            if (follower is not null)
                return $"{follower.Member.Name} still follows {view.Member.Name}, which is no longer a master";
        }
        return null;
    }

    private static bool IsAlive(NodeRecord record) => record is { IsFailing: false, IsConnected: true };
}
