using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Formation;

/// <summary>Checks whether forming would change data or another cluster.</summary>
internal static class FormationRefusals
{
    /// <summary>Lists the reasons why the members must not be formed into the declared cluster.</summary>
    public static ImmutableArray<Diagnostic> Find(FormationInput situation)
    {
        var found = new List<Diagnostic>();
        found.AddRange(SharedProcesses(situation));
        found.AddRange(UndeclaredPeers(situation));
        found.AddRange(Strangers(situation));
        found.AddRange(Data(situation));
        found.AddRange(Shards(situation));
        found.AddRange(Functions(situation));
        found.AddRange(OverwrittenFunctions(situation));
        return [.. found];
    }

    private static IEnumerable<Diagnostic> SharedProcesses(FormationInput situation) =>
        situation.Observed.Live.GroupBy(view => view.Self.Id).Where(group => group.Count() > 1)
            .Select(group => ServerErrors.SameServer.At(
                Where(situation), $"{Names(group)} are the same server {group.Key.Short}."));

    /// <summary>
    /// Reports nodes outside of the declaration: they belong to another cluster. Dead ones without slots are ignored in
    /// an existing cluster.
    /// </summary>
    private static IEnumerable<Diagnostic> UndeclaredPeers(FormationInput situation)
    {
        foreach (var view in situation.Observed.Live.Except(FormationLeftovers.Find(situation)))
        {
            var foreign = view.Peers.Where(record => situation.Observed.ById(record.Id) is null
                && !FormationChecks.IsLingering(situation, record)
                && !FormationPredecessors.Is(situation, record)).ToList();
            if (foreign.Count == 0)
                continue;
            var peers = string.Join(", ",
                foreign.Take(3).Select(record => $"{record.Id.Short} at {record.Address}"));
            var advice = ResetChoice.Advise(situation.Observed, [view]);
            yield return ClusterErrors.UndeclaredMember.At(
                $"{Where(situation)}, member {view.Member.Name}",
                $"This member belongs to a cluster with {Amounts.Count(foreign.Count, "undeclared member")} ({peers}).",
                cause: "Forming would merge two clusters.",
                remedy: $"Declare all members of that cluster, or let this member start over. {advice}.");
        }
    }

    /// <summary>Reports owners of the same slots that are parts of two clusters.</summary>
    private static IEnumerable<Diagnostic> Strangers(FormationInput situation)
    {
        var owners = situation.Owners.ToList();
        for (var i = 0; i < owners.Count; i++)
        {
            for (var j = i + 1; j < owners.Count; j++)
            {
                var both = owners[i].Self.Slots.Intersect(owners[j].Self.Slots);
                if (both.IsEmpty || AreOfOneCluster(situation, owners[i], owners[j]))
                    continue;
                yield return ClusterErrors.TwoClusters.At(
                    Where(situation),
                    $"{owners[i].Member.Name} and {owners[j].Member.Name} both own slots {both}.",
                    remedy: OneStartsOver(situation, [owners[i], owners[j]]));
            }
        }
    }

    /// <summary>
    /// A former master may not know its successor yet. But a member that only knows the others from an old nodes.conf
    /// is no member: if it met them, its epoch could take their slots.
    /// </summary>
    private static bool AreOfOneCluster(FormationInput situation, NodeView.Live first, NodeView.Live second)
    {
        var haveMet = first.Knows(second.Self.Id) || second.Knows(first.Self.Id);
        return haveMet && !IsOutsider(situation, first) && !IsOutsider(situation, second);
    }

    /// <summary>Whether most of the other masters don't know a member.</summary>
    private static bool IsOutsider(FormationInput situation, NodeView.Live view)
    {
        var others = situation.Owners.Where(owner => owner.Self.Id != view.Self.Id).ToList();
        return 2 * others.Count(owner => !owner.Knows(view.Self.Id)) > others.Count;
    }

    private static IEnumerable<Diagnostic> Data(FormationInput situation)
    {
        foreach (var view in situation.Observed.Live.Where(view => view.KeyCount > 0))
        {
            // The keys of a joining replica are only a copy if its master is one of the members.
            var hasMaster = view.Self.Master is { } master && situation.Observed.ById(master) is not null;
            var isReplica = view.Self.IsReplica && (hasMaster || !IsOutsider(situation, view));
            var isPart = situation.IsCovered && (!view.Self.Slots.IsEmpty || isReplica);
            if (isPart)
                continue;
            var cause = situation.IsCovered
                ? "Becoming a replica would delete its keys."
                : "Some slots have no owner, so the cluster is incomplete, and forming it could lose these keys.";
            yield return ClusterErrors.MemberHasKeys.At(
                $"{Where(situation)}, member {view.Member.Name}",
                $"This member has {Amounts.Count(view.KeyCount, "key")}.",
                cause,
                remedy: "If another deployment has taken this one over, remove this one. Otherwise, repair its cluster "
                    + $"first. {DestructiveAdvice.EmptyServer(view.Member.Name, Evidence.None)}.");
        }
    }

    private static IEnumerable<Diagnostic> Shards(FormationInput situation)
    {
        var owners = situation.Owners.ToList();
        var declared = situation.Desired.Shards.Length;
        if (situation.IsCovered)
        {
            // While two members claim the same slots, the number of owners is misleading.
            if (FormationChecks.Contested(situation) is null && Number(situation, owners) is { } wrong)
                yield return wrong;
            yield break;
        }
        foreach (var group in owners.GroupBy(view => view.Member.Shard).Where(group => group.Count() > 1))
        {
            yield return ClusterErrors.ShardWithoutMaster.At(
                Where(situation),
                $"{Names(group)} of shard {group.Key} both own slots, and a shard can only have one master.",
                remedy: OneStartsOver(situation, group));
        }
        foreach (var shard in situation.Desired.Shards.Where(shard => !situation.Masters.ContainsKey(shard.Index)))
        {
            var members = situation.Observed.Live.Where(view => view.Member.Shard == shard.Index);
            yield return ClusterErrors.ShardWithoutMaster.At(
                Where(situation),
                $"All members of shard {shard.Index} are replicas, so none of them can take its slots.",
                remedy: OneStartsOver(situation, members));
        }
        var free = SlotSet.All.Except(situation.Observed.ClaimedSlots);
        var layout = SlotLayout.Even(declared);
        foreach (var (shard, master) in situation.Masters.OrderBy(pair => pair.Key))
        {
            if (!master.Self.Slots.IsEmpty || free.Overlaps(SlotSet.FromRanges(layout[shard])))
                continue;
            yield return ClusterErrors.ShardWithoutMaster.At(
                Where(situation),
                $"No slot is left for shard {shard}: {Names(owners)} own its share of the slots.",
                cause: "An earlier run started with another number of shards.",
                remedy: $"Declare that number again, or let the masters start over. {ResetAll(situation, owners)}.");
        }
    }

    /// <summary>
    /// Compares the number of shards. Missing owners can join as new shards; surplus ones must first move their slots.
    /// </summary>
    private static Diagnostic? Number(FormationInput situation, List<NodeView.Live> owners)
    {
        var declared = situation.Desired.Shards.Length;
        if (owners.Count + situation.NewShards.Count == declared)
            return null;
        var text = $"{declared} shards are declared, and {owners.Count} masters own slots ({Names(owners)}).";
        if (owners.Count > declared)
        {
            return ClusterErrors.WrongShardCount.At(
                Where(situation),
                text,
                cause: "The slots of a shard must be moved before it is removed, which forming doesn't do.",
                remedy: $"Declare {owners.Count} shards, or drain the surplus ones first.");
        }
        var stuck = situation.Desired.Shards.Where(shard => !situation.NewShards.Contains(shard.Index)
            && !owners.Any(owner => owner.Member.Shard == shard.Index)).Select(shard => shard.Index);
        var candidates = situation.Observed.Live.Where(view => stuck.Contains(view.Member.Shard));
        return ClusterErrors.WrongShardCount.At(
            Where(situation),
            text,
            cause: $"All members of shard {string.Join(", ", stuck)} replicate others, so none can be its master.",
            remedy: $"Declare {owners.Count} shards, or let a member of that shard start over. "
                + $"{ResetChoice.Advise(situation.Observed, candidates)}.");
    }

    private static string OneStartsOver(FormationInput situation, IEnumerable<NodeView.Live> candidates) =>
        $"One of them has to start over. {ResetChoice.Advise(situation.Observed, candidates)}.";

    private static string ResetAll(FormationInput situation, List<NodeView.Live> owners)
    {
        var isEmpty = situation.Observed.Live.All(view => !view.Contents.HasData);
        return DestructiveAdvice.ResetMember(
            Names(owners), isEmpty ? Evidence.SeenEmpty("the cluster") : Evidence.None);
    }

    private static IEnumerable<Diagnostic> Functions(FormationInput situation)
    {
        var sets = situation.Observed.Live.Where(view => view.FunctionsDigest.Length > 0)
            .GroupBy(view => view.FunctionsDigest).ToList();
        if (situation.Exists || sets.Count < 2)
            yield break;
        yield return ClusterErrors.FunctionsDiffer.At(
            Where(situation), $"{Names(sets[0])} and {Names(sets[1])} have different functions.");
    }

    /// <summary>
    /// Reports members that would lose functions by becoming replicas. A new cluster gives them to all members first.
    /// </summary>
    private static IEnumerable<Diagnostic> OverwrittenFunctions(FormationInput situation)
    {
        if (!situation.Exists)
            yield break;
        foreach (var view in situation.Observed.Live)
        {
            var becomesReplica = view.Self.IsMaster && view.Self.Slots.IsEmpty && !situation.IsNewMaster(view);
            if (!becomesReplica || !situation.Observed.HasOwnFunctions(view))
                continue;
            yield return ClusterErrors.FunctionsDiffer.At(
                $"{Where(situation)}, member {view.Member.Name}",
                "This member has other functions than the masters.",
                cause: "Becoming a replica would delete them.");
        }
    }

    private static string Where(FormationInput situation) => $"Redis Cluster \"{situation.Desired.Name}\"";

    private static string Names(IEnumerable<NodeView.Live> views) =>
        string.Join(", ", views.Select(view => view.Member.Name));
}
