using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Cluster.Formation;

/// <summary>
/// Finds the old node ids of declared members. A member that lost its disk or was reset has a new id, and the other
/// members don't forget its old id by themselves. The old id can't return, because a member now answers at its name or
/// address.
/// </summary>
internal static class FormationPredecessors
{
    /// <summary>Whether an undeclared node is a former id of a declared member.</summary>
    public static bool Is(ObservedCluster observed, NodeRecord record)
    {
        if (observed.ById(record.Id) is not null)
            return false;

        // Without a name, the only sign is that another member answers at the record's address.
        if (string.IsNullOrEmpty(record.Hostname))
            return record.Flags.HasFlag(NodeFlags.NoAddress) || observed.Live.Any(view => IsAt(view, record));

        // Members on node ports share one name, and Redis drops the port of a node together with its address.
        var hasNoAddress = record.Flags.HasFlag(NodeFlags.NoAddress);
        if (hasNoAddress && observed.Live.Any(view => view.Self.Hostname == record.Hostname))
            return true;

        // A member with an address outside of its Kubernetes cluster reports another name than its declared host.
        return observed.Live.Any(view => view.Member.Host == record.Hostname || view.Self.IsNamedLike(record));
    }

    private static bool IsAt(NodeView.Live view, NodeRecord record)
    {
        string?[] addresses = [view.Self.Ip, view.Member.GossipIp, view.Member.Host];
        return record.Ip.Length > 0 && record.Port == view.Self.Port && addresses.Contains(record.Ip);
    }

    /// <summary>
    /// Decides about slots whose owner lost its disk; null if there are none. A replica is promoted. Without a replica,
    /// the keys are lost, and only the user may decide to give them up.
    /// </summary>
    public static FormationResult? Inherit(FormationInput input)
    {
        var takeovers = input.Observed.OwnersOfUnclaimedSlots()
            .Where(record => Is(input.Observed, record)).DistinctBy(record => record.Id)
            .Select(record => new FormationStep.TakeOver(Heirs(input, record), record.Slots)).ToList();
        if (takeovers.Count == 0)
            return null;
        var lost = takeovers.Where(step => step.Heirs.IsEmpty).ToImmutableArray();
        if (lost.IsEmpty)
        {
            var stuck = takeovers.Where(step => NeverGetsElection(input, step)).ToImmutableArray<FormationStep>();
            return stuck.IsEmpty
                ? new FormationResult.NotReady(Amounts.Clauses(takeovers.Select(Describe)))
                : new FormationResult.Steps(stuck, true);
        }
        return new FormationResult.Refused([.. lost.Select(step => ClusterErrors.SlotsWithoutOwner.At(
            $"Redis Cluster \"{input.Desired.Name}\"",
            $"Slots {step.Slots} have no owner: their master has lost its disk, and no replica has their keys.",
            cause: "Giving them to an empty member would make the loss final.",
            remedy: $"Restore the master's disk and restart it. {DestructiveAdvice.AbandonSlots()}."))]);
    }

    /// <summary>
    /// The replicas of a master that may be promoted: those with keys, or all if none has keys. After a restart,
    /// offsets don't show which replica has the data.
    /// </summary>
    private static ImmutableArray<Member> Heirs(FormationInput input, NodeRecord record)
    {
        var replicas = input.Observed.ReplicasOf(record.Id).ToList();
        var areEmpty = replicas.All(view => view.KeyCount == 0);
        return [.. replicas.Where(view => areEmpty || view.KeyCount > 0).Select(view => view.Member)];
    }

    /// <summary>A master without an address is never marked as failed, so its replicas start no election.</summary>
    private static bool NeverGetsElection(FormationInput input, FormationStep.TakeOver step) =>
        step.Heirs.Select(input.View).Any(view => view.Peers.Any(record =>
            record.Id == view.Self.Master && record.Flags.HasFlag(NodeFlags.NoAddress)));

    private static string Describe(FormationStep.TakeOver step) =>
        $"{Amounts.List(step.Heirs.Select(member => member.Name))} must be promoted for slots {step.Slots}: their "
        + "master has lost its disk";

    /// <summary>Steps that make nodes forget old ids that all of them have marked as failed.</summary>
    public static IEnumerable<FormationStep.Forget> Forgets(FormationInput input)
    {
        if (!input.Exists)
            yield break;

        foreach (var view in input.Observed.Live)
        {
            var gone = view.Peers.Where(record => IsGone(record) && Is(input.Observed, record)).ToList();
            if (gone.Count > 0)
                yield return new FormationStep.Forget(view.Member, [.. gone.Select(record => record.Id)]);
        }
    }

    /// <summary>
    /// Whether a node is marked as failed or has no address, and owns no slots. If it were forgotten earlier, gossip
    /// would bring it back.
    /// </summary>
    public static bool IsGone(NodeRecord record) =>
        record.Slots.IsEmpty && (record.Flags & (NodeFlags.Failed | NodeFlags.NoAddress)) != 0;
}
