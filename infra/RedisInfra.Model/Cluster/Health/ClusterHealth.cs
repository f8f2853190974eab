using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Health;

/// <summary>
/// Checks a cluster from every member's own view. One node's view isn't enough: after a kill or a partition the views
/// differ.
/// </summary>
public static class ClusterHealth
{
    /// <summary>Lists all findings, errors first.</summary>
    /// <param name="observed">Every member's own view.</param>
    /// <param name="allowsEmptyShards">Whether a shard's only master may own no slots because they are moved to it
    /// later. It is then reported, but not as an error.</param>
    public static ImmutableArray<HealthFinding> Check(ObservedCluster observed, bool allowsEmptyShards = false)
    {
        var findings = new List<HealthFinding>();
        foreach (var unreachable in observed.Unreachable)
        {
            findings.Add(new HealthFinding(HealthCode.MemberUnreachable, unreachable.Member.Name,
                $"{Describe(unreachable.Reason)} ({unreachable.Detail})"));
        }
        foreach (var view in observed.Live)
        {
            CheckNode(observed, view, allowsEmptyShards, findings);
            CheckPeers(observed, view, findings);
        }
        CheckSlots(observed, findings);
        CheckWhole(observed, findings);
        return [.. findings.OrderByDescending(finding => finding.Severity)];
    }

    /// <summary>Describes a reason in words.</summary>
    public static string Describe(UnreachableReason reason) => reason switch
    {
        UnreachableReason.Loading => "is still loading its data",
        UnreachableReason.AccessDenied => "refused the password or the user",
        UnreachableReason.NotClustered => "doesn't run with cluster-enabled yes",
        UnreachableReason.TlsFailed => "TLS failed",
        _ => "can't be reached",
    };

    private static void CheckNode(
        ObservedCluster observed, NodeView.Live view, bool allowsEmptyShards, List<HealthFinding> findings)
    {
        var name = view.Member.Name;
        if (!view.IsStateOk)
            findings.Add(new(HealthCode.StateNotOk, name, "doesn't report cluster_state:ok"));
        foreach (var open in view.Self.OpenSlots)
        {
            var direction = open.Direction == OpenSlotDirection.Migrating ? "migrating to" : "importing from";
            findings.Add(new(HealthCode.SlotsOpen, name,
                $"slot {open.Slot} is {direction} {observed.NameOf(open.Peer)}"));
        }
        if (view.Self.IsMaster)
        {
            if (!view.Self.Slots.IsEmpty)
                return;
            var leads = allowsEmptyShards && LeadsItsShard(observed, view);
            findings.Add(new(HealthCode.MasterWithoutSlots, name,
                leads ? "has joined as a master and owns no slots yet" : "is a master without slots",
                leads ? Severity.Info : Severity.Error));
            return;
        }
        if (!view.IsMasterLinkUp)
        {
            findings.Add(new(HealthCode.ReplicaLinkDown, name,
                "doesn't follow its master yet (master_link_status is down)"));
        }

        var master = view.Self.Master is { } id ? observed.ById(id) : null;
        if (master is null || !master.Self.IsMaster)
        {
            // The id of an unreachable member isn't known, so that member may be the master.
            var mayBeUnreachable = master is null && observed.Unreachable.Any();
            var problem = mayBeUnreachable ? "isn't among the members that answer" : "isn't a declared master";
            findings.Add(new(HealthCode.ReplicaWithoutMaster, name,
                $"replicates {MasterName(observed, view)}, which {problem}"));
        }
        else if (master.Member.Shard != view.Member.Shard)
        {
            findings.Add(new(HealthCode.ReplicaInOtherShard, name,
                $"is in shard {view.Member.Shard} but replicates {master.Member.Name} of shard {master.Member.Shard}",
                Severity.Warning));
        }
    }

    private static bool LeadsItsShard(ObservedCluster observed, NodeView.Live view) =>
        observed.Live.Count(other => other.Member.Shard == view.Member.Shard && other.Self.IsMaster) == 1;

    private static void CheckPeers(ObservedCluster observed, NodeView.Live view, List<HealthFinding> findings)
    {
        var name = view.Member.Name;
        var records = view.Records.Where(record => !record.IsHandshake).ToDictionary(record => record.Id);
        foreach (var other in observed.Live)
        {
            if (other.Self.Id == view.Self.Id)
                continue;
            if (!records.TryGetValue(other.Self.Id, out var record))
            {
                findings.Add(new(HealthCode.NodeUnknown, name, $"doesn't know {other.Member.Name}"));
                continue;
            }
            if (record.IsFailing)
                findings.Add(new(HealthCode.NodeFailing, name, $"believes that {other.Member.Name} is down"));
            else if (!record.IsConnected)
                findings.Add(new(HealthCode.LinkDown, name, $"has no bus link to {other.Member.Name}"));
            if (record.IsMaster != other.Self.IsMaster || record.Master != other.Self.Master)
                findings.Add(new(HealthCode.RoleDisputed, name, $"doesn't know the role of {other.Member.Name} yet"));
            if (!record.Slots.Equals(other.Self.Slots))
            {
                findings.Add(new(HealthCode.SlotsDisputed, name,
                    $"reports slots {Text(record.Slots)} for {other.Member.Name}, "
                        + $"which claims {Text(other.Self.Slots)}"));
            }
        }
        foreach (var record in view.Peers.Where(record => observed.ById(record.Id) is null))
        {
            if (observed.Unreachable.Any())
                continue; // It may be the unreachable member; that is a finding already.
            var isStale = record.IsFailing && record.Slots.IsEmpty;
            var suffix = isStale ? " (down, without slots)" : "";
            findings.Add(new(HealthCode.NodeUndeclared, name,
                $"knows {record.Id.Short} at {record.Address}, which isn't declared{suffix}",
                isStale ? Severity.Warning : Severity.Error));
        }
    }

    private static void CheckSlots(ObservedCluster observed, List<HealthFinding> findings)
    {
        var claimed = SlotSet.Empty;
        foreach (var view in observed.Live)
        {
            var contested = claimed.Intersect(view.Self.Slots);
            if (!contested.IsEmpty)
            {
                findings.Add(new(HealthCode.SlotsDisputed, view.Member.Name,
                    $"claims slots {contested}, as another member does"));
            }

            claimed = claimed.Union(view.Self.Slots);
        }
        var uncovered = SlotSet.All.Except(claimed);
        if (uncovered.IsEmpty)
            return;
        var nobody = observed.Unreachable.Any() ? "no member that answers" : "no member";
        findings.Add(new(HealthCode.SlotsUncovered, "", $"{nobody} owns slots {uncovered}"));
    }

    private static void CheckWhole(ObservedCluster observed, List<HealthFinding> findings)
    {
        var collisions = observed.Live.Where(view => view.Self.IsMaster).GroupBy(view => view.Self.ConfigEpoch)
            .Where(group => group.Count() > 1);
        foreach (var group in collisions)
        {
            var names = Amounts.List(group.Select(view => view.Member.Name));
            findings.Add(new(HealthCode.EpochCollision, "", $"{names} have the same config epoch {group.Key}"));
        }
        var versions = observed.Live.Select(view => view.Version).Distinct(StringComparer.Ordinal).Order().ToList();
        if (versions.Count > 1)
        {
            var list = string.Join(", ", versions);
            findings.Add(new(HealthCode.VersionsMixed, "", $"members run different versions: {list}",
                Severity.Warning));
        }
    }

    private static string MasterName(ObservedCluster observed, NodeView.Live view) =>
        view.Self.Master is { } id ? observed.NameOf(id) : "an unknown node";

    private static string Text(SlotSet slots) => slots.IsEmpty ? "none" : slots.ToString();
}
