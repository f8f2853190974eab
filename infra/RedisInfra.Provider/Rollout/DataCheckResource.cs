using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Contract.Rollout;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Shared;
using RedisInfra.Provider.Shared;
using RedisInfra.Provider.Stopping;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Rollout;

/// <summary>
/// redisinfra:index:DataCheck: comes before the workloads of servers, and refuses a change after which they would lose
/// data or wouldn't start (ADR 0024). The engine calls its check in a preview, and again in the update.
/// </summary>
internal sealed class DataCheckResource(ProviderEnvironment environment, EngineLog log)
    : Resource<Components.DataCheck, DataCheckSpec>
{
    /// <summary>The name of the input in which the check stores the id of the change.</summary>
    private const string ChangeName = "change";

    /// <summary>The name of the input in which the check stores the pods that this change restarts.</summary>
    private const string RestartsName = "restarts";

    /// <summary>A risk that the user has allowed, as the text of an effect.</summary>
    public static string Describe(Risk risk) =>
        $"{risk.Finding.Text} {risk.Finding.Cause}".TrimEnd() + $" ({risk.Finding.Code})";

    protected override async Task<PropertyBag> CheckAsync(
        CheckRequest request, SpecInputs<DataCheckSpec>? inputs, List<CheckFailure> failures,
        CancellationToken cancellationToken)
    {
        if (failures.Count > 0)
            return request.NewInputs;
        var lastRestarts = request.OldInputs.Read<string[]>(RestartsName) ?? [];
        var bag = request.NewInputs.Remove(ForcedUpdate.Name).SetItem(ChangeName, ChangeOf(request))
            .SetItem(RestartsName, PropertyValues.Texts(lastRestarts));
        var urn = request.Urn;
        var old = DeclaredChange.From(request.OldInputs);
        if (DeclaredChange.From(bag) is not { } declared)
        {
            if (old is not null)
                await log.UncheckedAsync(urn, "the data", new FailureReason("some arguments aren't known yet"));
            return bag;
        }

        declared = declared with { Phase = StopPhases.Between(request.OldInputs, bag) };

        // A preview of a new deployment works without a cluster. The update repeats the review, and fails without an
        // answer.
        var observed = await environment.AskAsync(
            old is null ? Timeouts.Preview : Timeouts.Plan,
            deadline => ObserveAsync(urn, old, declared, failures, deadline),
            why => old is null ? Task.CompletedTask : log.UncheckedAsync(urn, "the data", why),
            cancellationToken);
        var plan = DataCheckPlanner.Plan(old, lastRestarts, declared, observed);
        var consented = declared with { Consent = plan.Consent };

        bag = bag.SetItem(RestartsName, PropertyValues.Texts(plan.Pods));
        if (plan.Consent is not null)
            bag = bag.SetItem(ChangeName, new PropertyValue(plan.Consent.Change));
        if (observed is not null)
            await ReportAsync(urn, observed.Restart with { Inputs = consented }, failures);
        if (plan.StartsEmpty)
            await log.WarnAsync(urn, EffectKind.Data, $"{declared.Subject} has no pods and no PVCs, and starts empty");
        return plan.State == DataCheckState.Settled ? bag : ForcedUpdate.Request(bag, request.OldInputs);
    }

    private async Task<DataObservation> ObserveAsync(
        Urn urn, DeclaredChange? old, DeclaredChange declared, List<CheckFailure> failures,
        CancellationToken cancellationToken)
    {
        var client = await environment.OpenKubernetes(declared.Kubernetes, cancellationToken);
        var objects = await ServerObjects.ReadAsync(client, declared.Spec, cancellationToken);
        var preparation = new RestartPreparation(environment, declared, client);
        var folders = preparation.Folders is null
            ? null
            : await preparation.Folders.ObserveAsync(objects, cancellationToken);
        var hasFolderWork = folders is not null
            && await CheckFoldersAsync(urn, preparation.Folders!, folders, failures, cancellationToken);

        var restart = await preparation.ObserveAsync(objects, old, cancellationToken);
        var stopRisks = await preparation.Stop.FindRisksAsync(objects, cancellationToken);
        return new(restart with { Risks = [.. restart.Risks, .. stopRisks] })
        {
            HasVolumes = folders is { Current: not null } or { Uninspected.Count: > 0 },
            HasFolderWork = hasFolderWork,
        };
    }

    /// <summary>
    /// Reports false while the consent is unknown, because only the update needs the real value. An unknown output
    /// would keep the preview from showing the order of restarts.
    /// </summary>
    protected override IEnumerable<(string Name, PropertyValue Value)> Expect(PropertyBag bag)
    {
        var consent = DeclaredChange.From(bag)?.Consent;
        var isAlwaysAllowed = Consent.Words(consent?.Allowed ?? "").Contains(Consent.Always);
        var restarts = bag.Read<string[]>(RestartsName) ?? [];
        var pods = isAlwaysAllowed ? [.. restarts, Consent.Always] : restarts;
        var allowsEmptyRestart = consent?.AllowsLoss(DataErrors.RestartLosesKeys) ?? false;
        return
        [
            ("allowsLoss", new(allowsEmptyRestart)), ("checkedPods", PropertyValues.Texts(pods)),
            ("changeId", new(consent?.Change ?? "")),
        ];
    }

    /// <summary>
    /// Repeats the review, because Check passes when the servers are unreachable, and isn't allowed to start a test
    /// pod.
    /// </summary>
    protected override async Task RunAsync(
        Change<SpecInputs<DataCheckSpec>> change, CancellationToken cancellationToken)
    {
        Action<string> report = text => log.Progress(change.Urn, $"test pod: {text}");
        var phase = StopPhases.Between(change.OldOutputs, change.Inputs.Bag);
        var timeout = change.TimeoutOr(ReadinessOptions.DefaultTimeout);
        var declared = DeclaredChange.From(change.Inputs.Bag)! with { Phase = phase, StartTimeout = timeout };
        var old = change.OldInputs is null ? null : DeclaredChange.From(change.OldInputs.Bag);
        var client = await environment.OpenKubernetes(declared.Kubernetes, cancellationToken);
        var preparation = new RestartPreparation(environment, declared, client);
        var restart = await preparation.ObserveAsync(await ReadAfreshAsync(), old, cancellationToken);
        Refuse(restart.Risks);
        if (restart.NeedsTestPod)
        {
            restart = await preparation.TryAsync(restart, report, cancellationToken);
            Refuse(restart.Risks);
        }

        if (preparation.Folders is { } folders)
            await AssignFoldersAsync(change.Urn, folders, await ReadAfreshAsync(), restart, cancellationToken);
        await preparation.PrepareAsync(restart, cancellationToken);

        // Check the data again, because the test pod and the AOF rewrites can take minutes. For a Deployment
        // this is the last check, because Kubernetes deletes its pod, not the Rollout.
        if (restart.Pods.Count > 0)
            Refuse((await preparation.ObserveDataAsync(await ReadAfreshAsync(), old, cancellationToken)).Risks);
        if (restart.LowersMaxMemory)
            await preparation.LowerMaxMemoryAsync(restart, cancellationToken);
        if (phase != StopPhase.Running)
            Refuse(await preparation.Stop.FindRisksAsync(await ReadAfreshAsync(), cancellationToken));

        // A later update of the stopped deployment must not annotate a PVC that has replaced a lost one.
        if (phase == StopPhase.Stopped && !change.OldOutputs.IsStopped())
            await preparation.Stop.AnnotatePvcsAsync(cancellationToken);

        Task<ServerObjects> ReadAfreshAsync() => ServerObjects.ReadAsync(client, declared.Spec, cancellationToken);

        void Refuse(IEnumerable<Risk> risks)
        {
            var refusals = risks.Select(declared.Consent!.Refusal).OfType<Diagnostic>()
                .Select(refusal => refusal with { Remedy = $"No pod was restarted. {refusal.Remedy}" }).ToList();
            if (refusals.Count > 0)
                throw new DiagnosticException(refusals);
        }
    }

    /// <summary>
    /// Deletes the Secret with the folder assignment. The workloads are deleted before this resource, so no agent needs
    /// the assignment any more.
    /// </summary>
    protected override async Task RemoveAsync(
        Urn urn, SpecInputs<DataCheckSpec> inputs, CancellationToken cancellationToken)
    {
        if (FolderAssigner.SecretOf(DeclaredChange.From(inputs.Bag)!) is not { } secret)
            return;
        var client = await environment.OpenKubernetes(inputs.Kubernetes, cancellationToken);
        await client.DeleteAsync(secret, cancellationToken);
    }

    /// <returns>Whether the update has to read folders, or to write another assignment.</returns>
    private async Task<bool> CheckFoldersAsync(
        Urn urn, FolderAssigner folders, FolderObservation observation, List<CheckFailure> failures,
        CancellationToken cancellationToken)
    {
        if (observation.Uninspected.Count > 0)
        {
            await ReportUninspectedAsync(urn, folders, observation);
            return true;
        }

        if (observation.Current is null)
            return true;
        var plan = await folders.PlanAsync(observation, _ => { }, cancellationToken);
        failures.AddRange(plan.Refusals.Select(refusal => new CheckFailure("", $"{refusal}")));
        foreach (var effect in plan.Effects)
            await log.WarnAsync(urn, effect.Kind, effect.Text);
        return FolderAssigner.Differs(observation.Current, plan.Assignment);
    }

    /// <summary>
    /// Reports that existing volumes will be inspected by the update, because a preview creates no pod. The update
    /// refuses data that doesn't fit, unless allowDataLoss allows it.
    /// </summary>
    private Task ReportUninspectedAsync(Urn urn, FolderAssigner folders, FolderObservation observation)
    {
        var members = Amounts.List(observation.Uninspected.Select(found => found.Member));
        var text = $"before any server starts, up checks whose data the existing volumes of {members} have";
        return folders.HasConsent
            ? log.WarnAsync(urn, EffectKind.Unknown, $"{text}. The declared codes may allow it to give that data up")
            : log.InfoAsync(urn, text);
    }

    private async Task AssignFoldersAsync(
        Urn urn, FolderAssigner folders, ServerObjects objects, Restart restart, CancellationToken cancellationToken)
    {
        var observation = await folders.ObserveAsync(objects, cancellationToken);
        Action<string> report = text => log.Progress(urn, $"existing volumes: {text}");
        var plan = await folders.PlanAsync(observation, report, cancellationToken);
        if (plan.Refusals.Count > 0)
            throw new DiagnosticException(plan.Refusals);
        foreach (var effect in plan.Effects)
            await log.WarnAsync(urn, effect.Kind, effect.Text);
        var assignment = plan.Assignment with { CheckedMaxMemory = restart.LoweredMaxMemory };
        await folders.SaveAsync(observation, assignment, cancellationToken);
    }

    private async Task ReportAsync(Urn urn, Restart restart, List<CheckFailure> failures)
    {
        foreach (var risk in restart.Risks)
        {
            // While the id of the change is unknown, its consent code is unknown too, so only the update can ask for
            // consent.
            var refusal = risk.Kind == RiskKind.Outage ? risk.Finding : restart.Inputs.Consent?.Refusal(risk);
            if (refusal is not null)
            {
                failures.Add(new CheckFailure("", $"{refusal}"));
                continue;
            }

            var kind = risk.Kind == RiskKind.Loss ? EffectKind.DataLoss : EffectKind.Unknown;
            await log.WarnAsync(urn, kind, Describe(risk));
        }

        if (restart.Reverted.Count > 0)
        {
            await log.InfoAsync(urn, EffectKind.Restart,
                $"a change by hand to the pod template is reverted, which restarts {Amounts.List(restart.Reverted)}");
        }

        var slowPod = restart.Servers.Where(server => server is { Restarts: true, Pod.IsEphemeral: false })
            .Select(server => server.Pod).FirstOrDefault(FinalSave.MayBeTooSlow);
        if (slowPod is not null && restart.Inputs.Servers.IsOnVolume)
            await log.WarnAsync(urn, $"{FinalSave.Warning(slowPod)}");
        if (DataRules.Conversion(restart.Inputs.Servers, restart.Servers) is { } conversion)
            await log.InfoAsync(urn, EffectKind.Data, conversion);
        if (restart is { MissingNode: { } missing, NeedsTestPod: true })
            await log.WarnAsync(urn, $"{missing} No server restarts until a test pod of that size has got a node.");
        if (restart.TestPodQuestion is { } open)
            await log.InfoAsync(urn, EffectKind.Unknown, $"a test pod shows, before any restart, {open}");
        await log.UncheckedAsync(urn, "the data", DataRules.Unasked(restart.Servers));
        if (restart.DryRunFailure is { } why)
            await log.UncheckedAsync(urn, "whether Kubernetes accepts the new pods", why);
    }

    /// <summary>
    /// The id of the change. It stays the same as long as the declared workloads and maxmemory do, so an interrupted
    /// change continues with the same consent. Each stop and each start is a change of its own.
    /// </summary>
    private static PropertyValue ChangeOf(CheckRequest request)
    {
        if (DeclaredChange.From(request.NewInputs)?.Digests is not { } digests)
            return PropertyValue.Computed;
        var last = request.OldInputs.Text(ChangeName);
        var isSame = PropertyValues.Same(request.OldInputs.Find("workloads"), request.NewInputs.Find("workloads"))
            && request.OldInputs.IsStopped() == request.NewInputs.IsStopped()
            && MaxMemoryIn(request.OldInputs) == MaxMemoryIn(request.NewInputs);
        string[] parts = [.. digests.Values.Order(), $"{MaxMemoryIn(request.NewInputs)}"];
        return new(last is not null && isSame ? last : Consent.Next(last ?? request.Urn, parts));

        static long? MaxMemoryIn(PropertyBag bag) => bag.Read<DataCheckSpec>(SpecJson.InputName)?.MaxMemory;
    }
}
