using System.Collections.Immutable;
using Pulumi.Experimental.Provider;
using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Admin.Cluster.Removal;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Migration;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Model.Cluster.Removal;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Shared;
using RedisInfra.Provider.Removal;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Provider.Cluster;

/// <summary>
/// The Drain of a Redis Cluster: moves slots and master roles away from members before their pods are removed.
/// </summary>
internal sealed class ClusterDrainStrategy(ProviderEnvironment environment, EngineLog log)
    : DrainStrategy<ClusterSpec>(environment, log)
{
    private const string MovingData = "the slots and keys that move";

    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(200);

    protected override bool IsIdentifiedByName => true;

    /// <summary>Assigns the members to shards, and refuses impossible changes. Hosts may still be unknown.</summary>
    protected override Task<PropertyBag> CheckAsync(
        CheckRequest request, ClusterInputs? inputs, List<CheckFailure> failures,
        CancellationToken cancellationToken)
    {
        var bag = request.NewInputs;
        if (failures.Count > 0 || SpecIn(request.OldInputs) is not { } old || SpecIn(bag) is not { } declared)
            return Task.FromResult(bag);
        var isAnotherCluster = old.Name != declared.Name || !PropertyValues.SameNamespace(request.OldInputs, bag);
        if (isAnotherCluster)
            return Task.FromResult(bag);

        if (declared.KeepsShards)
        {
            declared = declared.WithShardsFrom(old);
            bag = bag.SetItem(SpecJson.InputName, InputValues.Write(declared));
        }

        failures.AddRange(DrainRules.FindRefusals(old, declared));
        return Task.FromResult(bag);
    }

    protected override async Task PreviewDrainAsync(Change<ClusterInputs> change, CancellationToken cancellationToken)
    {
        await Environment.TryAsync(
            Timeouts.Plan, deadline => AbsentMembers.RefuseResizeAsync(Environment, change, deadline),
            cancellationToken);
        if (change.IsNew)
            await RefuseUndeclaredAsync(change, preview: true, cancellationToken);
        if (RequestOf(change) is not { } request)
            return;
        var shown = ShownMoves.OfDrain(Environment, change.Urn, change.Inputs);
        await shown.KeepAsync(target: null, cancellationToken);
        await PreviewAsync(change, change.OldInputs!, request with { Target = shown.Saved }, shown, cancellationToken);
    }

    protected override async Task DrainAsync(Change<ClusterInputs> change, CancellationToken cancellationToken)
    {
        await AbsentMembers.RefuseResizeAsync(Environment, change, cancellationToken);
        if (change.IsNew)
            await RefuseUndeclaredAsync(change, preview: false, cancellationToken);

        if (RequestOf(change) is not { } request)
        {
            await CloseSlotsAsync(change, cancellationToken);
            return;
        }

        var old = change.OldInputs!;
        var staying = old.Spec.Pods.Intersect(change.Inputs.Spec.Pods).ToHashSet();
        await new MoveGuard(Environment, Log, change, old).RunAsync(
            staying, stop => RemoveMembersAsync(change, old, request, stop),
            "Slots that have moved stay at their new masters, and no pod was removed.", cancellationToken);
    }

    protected override Task<bool> HasDriftedAsync(
        DiffRequest request, ClusterInputs inputs, CancellationToken cancellationToken) =>
        HasOpenSlotsAsync(inputs, cancellationToken);

    /// <summary>
    /// Whether a slot is open. Also false if a member is unreachable, which the Topology resource reports.
    /// </summary>
    private async Task<bool> HasOpenSlotsAsync(ClusterInputs inputs, CancellationToken cancellationToken)
    {
        await using var session = await TopologySession.OpenAsync(
            Environment, inputs, Timeouts.Read, cancellationToken);
        var observed = await session.Connections.ObserveAsync(inputs.Spec.Desired, cancellationToken);
        return !observed.Unreachable.Any() && OpenSlotPlan.IsOpen(observed);
    }

    /// <summary>
    /// Finishes the open slots of an interrupted move before pods restart, because replicas don't know which slots are
    /// open. A failure here doesn't stop the update, because the update may correct the cause, such as a full disk.
    /// </summary>
    private async Task CloseSlotsAsync(Change<ClusterInputs> change, CancellationToken cancellationToken)
    {
        if (change.OldInputs is null)
            return;
        var before = change.OldInputs with { Access = change.Inputs.Access };
        var hasOpenSlots = await Environment.AskAsync(
            Timeouts.Plan, deadline => HasOpenSlotsAsync(before, deadline), cancellationToken);
        if (!hasOpenSlots)
            return;
        await using var session = await TopologySession.OpenAsync(
            Environment, before, Timeouts.Update, cancellationToken);
        try
        {
            var options = MoveLine.Options(Log, change, session.Client?.Agents(Environment));
            await StoppedMove.FinishAsync(
                session.Connections, before.Spec.Desired, dead: [], options, cancellationToken);
        }
        catch (Exception exception)
            when (exception is MoveStoppedException or DiagnosticException
                && !cancellationToken.IsCancellationRequested)
        {
            await Log.WarnAsync(change.Urn, exception.Message);
        }
    }

    private static string PlanKey(ClusterInputs inputs) => $"{inputs.Id} masters";

    /// <summary>Null when no member leaves or changes its shard.</summary>
    private static RemovalRequest? RequestOf(Change<ClusterInputs> change)
    {
        if (change.OldInputs?.Spec.Desired is not { } before)
            return null;
        var changes = MemberChanges.Between(before.Members, change.Inputs.Spec.Desired.Members);
        if (!changes.Any)
            return null;
        return changes.Request(before.Name, before.Members) with
        {
            Balance = change.Inputs.Spec.Balance,
            RetiringMemberNames = change.Inputs.Kubernetes is null ? [] : [.. changes.Leaving.Except(
                change.Inputs.Spec.Pods)],
        };
    }

    private async Task RemoveMembersAsync(
        Change<ClusterInputs> change, ClusterInputs before, RemovalRequest request,
        CancellationToken cancellationToken)
    {
        var urn = change.Urn;
        await using var session = await TopologySession.OpenAsync(
            Environment, before, change.Inputs, Timeouts.Update, cancellationToken);
        var options = new DrainOptions
        {
            ExpectedFingerprint = await Environment.PlanFile.FindShownAsync(urn, PlanKey(before), cancellationToken),
            Report = message => Log.Progress(urn, message),
            StepDone = step => Log.Progress(urn, DrainFormatter.Step(step)),
            Moves = MoveLine.Options(Log, change, session.Client?.Agents(Environment)),
            CallAgent = session.Client?.Agents(Environment),
        };
        var target = await ShownMoves.OfDrain(Environment, urn, change.Inputs).FindTargetAsync(cancellationToken);
        request = request with { Target = target };
        var leavingOrChanging = request.Leaving.Select(member => member.Name).Concat(request.OldShardsByMember.Keys);
        await SeedPods.SetAsync(session.Client, leavingOrChanging, isSeed: false, cancellationToken);
        var outcome = await new ClusterDrainer(session.Connections, request, options).RunAsync(cancellationToken);
        await Log.InfoAsync(urn, Summary(outcome, request));
        if (!outcome.Unreached.IsEmpty)
            await Log.WarnAsync(urn, Unreached(request, outcome.Unreached).ToString());
    }

    private Task PreviewAsync(
        Change<ClusterInputs> change, ClusterInputs before, RemovalRequest request, ShownMoves shown,
        CancellationToken cancellationToken) =>
        Environment.TryAsync(
            Timeouts.Plan,
            async cancellationToken =>
            {
                await using var session = await TopologySession.OpenAsync(
                    Environment, before, change.Inputs, Timeouts.Preview, cancellationToken);
                var plan = await PlanAsync(session, request, cancellationToken);
                change.RefuseWhatDoesNotFit(plan.Refusals);
                await shown.KeepResultAsync(plan.Moves, cancellationToken);
                // The fingerprint of a followed plan doesn't count, so that the plan still runs after a failover.
                await Environment.PlanFile.SaveAsync(change.Urn, PlanKey(before), plan.Fingerprint, cancellationToken);
                var lines = DrainFormatter.Lines(plan, request, ShownMoves.Hint);
                if (plan.Refusals.IsEmpty)
                    await Log.InfoAsync(change.Urn, EffectKind.Data, string.Join('\n', lines));
                else
                    await Log.WarnAsync(change.Urn, EffectKind.Data, string.Join('\n', lines));
                if (plan.Moves is RebalanceResult.NotReady waiting)
                    await Log.UncheckedAsync(change.Urn, MovingData, new FailureReason(waiting.Reason));
            },
            async why =>
            {
                await Log.InfoAsync(
                    change.Urn, EffectKind.Data, $"{DrainFormatter.Who(request)}; unknown until deployed");
                await Log.UncheckedAsync(change.Urn, MovingData, why);
            },
            cancellationToken);

    /// <summary>
    /// Plans the drain, and retries for a short time: right after a failover, some members don't know the new master
    /// yet.
    /// </summary>
    private async Task<DrainPlan> PlanAsync(
        TopologySession session, RemovalRequest request, CancellationToken cancellationToken)
    {
        var drainer = new ClusterDrainer(session.Connections, request);
        var wait = new Wait("the members to agree", Timeouts.Settle, s_pollInterval, Environment.Time);
        while (true)
        {
            var plan = await drainer.PlanAsync(cancellationToken);
            var isSettling = plan.Moves is RebalanceResult.NotReady && !plan.IsUnreachable;
            if (!isSettling || !await wait.TryPauseAsync(cancellationToken))
                return plan;
        }
    }

    /// <summary>
    /// Refuses a new drain when the cluster has undeclared members. A new drain knows no earlier members, so it can't
    /// tell whether these members should leave.
    /// </summary>
    private Task RefuseUndeclaredAsync(
        Change<ClusterInputs> change, bool preview, CancellationToken cancellationToken) =>
        Environment.TryAsync(
            Timeouts.Preview,
            async cancellationToken =>
            {
                var desired = change.Inputs.Spec.Desired;
                await using var session = await TopologySession.OpenAsync(
                    Environment, change.Inputs, Timeouts.Preview, cancellationToken);
                var observed = await session.Connections.ObserveAsync(desired, cancellationToken);
                if (FindUndeclared(desired, observed) is not { } refusal)
                    return;
                if (!preview)
                    throw new DiagnosticException(refusal);
                await Log.WarnAsync(change.Urn, refusal.ToString());
            },
            cancellationToken);

    private static Diagnostic? FindUndeclared(DesiredCluster desired, ObservedCluster observed)
    {
        var others = observed.Live.SelectMany(view => view.Peers)
            .Where(record => record is { IsFailing: false, IsConnected: true } && !IsDeclared(record, observed))
            .DistinctBy(record => record.Id).ToList();
        if (others.Count == 0)
            return null;
        var names = Amounts.List(others.Select(record => $"{record.Id.Short} at {record.Address}"));
        return ClusterErrors.UndeclaredMember.At(
            $"Redis Cluster \"{desired.Name}\"",
            $"These members of the cluster aren't declared: {names}.",
            cause: "A new drain can't know whether they should leave.",
            remedy: "Declare all members of the cluster and run up. Remove members after that.");
    }

    /// <summary>The id of an unreachable member isn't known, so that member is recognized by its address.</summary>
    private static bool IsDeclared(NodeRecord record, ObservedCluster observed) =>
        observed.ById(record.Id) is not null || observed.Unreachable.Any(view => view.Member.HasAddressOf(record));

    private static string Summary(DrainOutcome outcome, RemovalRequest request)
    {
        var totals = outcome.Totals;
        var moved = totals.Slots == 0 ? "no slot moved"
            : $"{Amounts.Count(totals.Slots, "slot")} with {Amounts.Count(totals.Keys, "key")} moved";
        var time = $"in {Amounts.Time(outcome.Elapsed)}: {moved}";
        if (request.Leaving.IsEmpty)
            return $"{DrainFormatter.Who(request)} {time}";
        var names = Amounts.List(request.Leaving.Select(member => member.Name));
        var changed = DrainFormatter.Changes(request) is { Length: > 0 } changes ? $"; {changes}" : "";
        return $"{names} left {time}; all others forgot them{changed}";
    }

    private static Diagnostic Unreached(RemovalRequest request, ImmutableArray<Member> unreached)
    {
        var names = Amounts.List(unreached.Select(member => member.Name));
        return ClusterErrors.RemovedWhileUnreachable.At(
            $"Redis Cluster \"{request.Staying.Name}\"",
            $"These members were removed while they were unreachable: {names}.");
    }
}
