using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>Checks that all declared members are present, and no others.</summary>
internal static class MembershipRules
{
    /// <summary>Lists the reasons why no slot may be moved among these members.</summary>
    public static ImmutableArray<Diagnostic> Refusals(RebalanceInput input, ViewScan scan) =>
    [
        .. TooFew(input), .. SharedProcesses(input), .. Undeclared(input, scan), .. Masterless(input),
    ];

    /// <summary>Returns the reason to wait, or null: moving right after a node has joined is hazard 1.</summary>
    public static string? Unsettled(RebalanceInput input, ViewScan scan) =>
        scan.Unsettled ?? Collision(input);

    private static IEnumerable<Diagnostic> TooFew(RebalanceInput input)
    {
        var shards = input.Request.Desired.Shards.Count(shard => shard.Weight > 0);
        if (shards >= DesiredCluster.MinShards)
            yield break;
        yield return ClusterErrors.TooFewMasters.At(
            input.Where, $"Only {Amounts.Count(shards, "master")} would be left with slots.");
    }

    private static IEnumerable<Diagnostic> SharedProcesses(RebalanceInput input) =>
        input.Live.GroupBy(view => view.Self.Id, NodeIdComparer.Instance).Where(group => group.Count() > 1)
            .Select(group => ServerErrors.SameServer.At(
                input.Where, $"{Names(group)} are the same server {group.Key.Short}."));

    private static IEnumerable<Diagnostic> Undeclared(RebalanceInput input, ViewScan scan) =>
        scan.UndeclaredPeers.Where(peer => peer.Record is { IsFailing: false, IsConnected: true })
            .Where(peer => !HasDeparted(input, peer.Record))
            .Select(peer => ClusterErrors.UndeclaredMember.At(
                input.Where,
                $"{peer.SeenBy} knows {peer.Record.Id.Short} at {peer.Record.Address}, which isn't "
                    + "declared.",
                cause: "An undeclared member isn't checked, and may own or import slots.",
                remedy: "Declare it, or remove it from the cluster first."));

    private static bool HasDeparted(RebalanceInput input, NodeRecord record) =>
        record.Slots.IsEmpty && input.Request.Departed.Contains(record.Id);

    /// <summary>Reports shards that have no master: all of their members follow masters of other shards.</summary>
    private static IEnumerable<Diagnostic> Masterless(RebalanceInput input)
    {
        var served = input.PlannedMasters.Select(master => master.Shard?.Index).ToHashSet();
        return input.Request.Desired.Shards.Where(shard => shard.Weight > 0 && !served.Contains(shard.Index))
            .Select(shard => ClusterErrors.ShardWithoutMaster.At(
                input.Where,
                $"All members of shard {shard.Index} ({Names(shard.Members)}) are replicas, so none of them can take "
                    + "slots.",
                remedy: AdviseSwitchover(input, shard) ?? AdviseUnmixing(input, shard)
                    ?? AdviseStartOver(input, shard)));
    }

    /// <summary>
    /// Explains how a shard gets its master back after a leaving member was elected in it; null if that isn't the case.
    /// </summary>
    private static string? AdviseSwitchover(RebalanceInput input, Shard shard)
    {
        var leavingOwners = input.Live.Where(view => input.Request.Leaving.Contains(view.Member))
            .Where(view => !view.Self.Slots.IsEmpty).Select(view => view.Self.Id).ToList();
        var replica = input.Live.Where(view => view.Member.Shard == shard.Index && view.IsMasterLinkUp)
            .FirstOrDefault(view => view.Self.Master is { } master && leavingOwners.Contains(master));
        return replica is null
            ? null
            : $"Run CLUSTER FAILOVER at {replica.Member.Name}, so that it replaces its master, which is leaving. That "
                + "loses no key. Then run the command again.";
    }

    private static string AdviseStartOver(RebalanceInput input, Shard shard)
    {
        var members = input.Live.Where(view => view.Member.Shard == shard.Index);
        return $"One of them has to start over as a new master. {ResetChoice.Advise(input.Observed, members)}. "
            + "Then run `redisinfra up`.";
    }

    /// <summary>
    /// Explains how to separate two shards that Redis' own replica migration has mixed, so that a member of one shard
    /// was elected master in the other; null if that isn't the case. Master and replica agree on the switchover while
    /// their link is up, so it loses no data. CLUSTER REPLICATE isn't advised for the former master (hazard 22).
    /// </summary>
    private static string? AdviseUnmixing(RebalanceInput input, Shard shard)
    {
        foreach (var replica in input.Live.Where(view =>
            view.Member.Shard == shard.Index && view.Self.IsReplica && view.IsMasterLinkUp))
        {
            if (replica.Self.Master is not { } id || !input.ById.TryGetValue(id, out var master))
                continue;
            // The shard to which the replica's master belongs must have a second master, which keeps that shard's
            // slots.
            var home = input.Live.FirstOrDefault(view => view.Member.Shard == master.Member.Shard
                && view.Self is { IsMaster: true, Slots.IsEmpty: false } && view.Self.Id != master.Self.Id);
            var isMixed = master is { Self: { IsMaster: true, Slots.IsEmpty: false } }
                && master.Member.Shard != shard.Index && home is not null;
            if (!isMixed)
                continue;
            return $"Redis' own replica migration has mixed two shards. Run CLUSTER FAILOVER at {replica.Member.Name}, "
                + $"so that it replaces {master.Member.Name} of shard {master.Member.Shard}. That loses no key. "
                + "Then run the command again.";
        }
        return null;
    }

    /// <summary>
    /// Waits while two masters have the same epoch: the nodes settle it among themselves, and until then claims aren't
    /// final (hazard 8).
    /// </summary>
    private static string? Collision(RebalanceInput input)
    {
        var equal = input.Live.Where(view => view.Self.IsMaster).GroupBy(view => view.Self.ConfigEpoch)
            .FirstOrDefault(group => group.Count() > 1);
        return equal is null ? null : $"{Names(equal)} have the same config epoch {equal.Key}; they will soon agree";
    }

    private static string Names(IEnumerable<NodeView.Live> views) => Names(views.Select(view => view.Member));

    private static string Names(IEnumerable<Member> members) =>
        Amounts.List(members.Select(member => member.Name).Order(StringComparer.Ordinal));
}
