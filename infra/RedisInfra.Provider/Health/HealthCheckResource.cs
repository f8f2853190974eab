using k8s.Models;
using Pulumi;
using Pulumi.Experimental.Provider;
using RedisInfra.Contract.Placement;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Backups;
using RedisInfra.Model.Backups.Jobs;
using RedisInfra.Model.Cost;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Removal;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Provider.Health;

/// <summary>
/// redisinfra:index:HealthCheck: comes after all other resources of a deployment, and fails the update if an object
/// still isn't as declared, if something else serves the deployment's clients, or if a server waits with damaged files.
/// It is deleted before all other resources, so a refusal of its deletion keeps all of them. For the same
/// reason, it takes the backups before the deployment or one of its pools is deleted, and then releases their pods. It
/// also runs the first check for held backups, which needs the CronJobs, reports how an update alters what the
/// deployment costs and holds, and completes the <see cref="DeclarationRecord"/>.
/// </summary>
internal sealed class HealthCheckResource(ProviderEnvironment environment, EngineLog log, DeclarationRecorder recorder)
    : Resource<Components.HealthCheck, Declaration>
{
    /// <summary>The time for Kubernetes' controllers to act on the last changes.</summary>
    private static readonly TimeSpan s_settleTimeout = TimeSpan.FromSeconds(5);
    /// <summary>The time for the pods of a stopped deployment to save their data and end.</summary>
    private static readonly TimeSpan s_stopTimeout = TimeSpan.FromMinutes(10);

    private static readonly TimeSpan s_pollInterval = TimeSpan.FromSeconds(1);

    private readonly FinalBackups _finalBackups = new(environment, log);
    private readonly FootprintReport _footprint = new(environment, log);

    protected override Task<PropertyBag> CheckAsync(
        CheckRequest request, SpecInputs<Declaration>? inputs, List<CheckFailure> failures,
        CancellationToken cancellationToken) =>
        _footprint.WriteAsync(request, cancellationToken);

    /// <summary>The deletion of a kept PVC is no drift, so the record of these PVCs causes no update.</summary>
    public override DiffResponse Diff(DiffRequest request) => PropertyValues.Difference(
        BaselineOf(request).Remove(KeptPvc.InputName), request.NewInputs.Remove(KeptPvc.InputName));

    /// <summary>The Preflight has already reported the findings, so they only cause an update here.</summary>
    protected override async Task<bool> HasDriftedAsync(
        DiffRequest request, SpecInputs<Declaration> inputs, CancellationToken cancellationToken)
    {
        if (await recorder.IsOutdatedAsync(inputs.Kubernetes, cancellationToken))
            return true;

        var observation = await ObserveAsync(inputs, cancellationToken);
        var health = await EvaluateAsync(inputs, observation, cancellationToken);
        var hasWork = health.Findings.Any(
            finding => finding.Action != UpAction.Warn || finding.Level == HealthLevel.Unknown);
        // A CronJob that this update has just created again is as declared, and changes no input of this resource.
        var lacksHoldCheck = observation.FindHoldChecksWithoutResult().Any();
        var releases = await new ReleaseRecord(environment, inputs.Kubernetes).ReadAsync(cancellationToken);
        var hasOtherReleases = releases.ChangesFor(inputs.Kubernetes.Deployment!, inputs.Spec).Any();
        var hasNewObjects = FieldManagerUpdate.FindNew(inputs.Spec, observation).Any();
        return hasWork || lacksHoldCheck || hasOtherReleases || hasNewObjects;
    }

    protected override Task PreviewAsync(Change<SpecInputs<Declaration>> change, CancellationToken cancellationToken) =>
        _finalBackups.PreviewAsync(change.Urn, change.Inputs.Kubernetes, BackupsOfRemovedPools(change));

    protected override async Task RunAsync(Change<SpecInputs<Declaration>> change, CancellationToken cancellationToken)
    {
        if (change.Inputs.Spec.IsStopped)
            await WaitForPodsToEndAsync(change, cancellationToken);

        var wait = new Wait("the objects to be as declared", s_settleTimeout, s_pollInterval, environment.Time);
        Observation observation;
        List<Finding> left;
        do
        {
            observation = await ObserveAsync(change.Inputs, cancellationToken);
            var health = await EvaluateAsync(change.Inputs, observation, cancellationToken);
            left = [.. health.Findings.Where(FailsTheUpdate)];
        }
        while (left.Count > 0 && await wait.TryPauseAsync(cancellationToken));

        if (left.Count > 0)
        {
            var summary = HealthErrors.NotRepaired.At(change.Inputs.Kubernetes.Deployment ?? "");
            throw new DiagnosticException([summary, .. left.Select(finding => finding.ToDiagnostic())]);
        }

        await FieldManagerUpdate.RunAsync(environment, change.Inputs, observation, cancellationToken);
        await LabelUpdate.RunAsync(environment, change, cancellationToken);

        // The Preflight judges the placement of pods that already exist.
        var hasNewGroups = change.OldInputs?.Spec.HasSameGroupsAs(change.Inputs.Spec) is not true;
        if (hasNewGroups && !change.Inputs.Spec.IsStopped)
            await WarnOfSinglePointsAsync(change.Urn, change.Inputs, cancellationToken);

        var kubernetes = change.Inputs.Kubernetes;
        foreach (var cronJob in observation.FindHoldChecksWithoutResult())
            await CheckHoldsAsync(change.Urn, kubernetes, cronJob, cancellationToken);

        // The proxies no longer serve these pools, so their backups have the last writes.
        await _finalBackups.TakeAsync(change.Urn, kubernetes, BackupsOfRemovedPools(change), cancellationToken);

        var record = new ReleaseRecord(environment, kubernetes);
        var releases = await record.ReadAsync(cancellationToken);
        await record.ChangeAsync(releases.ChangesFor(kubernetes.Deployment!, change.Inputs.Spec), cancellationToken);
        await new PvcKeeper(environment, log).DeleteReleasedAsync(change.Urn, kubernetes, cancellationToken);
        await recorder.CompleteAsync(kubernetes, cancellationToken);
    }

    protected override async Task RemoveAsync(
        Urn urn, SpecInputs<Declaration> inputs, CancellationToken cancellationToken)
    {
        RefuseStillDeclared(urn, inputs.Kubernetes);
        var record = new ReleaseRecord(environment, inputs.Kubernetes);
        await record.RefuseProtectedAsync(cancellationToken);
        await _finalBackups.TakeAsync(urn, inputs.Kubernetes, BackupsOf(inputs), cancellationToken);
        await record.ChangeAsync([PodReleases.Keep(groups: [])], cancellationToken);
    }

    /// <summary>Pulumi doesn't wait for the pods to end. Pods that remain fail the check that follows.</summary>
    private async Task WaitForPodsToEndAsync(
        Change<SpecInputs<Declaration>> change, CancellationToken cancellationToken)
    {
        var wait = new Wait("the pods to end", change.TimeoutOr(s_stopTimeout), s_pollInterval, environment.Time);
        var client = await environment.OpenKubernetes(change.Inputs.Kubernetes, cancellationToken);
        do
        {
            var pods = await client.ListAsync<V1Pod>(null, cancellationToken);
            var roster = new PodRoster(change.Inputs.Spec, [.. pods.Select(ObservedModels.FromPod)]);
            var sets = await client.ListAsync<V1StatefulSet>(null, cancellationToken);
            var stoppedSets = sets.Where(set => set.Size() == 0).Select(set => set.Name()).ToHashSet();
            var ending = roster.All.Count(pod => pod.IsTerminating || stoppedSets.Contains(pod.Workload ?? ""));
            if (ending == 0)
                return;
            log.Progress(change.Urn, $"waiting for {Amounts.Count(ending, "pod")} to end");
        }
        while (await wait.TryPauseAsync(cancellationToken));
    }

    /// <summary>
    /// A hold of a backup outlives the CronJobs, but <c>status</c> and the alert only learn of it from their Jobs. No
    /// result of this check fails the update.
    /// </summary>
    private async Task CheckHoldsAsync(
        Urn urn, KubernetesSettings kubernetes, string cronJob, CancellationToken cancellationToken)
    {
        var result = await HoldCheck.RunAsync(RunJobAsync, environment.Time, cancellationToken);
        if (result.Hold is { } hold)
            await log.WarnAsync(urn, $"{hold}");
        if (result.Failure is { } why)
        {
            await log.UncheckedAsync(
                urn, $"whether a backup is held (CronJob {cronJob})", why,
                remedy: "Until a backup or the hourly check has run, status may not report a held backup. Run "
                    + "redisinfra backup list, which names the held backups.");
        }

        async Task RunJobAsync(string command, CancellationToken deadline)
        {
            var client = await environment.OpenKubernetes(kubernetes, deadline);
            var job = await client.FindJobOfCronJobAsync(kubernetes.Namespace, cronJob, deadline)
                ?? throw new IOException($"CronJob {cronJob} is missing");
            await client.RunAsync(job, command, text => log.Progress(urn, text), deadline);
        }
    }

    private static FinalBackup[] BackupsOf(SpecInputs<Declaration>? inputs) =>
        inputs?.Find<FinalBackup[]>(FinalBackup.InputName) ?? [];

    private static IEnumerable<FinalBackup> BackupsOfRemovedPools(Change<SpecInputs<Declaration>> change) =>
        FinalBackup.OfRemovedPools(BackupsOf(change.OldInputs), BackupsOf(change.Inputs));

    /// <summary>A missing permission doesn't fail the update, because the Preflight has warned of it.</summary>
    private static bool FailsTheUpdate(Finding finding) =>
        finding.Action != UpAction.Warn || finding.Message.Is(HealthErrors.ObjectsUnchecked);

    /// <summary>A component with another URN may have adopted the objects that this deletion would remove.</summary>
    private void RefuseStillDeclared(Urn urn, KubernetesSettings settings)
    {
        if (environment.Declared.Find(Schema.Token, settings).All(urn.Equals))
            return;
        throw new DiagnosticException(ArgumentErrors.Duplicate.At(
            $"{settings.Namespace}/{settings.Deployment}",
            "The state has this deployment twice, and deleting one component would delete the objects of both.",
            remedy: "Find the component that is no longer declared with `pulumi stack --show-urns`, and remove it "
                + "from the state only: `pulumi state delete --target-dependents URN`."));
    }

    /// <summary>The scheduler may have crowded new pods, and an empty volume is the easiest to replace.</summary>
    private Task WarnOfSinglePointsAsync(Urn urn, SpecInputs<Declaration> inputs, CancellationToken cancellationToken)
    {
        if (inputs.Spec.Redundancy is not { } redundancy || !redundancy.MustSurvive(FailureDomainKind.Node))
            return Task.CompletedTask;
        if (!redundancy.Groups.Any(redundancy.IsRedundant))
            return Task.CompletedTask;

        return environment.TryAsync(
            Timeouts.Plan,
            async deadline =>
            {
                var observer = new DeploymentObserver(environment, inputs.Kubernetes);
                var observation = await observer.ObserveWithAgentsAsync(inputs.Spec, deadline);
                var health = DeploymentHealth.Evaluate(inputs.Spec, observation);
                foreach (var (_, message) in Finding.Summarize(health.Findings.Where(IsSinglePoint)))
                    await log.WarnAsync(urn, $"{message}");
                if (health.Predictions.IsEmpty)
                    await UncheckedAsync(new FailureReason("pods or roles aren't settled"));
            },
            UncheckedAsync, cancellationToken);

        Task UncheckedAsync(FailureReason why) => log.UncheckedAsync(urn, "the placement", why);

        static bool IsSinglePoint(Finding finding) =>
            finding.Level != HealthLevel.Ok && finding.Message.Is(HealthErrors.SinglePointOfFailure);
    }

    private Task<Observation> ObserveAsync(SpecInputs<Declaration> inputs, CancellationToken cancellationToken) =>
        new DeploymentObserver(environment, inputs.Kubernetes).ObserveObjectsAsync(inputs.Spec, cancellationToken);

    private async Task<DeploymentHealth> EvaluateAsync(
        SpecInputs<Declaration> inputs, Observation observation, CancellationToken cancellationToken)
    {
        var health = DeploymentHealth.Evaluate(inputs.Spec, observation);
        var unready = health.Findings.Where(finding => finding.Message.Is(HealthErrors.PodNotReady))
            .SelectMany(finding => finding.Subjects).ToHashSet();
        if (!observation.Pods.Any(pod => pod is { IsDataServer: true, IsRunning: true } && unready.Contains(pod.Name)))
            return health;

        // Only its agent knows whether a server waits because of damaged files.
        var observer = new DeploymentObserver(environment, inputs.Kubernetes);
        var withAgents = await observer.ObserveWithAgentsAsync(inputs.Spec, cancellationToken);
        var failures = DeploymentHealth.Evaluate(inputs.Spec, withAgents).Findings
            .Where(finding => finding.Action == UpAction.Fail);
        return DeploymentHealth.Combine(health.Findings.Concat(failures));
    }
}
