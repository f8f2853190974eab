using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Formation;
using RedisInfra.Model.Cluster.Migration;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Placement;
using RedisInfra.Provider.Placement;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Cluster;

/// <summary>
/// The members of a Redis Cluster that are absent because of their nodes. An update can only leave such members out
/// after the cluster has marked them as failed replicas.
/// </summary>
/// <param name="Pods">The absent pods of the members.</param>
/// <param name="Blocked">The observed cluster if these members prevent every change; otherwise null.</param>
internal sealed record AbsentMembers(IReadOnlyList<AbsentPod> Pods, ObservedCluster? Blocked)
{
    private const string Cause =
        "Members only join, and slots only move, when every shard has a master that answers, and the cluster has "
        + "marked the other members as failed.";

    /// <summary>
    /// Whether the other members still reach the absent masters, and no slot is open. That happens if a node has only
    /// lost the API server.
    /// </summary>
    public bool AreOnlyOutOfReach =>
        Blocked is { } observed && DeadReplicas.AreAllOwnersUp(observed) && !OpenSlotPlan.IsOpen(observed);

    /// <param name="existing">The members that should exist.</param>
    /// <param name="declared">The declared inputs, whose login the members may already have.</param>
    public static async Task<AbsentMembers> FindAsync(
        ProviderEnvironment environment, ClusterInputs existing, ClusterInputs declared,
        CancellationToken cancellationToken)
    {
        var found = await NodeGuard.For(environment, declared).FindAsync(cancellationToken);
        var absent = found.Among(existing.Spec.Pods).Confirmed();
        if (absent.Count == 0)
            return new([], Blocked: null);

        await using var session = await TopologySession.OpenAsync(
            environment, existing, declared, Timeouts.Update, cancellationToken);
        var observed = await session.Connections.ObserveAsync(existing.Spec.Desired, cancellationToken);
        var unreachable = observed.Unreachable.Select(view => view.Member.Name).ToList();
        var areOnlyTheseUnreachable = unreachable.Count > 0 && absent.Among(unreachable).Count == unreachable.Count;
        var areFailedReplicas = DeadReplicas.Find(observed) is { Count: > 0 };
        return new(absent, areOnlyTheseUnreachable && !areFailedReplicas ? observed : null);
    }

    /// <summary>Refuses to add or remove members if that needs an absent member.</summary>
    public static async Task RefuseResizeAsync(
        ProviderEnvironment environment, Change<ClusterInputs> change, CancellationToken cancellationToken)
    {
        var declared = change.Inputs;
        if (change.OldInputs is not { } old || old.Spec.Pods.SequenceEqual(declared.Spec.Pods))
            return;

        await NodeGuard.RefuseResizeAsync(environment, change, cancellationToken);
        // The drain has rules of its own for members that leave while they are unreachable.
        if (old.Spec.Pods.Except(declared.Spec.Pods).Any())
            return;

        var absent = await FindAsync(environment, old, declared, cancellationToken);
        if (absent.Blocked is not null)
            throw new DiagnosticException(absent.Pods.Refusal(declared.Where, Cause));
    }

    /// <summary>Reports that the Topology can't do its work.</summary>
    public DiagnosticException Stop(string where) => new(Pods.Stop(where, Cause));
}
