using k8s.Models;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Contract.Backups;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Backups;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Backups.Jobs;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Preflight;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Backups;

/// <summary>
/// redisinfra:index:BackupCheck: takes a backup, if one is needed, before pods restart or keys move. It compares the
/// declaration with the deployed CronJob, which describes the last successful update. So rolling back a failed update
/// needs no backup.
/// </summary>
internal sealed class BackupCheckResource(ProviderEnvironment environment, EngineLog log)
    : Resource<Components.BackupCheck, BackupCheckSpec, DeclaredBackups>(inputs => new(inputs))
{
    /// <summary>
    /// Users and settings of running servers aren't mentioned: they change before this check, because a backup needs
    /// them.
    /// </summary>
    private const string Untouched = "No pod was restarted, and no key was moved";

    private const string FingerprintOutput = "requiredFingerprint";
    private const string FirstBackupOutput = "firstBackup";

    /// <summary>How long a backup waits for broken servers, whose repair waits for the backup.</summary>
    private static readonly TimeSpan s_repairDelay = TimeSpan.FromSeconds(15);

    protected override async Task<bool> HasDriftedAsync(
        DiffRequest request, DeclaredBackups inputs, CancellationToken cancellationToken)
    {
        var stuck = await StuckBackupJobs.FindAsync(environment, inputs, cancellationToken);
        var client = await environment.OpenKubernetes(inputs.Kubernetes, cancellationToken);
        var key = await BackupKeyCheck.ReadAsync(client, inputs, recorded: null, cancellationToken);
        var hasKeyChanged = key.Refusal(inputs.Settings.Place) is not null;
        return stuck.Count > 0 || hasKeyChanged;
    }

    protected override Task PreviewUnknownAsync(Urn urn) => log.InfoAsync(urn, EngineLog.Unknown);

    protected override async Task PreviewAsync(Change<DeclaredBackups> change, CancellationToken cancellationToken)
    {
        if (!change.IsNew)
            KeepFirstBackup(change);
        await JobSizeCheck.ShowAsync(log, change);
        await environment.TryAsync(
            Timeouts.Preview,
            async cancellationToken =>
            {
                var client = await environment.OpenKubernetes(change.Inputs.Kubernetes, cancellationToken);
                // Missing objects are only a warning, because this update may create them.
                var needs = change.Inputs.Spec.Needs;
                foreach (var missing in await client.MissingAsync(change.Inputs.Job, needs, cancellationToken))
                    await log.WarnAsync(change.Urn, $"{missing with { Severity = Severity.Warning }}");
                var settings = change.Inputs.Settings with
                {
                    RequiredFingerprint = await PreviewKeyAsync(client, change, cancellationToken),
                };
                if (await PlanAsync(client, change, settings, cancellationToken) is { } needed)
                    await PreviewBackupAsync(change.Urn, needed);
            },
            why => log.UncheckedUnlessNewAsync(change, "the need for a backup", why), cancellationToken);
    }

    protected override async Task RunAsync(Change<DeclaredBackups> change, CancellationToken cancellationToken)
    {
        var inputs = change.Inputs;
        var client = await environment.OpenKubernetes(inputs.Kubernetes, cancellationToken);
        await JobSizeCheck.ShowAsync(log, change);
        await JobSizeCheck.WarnOfLoweredLimitAsync(log, client, change, cancellationToken);
        await DeleteStuckJobsAsync(client, change, cancellationToken);
        KeepFirstBackup(change);

        var key = await ReadKeyAsync(client, change, cancellationToken);
        if (key.Refusal(inputs.Settings.Place) is { } refusal)
            throw new DiagnosticException(refusal);
        var owner = await client.ReadOwnerAsync(inputs.Kubernetes, cancellationToken);
        var settings = inputs.Settings with { RequiredFingerprint = key.Next, ClusterIdentity = owner.Cluster };
        if (change.OldInputs is null || !inputs.HasSameStorageAs(change.OldInputs))
        {
            if (await client.MissingAsync(inputs.Job, inputs.Spec.Needs, cancellationToken) is [_, ..] missing)
                throw new DiagnosticException(missing);
            var check = inputs.Job.With(settings with { RequiredFingerprint = key.Required });
            var remedy = $"{Untouched}. Correct the cause, and run up again.";
            var result = await RunJobAsync(
                client, change.Urn, check, BackupLayout.CheckCommand, remedy, cancellationToken);
            // A deployment that already had backups knows that its folder has some.
            await ReportAsync(change.Urn, result, withFindings: change.IsNew);
        }

        if (change.OldInputs?.Settings.Place is { } old && old != inputs.Settings.Place)
            await ReleasePvcAsync(client, inputs.Job, cancellationToken);
        if (await PlanAsync(client, change, settings, cancellationToken) is { } backup)
            await BackUpAsync(client, change, backup, cancellationToken);

        change.Outputs[FingerprintOutput] = key.Next is { } required ? new(required) : PropertyValue.Null;
        // The IdentityGuard sets the identity afterwards.
        change.Outputs[IdentityGuard.Output] = PropertyValue.Null;
    }

    private async Task PreviewBackupAsync(Urn urn, NeededBackup backup)
    {
        var refusal = backup.Expected is null ? null : backup.Refusals[backup.Expected];
        // Broken servers may still give a backup, but no backup is ever taken during a restore.
        if (refusal is not null && backup.Expected == BackupObstacle.UnfinishedRestore)
            throw new DiagnosticException(refusal);

        var unless = backup.Expected is { } expected ? $", if that is possible while {expected.Reason}" : "";
        await log.InfoAsync(urn, EffectKind.Backup, $"a backup is taken first, because {backup.Why}{unless}");
        if (refusal is not null)
            await log.WarnAsync(urn, $"{refusal with { Severity = Severity.Warning }}");
    }

    private async Task BackUpAsync(
        IKubeClient client, Change<DeclaredBackups> change, NeededBackup backup, CancellationToken cancellationToken)
    {
        var remedy = $"{Untouched}. A backup is needed because {backup.Why}. Run up again, or set "
            + "backups.beforeChanges to false to go on without one.";
        try
        {
            var result = await RunJobAsync(
                client, change.Urn, backup.Job, BackupLayout.RunCommand, remedy, cancellationToken);
            await ReportAsync(change.Urn, result, withFindings: true);
            // Kubernetes only remembers the Jobs of a CronJob, so status learns of this one from an annotation.
            if (backup.Job.Owner is null)
                change.Outputs[FirstBackupOutput] = new($"{environment.Time.GetUtcNow() + client.ClockOffset:O}");
        }
        catch (DiagnosticException failure) when (backup.ObstacleIn(failure) is { } obstacle)
        {
            if (backup.Refusals[obstacle] is { } needsConsent)
                throw new DiagnosticException(needsConsent);
            await log.WarnAsync(change.Urn, $"The update goes on without a backup, because {obstacle.Reason}");
        }
    }

    private async Task<LogLine> RunJobAsync(
        IKubeClient client, Urn urn, BackupJob job, string command, string remedy, CancellationToken cancellationToken)
    {
        try
        {
            return await client.RunAsync(job, command, text => log.Progress(urn, text), cancellationToken);
        }
        catch (DiagnosticException failure)
        {
            throw job.AddAdvice(failure, remedy);
        }
    }

    private static void KeepFirstBackup(Change<DeclaredBackups> change) => change.Outputs[FirstBackupOutput] =
        change.OldOutputs.Text(FirstBackupOutput) is { } time ? new(time) : PropertyValue.Null;

    private async Task ReportAsync(Urn urn, LogLine result, bool withFindings)
    {
        await log.InfoAsync(urn, result.Reason);
        foreach (var finding in withFindings ? result.Diagnostics : [])
            await log.WarnAsync(urn, finding.ToString());
    }

    private async Task DeleteStuckJobsAsync(
        IKubeClient client, Change<DeclaredBackups> change, CancellationToken cancellationToken)
    {
        var inputs = change.Inputs;
        if (await StuckBackupJobs.FindAsync(environment, inputs, cancellationToken) is [_, ..] stuck)
        {
            // Their pods stay until their nodes confirm that the pods have stopped.
            foreach (var job in stuck.Select(pod => pod.Job).OfType<string>().Distinct())
                await client.DeleteAsync(new("batch/v1", "Job", inputs.Job.Namespace, job), cancellationToken);
            var warning = stuck.Warning(
                $"CronJob {inputs.Job.Name}", "The Jobs of these pods were deleted, so that backups start again.");
            await log.WarnAsync(change.Urn, warning.ToString());
        }
    }

    private static Task<BackupKeyCheck> ReadKeyAsync(
        IKubeClient client, Change<DeclaredBackups> change, CancellationToken cancellationToken) =>
        BackupKeyCheck.ReadAsync(client, change.Inputs, change.OldOutputs.Text(FingerprintOutput), cancellationToken);

    /// <summary>Refuses a changed key.</summary>
    /// <returns>The key that the Jobs will require; null if that isn't known yet.</returns>
    private async Task<string?> PreviewKeyAsync(
        IKubeClient client, Change<DeclaredBackups> change, CancellationToken cancellationToken)
    {
        var key = await ReadKeyAsync(client, change, cancellationToken);
        if (key.Refusal(change.Inputs.Settings.Place) is { } refusal)
        {
            if (!key.IsSecretBehind)
                throw new DiagnosticException(refusal);
            // This update may write the new key into the Secret.
            await log.WarnAsync(change.Urn, $"{refusal with { Severity = Severity.Warning }}");
        }

        if (key.Required is { } required)
            change.Outputs[FingerprintOutput] = new(required);
        return key.Next;
    }

    /// <summary>The backup Job that must run before the change, and the reason; null if no backup is needed.</summary>
    /// <param name="client">The Kubernetes cluster.</param>
    /// <param name="change">The update.</param>
    /// <param name="settings">The declared settings, with the required key and the cluster's identity.</param>
    /// <param name="cancellationToken">Cancels the reads.</param>
    private async Task<NeededBackup?> PlanAsync(
        IKubeClient client, Change<DeclaredBackups> change, BackupSettings settings,
        CancellationToken cancellationToken)
    {
        var inputs = change.Inputs;
        var declared = inputs.Job.With(settings);
        if (!inputs.Spec.BeforeChanges)
            return null;
        var pods = await client.ListAsync<V1Pod>(inputs.Spec.Pods, cancellationToken);
        var deployed = await client.FindJobOfCronJobAsync(declared.Namespace, declared.Name, cancellationToken);

        // Unreadable settings must neither skip the backup, nor block the update that writes them again.
        var recorded = (change.OldInputs ?? inputs).Settings with
        {
            RequiredFingerprint = settings.RequiredFingerprint,
            ClusterIdentity = settings.ClusterIdentity,
        };
        if (deployed is not null)
        {
            var running = deployed.ReadSettings() ?? recorded;
            var risks = settings.RisksAfter(running);
            if (risks.Count == 0)
                return null;

            // Other resources refuse to change the data of stopped servers, so only a consent or a key is new.
            if (deployed.IsStopped(pods))
                return null;
            var before = settings.Before(running) with { Size = inputs.Spec.SizeBefore(running) };
            var now = environment.Time.GetUtcNow() + client.ClockOffset;
            var movesKeys = settings.MovesKeysAfter(running);
            var mayBeRepair = !movesKeys && !settings.ChangesKeyAfter(running)
                && pods.Any(pod => !PodDiagnosis.IsReady(pod) || PodDiagnosis.IsCrashing(pod, now));
            if (mayBeRepair)
                before = before with { Timeout = s_repairDelay };

            List<BackupObstacle> excuses = mayBeRepair ? [BackupObstacle.BrokenServers] : [];
            var expected = excuses.FirstOrDefault();
            // The lock of restores doesn't refuse a move that an earlier update has already tried.
            if (!movesKeys)
                excuses.Add(BackupObstacle.UnfinishedRestore);
            if (!movesKeys && await IsRestoringAsync(client, declared, cancellationToken))
                expected = BackupObstacle.UnfinishedRestore;
            return new(declared.With(before) with { Owner = deployed.Owner }, string.Join(" and ", risks))
            {
                Expected = expected,
                Refusals = excuses.ToDictionary(
                    obstacle => obstacle, obstacle => inputs.Spec.RefusalWithoutBackup(running, obstacle)),
            };
        }

        if (!change.IsNew || pods.Count == 0)
            return null;
        return new(declared, "the servers already run, and have none yet")
        {
            Refusals = { [BackupObstacle.UnfinishedRestore] = null },
        };
    }

    private static async Task<bool> IsRestoringAsync(
        IKubeClient client, BackupJob job, CancellationToken cancellationToken)
    {
        var name = RestoreSecret.NameBeside(job.Name);
        var record = await client.GetAsync(new("v1", "Secret", job.Namespace, name), cancellationToken);
        return record?.SecretText(RestoreSecret.UnfinishedEntry) is [_, ..];
    }

    /// <summary>
    /// Deletes the backup pods that have ended. Kubernetes keeps the PVC of the previous backup storage as long as any
    /// pod refers to it, even a pod that has ended.
    /// </summary>
    private static async Task ReleasePvcAsync(
        IKubeClient client, BackupJob job, CancellationToken cancellationToken)
    {
        foreach (var pod in await client.ListAsync<V1Pod>(job.PodSelector, cancellationToken))
        {
            if (pod.HasEnded())
                await client.DeleteAsync(new("v1", "Pod", job.Namespace, pod.Name()), cancellationToken);
        }
    }

    private sealed record NeededBackup(BackupJob Job, string Why)
    {
        /// <summary>
        /// The obstacles that excuse this backup, each with the reason why the change still can't go ahead, if any.
        /// </summary>
        public Dictionary<BackupObstacle, Diagnostic?> Refusals { get; init; } = [];

        /// <summary>The obstacle that exists now; null for none.</summary>
        public BackupObstacle? Expected { get; init; }

        public BackupObstacle? ObstacleIn(DiagnosticException failure) =>
            Refusals.Keys.FirstOrDefault(obstacle => failure.Has(obstacle.Error));
    }
}
