using Pulumi;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Backups;
using RedisInfra.Model.Backups;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Backups;

/// <summary>
/// redisinfra:index:BackupCheck: comes before restarts and moves. A change is compared with the CronJob, which
/// describes the last update that has succeeded. So taking back an update that has failed needs no backup.
/// </summary>
internal sealed class BackupCheckResource(ProviderEnvironment environment, EngineLog log)
    : Resource<Components.BackupCheck, BackupCheckSpec, DeclaredBackups>(inputs => new(inputs))
{
    /// <summary>Users and settings of running servers have changed before, because a backup needs some.</summary>
    private const string Untouched = "No pod was restarted, and no key was moved";

    protected override Task PreviewUnknownAsync(Urn urn) => log.InfoAsync(urn, EngineLog.Unknown);

    protected override Task PreviewAsync(Change<DeclaredBackups> change, CancellationToken cancellationToken) =>
        environment.TryAsync(
            Timeouts.Preview,
            async token =>
            {
                await using var objects = await environment.OpenObjects(change.Inputs.Kubernetes, token);
                // This update may create them.
                foreach (var missing in await objects.MissingAsync(change.Inputs.Job, change.Inputs.Spec.Needs, token))
                    await log.WarnAsync(change.Urn, $"{missing with { Severity = Severity.Warning }}");
                if (await PlanAsync(objects, change, token) is var (_, why))
                    await log.InfoAsync(change.Urn, EffectKind.Backup, $"a backup is taken first, because {why}");
            },
            why => change.IsNew ? Task.CompletedTask
                : log.UncheckedAsync(change.Urn, new Unchecked("the need for a backup", why)),
            cancellationToken);

    protected override async Task RunAsync(Change<DeclaredBackups> change, CancellationToken cancellationToken)
    {
        using var either = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, environment.EngineGone);
        var (inputs, token) = (change.Inputs, either.Token);
        Action<string> report = text => log.Progress(change.Urn, text);
        await using var objects = await environment.OpenObjects(inputs.Kubernetes, token);
        if (change.Old is null || !inputs.HasTargetOf(change.Old))
        {
            if (await objects.MissingAsync(inputs.Job, inputs.Spec.Needs, token) is [_, ..] missing)
                throw new DiagnosticException(missing);
            await RunAsync(
                inputs.Job, BackupLayout.CheckCommand, $"{Untouched}. Correct the cause, and run up again.");
        }

        if (change.Old?.Settings.Place is { } old && old != inputs.Settings.Place)
            await ReleaseClaimAsync(objects, inputs.Job, token);
        if (await PlanAsync(objects, change, token) is var (job, why))
        {
            var result = await RunAsync(
                job, BackupLayout.RunCommand,
                $"{Untouched}. A backup is needed because {why}. Run up again, or set backups.beforeChanges to false "
                + "to go on without one.");
            await log.InfoAsync(change.Urn, result);
        }

        async Task<string> RunAsync(BackupJob job, string command, string remedy)
        {
            try
            {
                return await objects.RunAsync(job, command, report, token);
            }
            catch (DiagnosticException failure)
            {
                throw failure.WithRemedy(BackupErrors.JobFailed, remedy);
            }
        }
    }

    /// <summary>The Job that must run first, and the reason; null if none must.</summary>
    private static async Task<(BackupJob Job, string Why)?> PlanAsync(
        IKubernetesObjects objects, Change<DeclaredBackups> change, CancellationToken token)
    {
        var (inputs, declared) = (change.Inputs, change.Inputs.Job);
        if (!inputs.Spec.BeforeChanges)
            return null;
        var cronJob = await objects.GetAsync(
            new(BackupJob.ApiVersion, "CronJob", declared.Namespace, declared.Name, ""), token);
        var deployed = cronJob is null ? null : BackupJob.From(cronJob);
        if (deployed?.ReadSettings() is { } running)
        {
            var risks = inputs.Settings.RisksAfter(running);
            if (risks.Count == 0)
                return null;
            var job = declared.With(inputs.Settings.Before(running)) with { Owner = deployed.Owner };
            return (job, string.Join(" and ", risks));
        }

        return change.IsNew && await objects.ListAsync("v1", "Pod", inputs.Spec.Pods, token) is [_, ..]
            ? (declared, "the servers already run, and have none yet") : null;
    }

    /// <summary>Kubernetes doesn't delete the claim of an old target while a pod names it, even one that has ended.
    /// </summary>
    private static async Task ReleaseClaimAsync(IKubernetesObjects objects, BackupJob job, CancellationToken token)
    {
        var selector = string.Join(',', job.Labels.Select(label => $"{label.Key}={label.Value}"));
        foreach (var pod in await objects.ListAsync("v1", "Pod", selector, token))
        {
            if (KubernetesPods.Read(pod).IsOver)
                await objects.DeleteAsync(new("v1", "Pod", job.Namespace, pod.Name(), ""), token);
        }
    }
}
