using RedisInfra.Model.Cluster.Observation;

namespace RedisInfra.Model.Cluster.Formation;

/// <summary>
/// Finds members that join an existing cluster with an old nodes.conf, for example on a volume that was kept. A member
/// that has no data, owns no slot and only knows dead nodes has nothing to lose, and is reset. Any other member with an
/// old nodes.conf is refused.
/// </summary>
internal static class FormationLeftovers
{
    public static IReadOnlyList<NodeView.Live> Find(FormationInput input) =>
        input.Exists ? [.. input.Observed.Live.Where(view => IsLeftover(input.Observed, view))] : [];

    /// <summary>
    /// The steps for members that have left and are declared again, because the change was rolled back before their
    /// pods were deleted. They join as new members. The keys of a replica also exist at its master.
    /// </summary>
    public static IEnumerable<FormationStep> Returns(FormationInput input)
    {
        var timeout = input.Desired.NodeTimeoutMs ?? input.Observed.Live.Min(view => view.NodeTimeoutMs);
        foreach (var view in input.Observed.Live.Where(view => MayReturn(input, view)))
        {
            yield return new FormationStep.Reset(view.Member) { Reason = "it has left, and is declared again" };
            yield return new FormationStep.SetConfig(
                view.Member, FormationDefaults.NodeTimeout, timeout, FormationPhase.Prepare, "it is a member again");
        }
    }

    private static bool MayReturn(FormationInput input, NodeView.Live view)
    {
        if (!view.IsRetired || !input.Exists)
            return false;

        var losesNothing = !input.Observed.HasOwnData(view) || view.Self.IsReplica;
        var isForgotten = !input.Owners.Any(owner => owner.Knows(view.Self.Id));
        return losesNothing && isForgotten;
    }

    private static bool IsLeftover(ObservedCluster observed, NodeView.Live view)
    {
        var isEmpty = !observed.HasOwnData(view) && view.Self.Slots.IsEmpty && view.Self.OpenSlots.IsEmpty;
        if (!isEmpty || observed.Live.Any(other => other != view && other.Knows(view.Self.Id)))
            return false;
        var others = view.Peers.Where(record => observed.ById(record.Id) is null).ToList();
        return others.Count > 0 && others.All(record => record.IsFailing || !record.IsConnected);
    }
}
