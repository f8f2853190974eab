using RedisInfra.Model.Cluster.Observation;

namespace RedisInfra.Model.Cluster.Formation;

/// <summary>Sets parameters that make forming fast, and restores them afterwards, even after a kill.</summary>
internal static class FormationSettings
{
    private const int FormingTimeout = FormationDefaults.FormingNodeTimeoutMs;

    /// <summary>
    /// With the short timeout, each member pings all others four times a second. In a larger cluster, members would do
    /// nothing else.
    /// </summary>
    private const int MaxMembersForShortTimeout = 32;

    /// <summary>
    /// Lowers cluster-node-timeout and repl-diskless-sync-delay. An existing cluster keeps its timeout, because 500 ms
    /// could cause failovers under load. In an existing cluster, the sync delay is only lowered on the masters of new
    /// shards, which hold no data.
    /// </summary>
    public static IEnumerable<FormationStep> Lower(FormationInput input)
    {
        foreach (var view in input.Observed.Live)
        {
            if (GetsShortTimeout(input) && view.NodeTimeoutMs != FormingTimeout)
                yield return Set(view, FormationDefaults.NodeTimeout, FormingTimeout, "gossip settles sooner");
            if (NeedsNoDelay(input, view) && view.SyncDelaySec != 0)
                yield return Set(view, FormationDefaults.SyncDelay, 0, "new replicas needn't wait for each other");
        }
    }

    /// <summary>
    /// Restores the former values; with <paramref name="lowered"/> also those that the same plan lowers.
    /// </summary>
    public static IEnumerable<FormationStep> Restore(FormationInput input, bool lowered)
    {
        const string Reason = "as it was before forming";
        var timeouts = input.Observed.Live.Select(view => view.NodeTimeoutMs)
            .Where(value => value != FormingTimeout);
        // Without a declared timeout, 500 ms must come from an interrupted run.
        var usual = timeouts.DefaultIfEmpty(FormationDefaults.NodeTimeoutMs).Max();
        // The sync delay is only lowered on masters. All members share one configuration, so after an interrupted run a
        // replica still has the original value.
        var delay = input.Observed.Live.Max(view => view.SyncDelaySec);
        foreach (var view in input.Observed.Live)
        {
            var former = view.NodeTimeoutMs == FormingTimeout ? usual : view.NodeTimeoutMs;
            var wanted = input.Desired.NodeTimeoutMs ?? former;
            if ((lowered && GetsShortTimeout(input)) || view.NodeTimeoutMs != wanted)
                yield return Set(view, FormationDefaults.NodeTimeout, wanted, Reason, FormationPhase.Restore);
            if (!CanHaveReplicas(input, view) || delay == 0)
                continue;
            if ((lowered && NeedsNoDelay(input, view)) || view.SyncDelaySec == 0)
                yield return Set(view, FormationDefaults.SyncDelay, delay, Reason, FormationPhase.Restore);
        }
    }

    private static bool GetsShortTimeout(FormationInput input) =>
        !input.Exists && input.Observed.Views.Length <= MaxMembersForShortTimeout;

    private static bool NeedsNoDelay(FormationInput input, NodeView.Live view) =>
        CanHaveReplicas(input, view) && (!input.Exists || input.IsNewMaster(view));

    private static bool CanHaveReplicas(FormationInput input, NodeView.Live view) =>
        input.IsMaster(view) && input.Desired.Shards[view.Member.Shard].Members.Length > 1;

    private static FormationStep.SetConfig Set(
        NodeView.Live view, string parameter, int value, string reason,
        FormationPhase phase = FormationPhase.Prepare) =>
        new(view.Member, parameter, value, phase, reason);
}
