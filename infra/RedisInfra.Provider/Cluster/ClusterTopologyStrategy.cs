using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Admin.Cluster.Formation;
using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Admin.Cluster.Verification;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Formation;
using RedisInfra.Model.Cluster.Health;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Placement;
using RedisInfra.Provider.Shared;
using RedisInfra.Provider.Stopping;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Cluster;

/// <summary>
/// The Topology of a Redis Cluster: forms the declared cluster, or brings the existing one in line with it.
/// </summary>
internal sealed class ClusterTopologyStrategy(ProviderEnvironment environment, EngineLog log)
    : TopologyStrategy<Components.Topology, ClusterSpec>
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromMinutes(5);

    protected override bool IsIdentifiedByName => true;

    /// <summary>Forces an update if only the fill of the shards calls for one.</summary>
    protected override async Task<PropertyBag> CheckAsync(
        CheckRequest request, ClusterInputs? inputs, List<CheckFailure> failures, CancellationToken cancellationToken)
    {
        var bag = request.NewInputs;
        var isUnchanged = PropertyValues.Changes(ForcedUpdate.Baseline(request.OldInputs, bag), bag).Count == 0;
        var hasWork = inputs is not null && isUnchanged && !bag.IsStopped()
            && await new FillCheck(environment, log).HasWorkAsync(request.Urn, inputs, cancellationToken);
        return hasWork ? ForcedUpdate.Request(bag, request.OldInputs) : bag;
    }

    protected override async Task<bool> HasDriftedAsync(
        DiffRequest request, ClusterInputs inputs, CancellationToken cancellationToken)
    {
        await using var session = await TopologySession.OpenAsync(
            environment, inputs, Timeouts.Read, cancellationToken);
        var wait = Timeouts.StartSettling(environment.Time);
        do
        {
            var observed = await session.Connections.ObserveAsync(inputs.Spec.Desired, cancellationToken);
            if (observed.Unreachable.Any())
            {
                var reasons = TopologySession.UncheckedMembers(observed.Unreachable);
                await log.UncheckedAsync(request.Urn, "the state", reasons);
                return true;
            }

            var plan = FormationPlan.Plan(observed, inputs.Spec.Desired);
            if (plan is FormationResult.NotReady)
                continue;

            var (hasWork, warnings) = DriftOf(plan, observed, inputs.Spec, WasAdopted(request.OldOutputs) is true);
            await log.DriftAsync(request.Urn, warnings);
            if (plan is FormationResult.Refused && warnings.Any())
                return false;
            if (hasWork || await SeedPods.IsAnyLeftOutAsync(session.Client, inputs.Spec.Pods, cancellationToken))
                return true;
            if (warnings.Any())
                return false;

            // During an update, the engine asks after the Rollout has finished, so the roles after restarts count.
            var spreading = new MasterSpreading(environment, log, request.Urn, inputs);
            return await spreading.HasWorkAsync(session.Connections, observed, cancellationToken);
        }
        while (await wait.TryPauseAsync(cancellationToken));

        return true;
    }

    private static (bool HasWork, IEnumerable<Diagnostic> Warnings) DriftOf(
        FormationResult plan, ObservedCluster observed, ClusterSpec spec, bool isAdopted) =>
        plan switch
        {
            FormationResult.Steps => (true, []),
            // A rollback of a scale-out finds the new pods in the cluster. The Drain shows how they leave.
            FormationResult.Refused refused when HasOnlyOwnPodsUndeclared(observed) => (
                false, refused.Diagnostics.Where(refusal => !refusal.Is(ClusterErrors.UndeclaredMember))),
            FormationResult.Refused refused => (false, refused.Diagnostics),
            // The slots are uneven if they were moved by hand, or by a change that was rolled back halfway. An adopted
            // cluster isn't rebalanced, unless a declared shard has no slots.
            FormationResult.Adopt existing when !isAdopted || HasEmptyMaster(observed) => (
                DifferencesFor(spec, existing.Differences).Any(IsUnevenSlots) || HasEmptyMaster(observed),
                existing.Differences.Where(difference => !IsUnevenSlots(difference))),
            _ => (false, []),
        };

    /// <summary>Whether the cluster has undeclared members, and all of them are pods of this deployment.</summary>
    private static bool HasOnlyOwnPodsUndeclared(ObservedCluster observed)
    {
        var domains = observed.Live.Select(view => DomainOf(view.Self.Hostname)).OfType<string>().ToHashSet();
        var undeclared = observed.Live.SelectMany(view => view.Peers)
            .Where(peer => !peer.IsFailing && observed.ById(peer.Id) is null)
            .ToList();
        return undeclared.Count > 0 && undeclared.All(peer => domains.Contains(DomainOf(peer.Hostname) ?? ""));

        static string? DomainOf(string? host) => host?.Split('.', 2) is [_, var domain] ? domain : null;
    }

    /// <summary>With a balance by bytes, uneven numbers of slots are intended.</summary>
    private static IEnumerable<Diagnostic> DifferencesFor(ClusterSpec spec, IEnumerable<Diagnostic> differences) =>
        differences.Where(difference => spec.Balance == SlotBalance.Slots || !IsUnevenSlots(difference));

    private static bool IsUnevenSlots(Diagnostic difference) => difference.Is(ClusterErrors.UnevenSlots);

    private static bool HasEmptyMaster(ObservedCluster observed) =>
        observed.Live.Any(view => view.Self is { IsMaster: true, Slots.IsEmpty: true });

    protected override IEnumerable<(string Name, PropertyValue Value)> Expect(PropertyBag bag) =>
        [("state", new("ok")), ("nodes", PropertyValue.Computed), ("adopted", PropertyValue.Computed)];

    /// <summary>A new deployment has no data that could move.</summary>
    protected override Task PreviewUnknownUpdateAsync(Urn urn, PropertyBag bag, PropertyBag oldBag) =>
        log.InfoAsync(urn, EffectKind.Data, EngineLog.Unknown);

    protected override Task PreviewAsync(Change<ClusterInputs> change, CancellationToken cancellationToken)
    {
        if (WasAdopted(change.OldOutputs) is { } adopted)
            change.Outputs["adopted"] = new PropertyValue(adopted);
        return new TopologyPreview(environment, log).RunAsync(
            change.Urn, change.Inputs, change.OldInputs, cancellationToken);
    }

    protected override Task RunAsync(Change<ClusterInputs> change, CancellationToken cancellationToken) =>
        ReconcileAroundAbsentAsync(change, cancellationToken);

    /// <summary>
    /// Reads the live state. An empty id tells the engine that the cluster doesn't exist any more. If members are
    /// unreachable, the state stays as it is: they may still exist, and the refresh may find the object that they lack.
    /// </summary>
    public override async Task<ReadResponse> ReadAsync(ReadRequest request, CancellationToken cancellationToken)
    {
        var bag = request.Inputs;
        var inputs = Require(bag);
        await using var session = await TopologySession.OpenAsync(
            environment, inputs, Timeouts.Read, cancellationToken);
        var observed = await session.Connections.ObserveAsync(inputs.Spec.Desired, cancellationToken);
        var plan = FormationPlan.Plan(observed, inputs.Spec.Desired);
        var areAllNew = plan is FormationResult.Steps { IsResumed: false };
        if (areAllNew || await ArePodsGoneAsync(session.Client, inputs.Spec, cancellationToken))
            return new ReadResponse { Id = "" };
        var unreachable = observed.Unreachable.ToList();
        if (unreachable.Count > 0)
        {
            await log.UncheckedAsync(request.Urn, "the state", TopologySession.UncheckedMembers(unreachable));
            return await base.ReadAsync(request, cancellationToken);
        }

        var errors = ClusterHealth.Check(observed).Where(finding => finding.Severity == Severity.Error).ToList();
        foreach (var error in Excerpt.Lines(errors.Select(error => $"{error}")))
            await log.WarnAsync(request.Urn, EffectKind.Drift, error);
        var differences = DifferencesFor(inputs.Spec, (plan as FormationResult.Adopt)?.Differences ?? []);
        foreach (var difference in Excerpt.Lines(differences.Select(difference => $"{difference}")))
            await log.InfoAsync(request.Urn, difference);
        var outputs = OutputsOf(bag);
        AddObserved(
            outputs, observed, errors.Count == 0 ? "ok" : "degraded", WasAdopted(request.Outputs) ?? true);
        return new ReadResponse { Id = inputs.Id, Inputs = bag, Outputs = outputs };
    }

    private static bool? WasAdopted(PropertyBag outputs) => outputs.Read<bool?>("adopted");

    private async Task ReconcileAroundAbsentAsync(Change<ClusterInputs> change, CancellationToken cancellationToken)
    {
        var inputs = change.Inputs;
        var absent = await AbsentMembers.FindAsync(environment, inputs, inputs, cancellationToken);
        var hasSameMembers = change.OldInputs is { } old && old.Spec.Pods.SequenceEqual(inputs.Spec.Pods);
        if (hasSameMembers && absent is { AreOnlyOutOfReach: true, Blocked: { } observed })
        {
            var warning = absent.Pods.Warning(
                inputs.Where, "The other members report that all slots are served. No slot or role was changed.");
            await log.WarnAsync(change.Urn, warning.ToString());
            AddObserved(change.Outputs, observed, "degraded", WasAdopted(change.OldOutputs) is true);
            return;
        }

        var needed = inputs.Spec.Pods.Except(absent.Pods.Select(pod => pod.Name)).ToHashSet();
        var guard = new MoveGuard(environment, log, change, inputs);
        await guard.RunAsync(
            needed, stop => ReconcileAsync(change, absent, guard, stop),
            "Slots that have moved stay at their new masters.", cancellationToken);
        if (absent.Pods.Count > 0)
        {
            var warning = absent.Pods.Warning(inputs.Where, "These members catch up when their node is back.");
            await log.WarnAsync(change.Urn, warning.ToString());
        }
    }

    private async Task ReconcileAsync(
        Change<ClusterInputs> change, AbsentMembers absent, MoveGuard guard, CancellationToken cancellationToken)
    {
        var urn = change.Urn;
        var inputs = change.Inputs;
        await using var session = await TopologySession.OpenAsync(
            environment, inputs, Timeouts.Update, cancellationToken);
        var dead = await guard.FindDeadAsync(session, cancellationToken);
        if (dead.Count == 0 && absent.Blocked is not null)
            throw absent.Stop(inputs.Where);
        var desired = inputs.Spec.Desired.Without(dead);
        var former = new ClusterFormer(session.Connections, desired, new FormerOptions
        {
            Timeout = change.TimeoutOr(s_timeout),
            CallAgent = session.Client?.Agents(environment),
            Report = message => log.Progress(urn, message),
            StepDone = step => log.Progress(urn, $"forming: {step.Phase} {step.Target?.Name}".TrimEnd()),
        });
        var request = await RequestAsShownAsync(change, session, desired, cancellationToken);
        var options = MoveLine.Options(log, change, session.Client?.Agents(environment));
        await StoppedMove.FinishAsync(session.Connections, desired, dead, options, cancellationToken);
        var outcome = await former.FormAsync(cancellationToken);
        await SeedPods.SetAsync(session.Client, inputs.Spec.Pods, isSeed: true, cancellationToken);
        // An adopted cluster keeps its slots where they are, unless a declared shard has none.
        var keepsSlots = change.IsNew && outcome.IsAdopted && !HasEmptyMaster(outcome.Observed);
        RebalanceOutcome? moved = null;
        if (!keepsSlots)
        {
            var rebalancer = new Rebalancer(session.Connections, request, options);
            moved = await rebalancer.RunAsync(cancellationToken);
        }

        var check = new ClusterCheck(session.Connections, desired);
        var report = await check.VerifyAsync(cancellationToken);
        var spreading = new MasterSpreading(environment, log, urn, inputs);
        if (await spreading.RunAsync(session.Connections, report.Observed, cancellationToken))
            report = await check.VerifyAsync(cancellationToken);
        await log.InfoAsync(urn, Summary(outcome, report) + MoveLine.Format(moved));
        // The differences were found before the rebalance, so a warning about uneven slots may be outdated. With dead
        // replicas they are left out, because they would list those replicas as undeclared members.
        var differences = dead.Count > 0 ? [DeadReplicas.Warning(desired.Name, dead)]
            : DifferencesFor(inputs.Spec, outcome.Differences)
                .Where(difference => moved is null || !IsUnevenSlots(difference));
        foreach (var difference in differences)
            await log.WarnAsync(urn, difference.ToString());
        var isAdopted = change.IsNew ? outcome.IsAdopted : WasAdopted(change.OldOutputs) is true;
        AddObserved(change.Outputs, report.Observed, dead.Count == 0 ? "ok" : "degraded", isAdopted);
    }

    /// <summary>The request for the moves that the preview has shown.</summary>
    /// <exception cref="DiagnosticException">Other slots have moved since.</exception>
    private async Task<RebalanceRequest> RequestAsShownAsync(
        Change<ClusterInputs> change, TopologySession session, DesiredCluster desired,
        CancellationToken cancellationToken)
    {
        var shown = ShownMoves.OfTopology(environment, change.Urn, change.Inputs);
        var request = shown.RequestFor(desired, change.OldInputs?.Spec.Members ?? []);
        // The preview of a new cluster has no target, so any target is from a cluster that is gone.
        if (await shown.FindTargetAsync(cancellationToken) is not { } target || change.IsNew)
            return request;

        var observed = await session.Connections.ObserveAsync(desired, cancellationToken);
        if (target.RefusalFor(change.Inputs.Where, desired.Shards.Length, observed.SlotsOfShards, []) is { } outdated)
            throw new DiagnosticException(outdated);
        return request with { Target = new SlotTarget(target.After) };
    }

    private static string Summary(FormationOutcome outcome, VerificationReport report)
    {
        var masters = report.Observed.Live.Count(view => view.Self.IsMaster);
        var replicas = report.Observed.Live.Count() - masters;
        var verb = outcome.IsResumed ? "completed" : "formed";
        var what = outcome.Done.Length == 0 ? "found" : $"{verb} in {outcome.Elapsed.TotalSeconds:0.00} s";
        return $"{masters} masters and {replicas} replicas {what}; all agree on 16384 slots; "
            + $"a client wrote and read on {report.ShardsWritten} shards";
    }

    /// <summary>Adds the outputs that describe the observed cluster.</summary>
    private static void AddObserved(
        Dictionary<string, PropertyValue> outputs, ObservedCluster observed, string state, bool adopted)
    {
        outputs["state"] = new PropertyValue(state);
        outputs["nodes"] = PropertyValues.List(observed.Live.Select(NodeOf));
        outputs["adopted"] = new PropertyValue(adopted);
    }

    private static PropertyValue NodeOf(NodeView.Live view) => PropertyValues.Map(
        ("name", new PropertyValue(view.Member.Name)),
        ("id", new PropertyValue(view.Self.Id.Value)),
        ("shard", new PropertyValue(view.Member.Shard)),
        ("role", new PropertyValue(view.Self.IsMaster ? "master" : "replica")));
}
