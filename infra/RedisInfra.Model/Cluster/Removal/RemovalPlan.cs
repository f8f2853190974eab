using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Formation;
using RedisInfra.Model.Cluster.Health;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Cluster.Removal;

/// <summary>
/// Plans how members leave an existing cluster. Pure, and based on the nodes' answers alone: a run that was killed at
/// any point left nothing that must be remembered.
/// </summary>
public static class RemovalPlan
{
    /// <summary>Plans the next steps.</summary>
    /// <param name="observed">One view for each of the request's members, in their order.</param>
    /// <param name="request">The members that stay and leave.</param>
    /// <param name="cleared">
    /// The names of members that were reset in this run; null for none. A member doesn't report what its files hold, so
    /// a new run resets it once more.
    /// </param>
    /// <exception cref="InvalidOperationException">The views aren't the request's members' (a bug in the
    /// caller).</exception>
    public static RemovalResult Plan(
        ObservedCluster observed, RemovalRequest request, IReadOnlySet<string>? cleared = null)
    {
        var expected = request.Members.Select(member => member.Name);
        if (!observed.Views.Select(view => view.Member.Name).SequenceEqual(expected, StringComparer.Ordinal))
            throw new InvalidOperationException("bug in RedisInfra: the views don't match the request, in order");
        if (request.Leaving.IsEmpty && request.OldShardsByMember.IsEmpty)
            return new RemovalResult.Gone([]);
        var denied = FormationRules.Denied(observed, request.Staying);
        if (denied.Length > 0)
            return new RemovalResult.Refused(denied);
        var input = RemovalInput.Create(observed, request);
        if (IsUnformed(input))
            return new RemovalResult.Gone([.. input.Unreachable.Select(view => view.Member)]);
        if (Unreachable(input) is { } unreachable)
            return new RemovalResult.NotReady(unreachable);
        var refused = RemovalRules.Refusals(input);
        if (refused.Length > 0)
            return new RemovalResult.Refused(refused);
        if (RemovalRules.Unsettled(input) is { } unsettled)
            return new RemovalResult.NotReady(unsettled);
        if (RemovalRules.Holding(input) is { } view)
        {
            return new RemovalResult.NotReady(
                $"{view.Member.Name} owns no slots any more but still holds {view.KeyCount} key(s)")
            { Holding = view };
        }

        var steps = RemovalStepBuilder.Build(input, cleared ?? ImmutableHashSet<string>.Empty);
        if (steps.IsEmpty)
            return new RemovalResult.Gone([.. input.Unreachable.Select(view => view.Member)]);
        if (RemovalStepBuilder.Waiting(input, steps) is { } waiting)
            return new RemovalResult.NotReady(waiting);
        return new RemovalResult.Steps(steps);
    }

    /// <summary>
    /// Whether all nodes that answer, at least one staying member among them, are fresh: there never was a cluster, so
    /// members that never started can be removed.
    /// </summary>
    private static bool IsUnformed(RemovalInput input) => !input.Staying.IsEmpty
        && input.Observed.Live.All(view => view.Records.Length == 1 && view.KeyCount == 0
            && view.Self is { IsMaster: true, Slots.IsEmpty: true });

    /// <summary>
    /// Returns which members don't answer although they must: the staying ones, and leaving ones that exist but load
    /// their data or refuse the connection.
    /// </summary>
    private static string? Unreachable(RemovalInput input)
    {
        var leaving = input.Request.Leaving.Select(member => member.Name).ToHashSet(StringComparer.Ordinal);
        var unreachable = input.Observed.Unreachable.Where(view =>
            !leaving.Contains(view.Member.Name) || view.Reason != UnreachableReason.Unreachable).ToList();
        return unreachable.Count == 0 ? null : Amounts.Clauses(unreachable.Select(view =>
            $"{view.Member.Name} {ClusterHealth.Describe(view.Reason)} ({view.Detail})"));
    }
}

/// <summary>The result of planning a removal: one of the four below, never null.</summary>
public abstract record RemovalResult
{
    private RemovalResult()
    {
    }

    /// <summary>
    /// The members have left: no staying member knows them, they own nothing, and those that answer have been reset or
    /// retired.
    /// </summary>
    /// <param name="Unreached">Members that don't answer, so the data on their disks couldn't be deleted.</param>
    public sealed record Gone(ImmutableArray<Member> Unreached) : RemovalResult;

    /// <summary>The steps to take, by phase. Only the first phase is certain: observe again after it.</summary>
    /// <param name="Items">The steps, by phase, including later ones that can be predicted.</param>
    public sealed record Steps(ImmutableArray<RemovalStep> Items) : RemovalResult
    {
        /// <summary>The steps to take now.</summary>
        public IEnumerable<RemovalStep> Next => Items.TakeWhile(step => step.Phase == Items[0].Phase);
    }

    /// <summary>Nothing can be decided or done yet; ask again.</summary>
    /// <param name="Reason">What must happen first.</param>
    public sealed record NotReady(string Reason) : RemovalResult
    {
        /// <summary>The member that owns no slots but still holds keys, if that is the reason.</summary>
        public NodeView.Live? Holding { get; init; }
    }

    /// <summary>Refused: it would risk data or can't work. Waiting doesn't help.</summary>
    /// <param name="Diagnostics">Every reason.</param>
    public sealed record Refused(ImmutableArray<Diagnostic> Diagnostics) : RemovalResult;
}
