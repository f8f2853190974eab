using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Formation;

/// <summary>Checks whether forming would change data or another cluster.</summary>
internal static class FormationRefusals
{
    /// <summary>Lists the reasons why the members must not be formed into the declared cluster.</summary>
    public static ImmutableArray<Diagnostic> Find(FormationInput input)
    {
        // All other findings would only be consequences of the missing masters.
        if (MissingMasters(input) is { } missing)
            return [missing];

        var refusals = new List<Diagnostic>();
        refusals.AddRange(SharedProcesses(input));
        refusals.AddRange(UndeclaredPeers(input));
        refusals.AddRange(TwoClusters(input));
        refusals.AddRange(KeysAtRisk(input));
        refusals.AddRange(Shards(input));
        refusals.AddRange(Functions(input));
        refusals.AddRange(OverwrittenFunctions(input));
        return [.. refusals];
    }

    private static IEnumerable<Diagnostic> SharedProcesses(FormationInput input) =>
        input.Observed.Live.GroupBy(view => view.Self.Id).Where(group => group.Count() > 1)
            .Select(group => ServerErrors.SameServer.At(
                Where(input), $"{Names(group)} are the same server {group.Key.Short}."));

    /// <summary>
    /// Reports that the members are the rest of a larger cluster, as after a destroy and an up with fewer shards or
    /// replicas on the old files; null if they aren't.
    /// </summary>
    private static Diagnostic? MissingMasters(FormationInput input)
    {
        var free = SlotSet.All.Except(input.Observed.ClaimedSlots);
        var members = input.Observed.Live.Except(FormationLeftovers.Find(input))
            .Where(view => view.Peers.Any()).ToList();
        var absent = members.SelectMany(view => ForeignPeers(input, view))
            .Where(record => record.Slots.Overlaps(free)).DistinctBy(record => record.Id).ToList();
        var areAllAffected = members.All(view => absent.Any(record => view.Knows(record.Id)));
        if (members.Count < 2 || !areAllAffected)
            return null;

        var shards = input.Owners.Count() + absent.Count;
        return ClusterErrors.UndeclaredMember.At(
            Where(input),
            $"The members belong to a cluster with {shards} shards, and the masters of "
            + $"{Amounts.Count(free.Count, "slot")} aren't declared: {Addresses(absent)}.",
            cause: "Without these masters, their keys would be missing.",
            remedy: $"Declare {shards} shards, with as many replicas as the cluster had, and run up. A later up can "
                + "remove members without losing keys.");
    }

    /// <summary>
    /// Reports nodes outside of the declaration: they belong to another cluster. Dead ones without slots are ignored in
    /// an existing cluster.
    /// </summary>
    private static IEnumerable<Diagnostic> UndeclaredPeers(FormationInput input)
    {
        var members = input.Observed.Live.Except(FormationLeftovers.Find(input))
            .Where(view => ForeignPeers(input, view).Any()).ToList();
        if (members.Count == 0)
            yield break;

        var foreign = members.SelectMany(view => ForeignPeers(input, view)).DistinctBy(record => record.Id).ToList();
        var (belong, them) = members.Count == 1 ? ("This member belongs", "it") : ("These members belong", "them");
        yield return ClusterErrors.UndeclaredMember.At(
            Where(input, members),
            $"{belong} to a cluster with {Amounts.Count(foreign.Count, "undeclared member")} ({Addresses(foreign)}).",
            cause: "Forming would merge two clusters.",
            remedy: $"Declare all members of that cluster, or let {them} start over. "
                + $"{ResetChoice.Advise(input.Observed, members)}.");
    }

    private static IEnumerable<NodeRecord> ForeignPeers(FormationInput input, NodeView.Live view) =>
        view.Peers.Where(record => IsForeign(input, record));

    private static string Addresses(IEnumerable<NodeRecord> records) =>
        Amounts.List(records.Select(record => $"{record.Id.Short} at {record.Address}"), maxNamed: 3);

    private static bool IsForeign(FormationInput input, NodeRecord record) =>
        input.Observed.ById(record.Id) is null
        && !FormationRules.IsLingering(input, record)
        && !FormationPredecessors.Is(input.Observed, record);

    /// <summary>Reports owners of the same slots that are parts of two clusters.</summary>
    private static IEnumerable<Diagnostic> TwoClusters(FormationInput input)
    {
        var owners = input.Owners.ToList();
        for (var i = 0; i < owners.Count; i++)
        {
            for (var j = i + 1; j < owners.Count; j++)
            {
                var contested = owners[i].Self.Slots.Intersect(owners[j].Self.Slots);
                if (contested.IsEmpty || AreOfOneCluster(input, owners[i], owners[j]))
                    continue;
                yield return ClusterErrors.MemberCannotRejoin.At(
                    Where(input),
                    $"{owners[i].Member.Name} and {owners[j].Member.Name} both own slots {contested}.",
                    cause: "One of them isn't known to the cluster of the other, so they are parts of two clusters.",
                    remedy: OneStartsOver(input, [owners[i], owners[j]]));
            }
        }
    }

    /// <summary>
    /// A former master may not know its successor yet, so it is enough that one of the two knows the other. But a
    /// server that only knows the others from an old nodes.conf isn't part of their cluster: if it met them, it could
    /// take their slots with its epoch.
    /// </summary>
    private static bool AreOfOneCluster(FormationInput input, NodeView.Live first, NodeView.Live second)
    {
        var haveMet = first.Knows(second.Self.Id) || second.Knows(first.Self.Id);
        return haveMet && !IsOutsider(input, first) && !IsOutsider(input, second);
    }

    /// <summary>Whether most of the other masters don't know a member.</summary>
    private static bool IsOutsider(FormationInput input, NodeView.Live view)
    {
        var others = input.Owners.Where(owner => owner.Self.Id != view.Self.Id).ToList();
        return 2 * others.Count(owner => !owner.Knows(view.Self.Id)) > others.Count;
    }

    private static IEnumerable<Diagnostic> KeysAtRisk(FormationInput input)
    {
        var members = input.Observed.Live.Where(view => view.KeyCount > 0 && !IsPart(input, view)).ToList();
        if (members.Count == 0)
            yield break;

        var keys = Amounts.Count(members.Sum(view => view.KeyCount), "key");
        var names = Amounts.List(members.Select(view => view.Member.Name));
        var cause = input.IsCovered
            ? "Becoming a replica would delete these keys."
            : "Some slots have no owner, so the cluster is incomplete, and forming it could lose these keys.";
        yield return ServerErrors.UnexpectedKeys.At(
            Where(input, members),
            members.Count == 1 ? $"This member has {keys}." : $"These members have {keys} together.",
            cause,
            remedy: "If another deployment has taken this one over, remove this one. Otherwise, bring back the rest "
                + $"of its cluster first. {DestructiveAdvice.EmptyServer(names, Evidence.None)}.");
    }

    /// <summary>Whether a member is a master or a replica of a complete cluster.</summary>
    private static bool IsPart(FormationInput input, NodeView.Live view)
    {
        // The keys of a joining replica are only a copy if its master is one of the members.
        var hasMaster = view.Self.Master is { } master && input.Observed.ById(master) is not null;
        var isReplica = view.Self.IsReplica && (hasMaster || !IsOutsider(input, view));
        return input.IsCovered && (!view.Self.Slots.IsEmpty || isReplica);
    }

    private static IEnumerable<Diagnostic> Shards(FormationInput input)
    {
        var owners = input.Owners.ToList();
        var declared = input.Desired.Shards.Length;
        if (input.IsCovered)
        {
            // While two members claim the same slots, the number of owners is misleading.
            if (FormationRules.Contested(input) is null && CheckShardCount(input, owners) is { } wrong)
                yield return wrong;
            yield break;
        }
        foreach (var group in owners.GroupBy(view => view.Member.Shard).Where(group => group.Count() > 1))
        {
            yield return ClusterErrors.ShardWithoutMaster.At(
                Where(input),
                $"{Names(group)} of shard {group.Key} both own slots, and a shard can only have one master.",
                remedy: OneStartsOver(input, group));
        }
        foreach (var shard in input.Desired.Shards.Where(shard => !input.Masters.ContainsKey(shard.Index)))
        {
            var members = input.Observed.Live.Where(view => view.Member.Shard == shard.Index);
            yield return ClusterErrors.ShardWithoutMaster.At(
                Where(input),
                $"All members of shard {shard.Index} are replicas, so none of them can take its slots.",
                remedy: OneStartsOver(input, members));
        }
        var free = SlotSet.All.Except(input.Observed.ClaimedSlots);
        var layout = SlotLayout.Even(declared);
        foreach (var (shard, master) in input.Masters.OrderBy(pair => pair.Key))
        {
            if (!master.Self.Slots.IsEmpty || free.Overlaps(SlotSet.FromRanges(layout[shard])))
                continue;
            yield return ClusterErrors.ShardWithoutMaster.At(
                Where(input),
                $"No slot is left for shard {shard}: {Names(owners)} own its share of the slots.",
                cause: "An earlier run started with another number of shards.",
                remedy: $"Declare that number again, or let the masters start over. {ResetAll(input, owners)}.");
        }
    }

    /// <summary>
    /// Compares the declared number of shards with the number of masters that own slots; null if they fit. Missing
    /// masters can join as new shards. The slots of surplus masters must be migrated first.
    /// </summary>
    private static Diagnostic? CheckShardCount(FormationInput input, List<NodeView.Live> owners)
    {
        var declared = input.Desired.Shards.Length;
        if (owners.Count + input.NewShards.Count == declared)
            return null;
        var text = $"{declared} shards are declared, and {owners.Count} masters own slots ({Names(owners)}).";
        if (owners.Count > declared)
        {
            return ClusterErrors.WrongShardCount.At(
                Where(input),
                text,
                cause: "The slots of a shard must be moved before it is removed, which forming doesn't do.",
                remedy: $"Declare {owners.Count} shards, and run up. A later up can remove shards without losing "
                    + "keys.");
        }
        var stuck = input.Desired.Shards.Where(shard => !input.NewShards.Contains(shard.Index)
            && !owners.Any(owner => owner.Member.Shard == shard.Index)).Select(shard => shard.Index);
        var candidates = input.Observed.Live.Where(view => stuck.Contains(view.Member.Shard));
        return ClusterErrors.WrongShardCount.At(
            Where(input),
            text,
            cause: $"All members of shard {Amounts.List(stuck.Select(shard => $"{shard}"))} replicate others, "
                + "so none can be its master.",
            remedy: $"Declare {owners.Count} shards, or let a member of that shard start over. "
                + $"{ResetChoice.Advise(input.Observed, candidates)}.");
    }

    private static string OneStartsOver(FormationInput input, IEnumerable<NodeView.Live> candidates) =>
        $"One of them has to start over. {ResetChoice.Advise(input.Observed, candidates)}.";

    private static string ResetAll(FormationInput input, List<NodeView.Live> owners)
    {
        var isEmpty = input.Observed.Live.All(view => !view.Contents.HasData);
        return DestructiveAdvice.ResetMember(
            Names(owners), isEmpty ? Evidence.SeenEmpty("the cluster") : Evidence.None);
    }

    private static IEnumerable<Diagnostic> Functions(FormationInput input)
    {
        var byDigest = input.Observed.Live.Where(view => view.FunctionsDigest.Length > 0)
            .GroupBy(view => view.FunctionsDigest).ToList();
        if (input.Exists || byDigest.Count < 2)
            yield break;
        yield return ClusterErrors.FunctionsDiffer.At(
            Where(input), $"{Names(byDigest[0])} and {Names(byDigest[1])} have different functions.");
    }

    /// <summary>
    /// Reports members that would lose functions by becoming replicas. A new cluster gives them to all members first.
    /// </summary>
    private static IEnumerable<Diagnostic> OverwrittenFunctions(FormationInput input)
    {
        if (!input.Exists)
            yield break;
        foreach (var view in input.Observed.Live)
        {
            var becomesReplica = view.Self.IsMaster && view.Self.Slots.IsEmpty && !input.IsNewMaster(view);
            if (!becomesReplica || !input.Observed.HasOwnFunctions(view))
                continue;
            yield return ClusterErrors.FunctionsDiffer.At(
                $"{Where(input)}, member {view.Member.Name}",
                "This member has other functions than the masters.",
                cause: "Becoming a replica would delete them.");
        }
    }

    private static string Where(FormationInput input) => $"Redis Cluster \"{input.Desired.Name}\"";

    private static string Where(FormationInput input, List<NodeView.Live> members)
    {
        var names = Amounts.List(members.Select(view => view.Member.Name));
        return $"{Where(input)}, {(members.Count == 1 ? "member" : "members")} {names}";
    }

    private static string Names(IEnumerable<NodeView.Live> views) =>
        Amounts.List(views.Select(view => view.Member.Name));
}
