using k8s.Models;
using Pulumi;
using Pulumi.Experimental.Provider;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Errors;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Backups;
using RedisInfra.Model.Backups.Restores;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Pods;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;

namespace RedisInfra.Provider.Backups;

/// <summary>
/// The DataImportCheck of a restore: runs before the servers are created or changed, and refuses a restore that can't
/// be done. The check runs in a Job, even in a preview, because only pods can reach the backup storage.
/// </summary>
internal sealed class RestoreCheckStrategy(ProviderEnvironment environment, EngineLog log)
    : Resource<Components.DataImportCheck, RestoreSpec, RestoreInputs>(RestoreInputs.From), IStrategy
{
    /// <summary>A node may have to pull three images.</summary>
    private static readonly TimeSpan s_previewTimeout = TimeSpan.FromMinutes(3);

    public string Kind => RestoreSpec.Kind;

    protected override Task<bool> HasDriftedAsync(
        DiffRequest request, RestoreInputs inputs, CancellationToken cancellationToken) =>
        inputs.IsUnfinishedAsync(environment, cancellationToken);

    protected override Task PreviewUnknownAsync(Urn urn) =>
        UncheckedAsync(urn, new FailureReason("some arguments aren't known yet"));

    protected override Task PreviewAsync(Change<RestoreInputs> change, CancellationToken cancellationToken) =>
        environment.TryAsync(
            s_previewTimeout,
            async cancellationToken =>
            {
                var client = await environment.OpenKubernetes(change.Inputs.Kubernetes, cancellationToken);
                await PlanAsync(client, change, cancellationToken);
            },
            why => UncheckedAsync(change.Urn, why), cancellationToken);

    protected override async Task RunAsync(Change<RestoreInputs> change, CancellationToken cancellationToken)
    {
        var inputs = change.Inputs;
        var client = await environment.OpenKubernetes(inputs.Kubernetes, cancellationToken);
        if (await PlanAsync(client, change, cancellationToken) is not { } record)
            return;

        var haveSettingsChanged = change.OldInputs is { } old
            && Document.Write(old.Settings) != Document.Write(inputs.Settings);
        if (!record.HasBegun)
        {
            await inputs.WriteAsync(client, record, cancellationToken);
        }
        else if (haveSettingsChanged
            && await client.GetAsync(inputs.JobRef, cancellationToken) is { } job
            && !BackupJob.HasSucceeded(job.As<V1Job>()))
        {
            // Stop the Job: it must not write keys while the servers are being changed.
            await client.DeleteAsync(inputs.JobRef, cancellationToken);
        }
    }

    protected override Task RemoveAsync(Urn urn, RestoreInputs inputs, CancellationToken cancellationToken) =>
        environment.CleanUpAsync(
            inputs.Kubernetes,
            async client =>
            {
                // An unreadable record stays, because it may belong to a restore of the command line.
                if ((await inputs.ParseRecordAsync(client, cancellationToken)).Value is not { Choice: null } record)
                    return;
                var job = await client.GetAsync(inputs.JobRef, cancellationToken);
                var hasSucceeded = job is not null && BackupJob.HasSucceeded(job.As<V1Job>());
                await inputs.AbandonAsync(client, cancellationToken);
                await CallServersAsync(inputs, new AgentCall.AbandonRestore(), cancellationToken);
                if (!record.HasBegun || hasSucceeded)
                    return;

                var finding = SharedErrors.RestoreUnfinished.At(
                    inputs.Id, $"The restore of {record.Plan.Summary} is removed before it has finished.",
                    remedy: "The servers, or their volumes, may have only some of its keys.");
                await log.WarnAsync(urn, $"{finding with { Severity = Severity.Warning }}");
            },
            why => log.UncheckedAsync(urn, "what is left of the restore", why), cancellationToken);

    /// <summary>Checks and reports the declared restore. A restore that has begun isn't checked again.</summary>
    /// <returns>Its record; null if the restore has ended.</returns>
    private async Task<RestoreRecord?> PlanAsync(
        IKubeClient client, Change<RestoreInputs> change, CancellationToken cancellationToken)
    {
        var inputs = change.Inputs;
        var found = await inputs.ReadRecordAsync(client, cancellationToken);
        var record = found?.Request == inputs.Request ? found : null;
        // Each check that has succeeded has left a record, and only the end of the restore deletes it.
        if (record is null && change.OldInputs?.Request == inputs.Request)
            return null;
        if (record is null && found is { HasBegun: true })
            throw new DiagnosticException(RestoreSecret.Unfinished(inputs.Id, found.Plan.Summary));

        if (record is not { HasBegun: true })
        {
            await RefuseKeysAsync(client, change, cancellationToken);
            // The backup that latest has meant once stays the same.
            var request = inputs.Settings.Restore! with { Backup = record?.Plan.Id ?? inputs.Settings.Restore.Backup };
            var job = inputs.Job.With(inputs.Settings with { Restore = request });
            var plan = await RunPlanAsync(client, change, job, cancellationToken);
            record = new(inputs.Request, plan with { Run = $"{Guid.NewGuid():N}" });
        }

        JobSizeCheck.RefuseSmallLimits(inputs, record);
        await ReportAsync(change.Urn, record);
        await JobSizeCheck.CheckAsync(log, change.Urn, inputs, record);
        return record;
    }

    private async Task<RestorePlan> RunPlanAsync(
        IKubeClient client, Change<RestoreInputs> change, BackupJob job, CancellationToken cancellationToken)
    {
        var inputs = change.Inputs;
        // The backup storage can't be reached without these objects. A preview only warns, because up may create them.
        if (await client.MissingAsync(inputs.Job, inputs.Spec.Needs, cancellationToken) is [_, ..] missing)
            throw new UnreachableException(missing);

        // In a preview, the ServiceAccount and the agent's Secret may not exist yet, so the Job must run without them.
        job = job with { AgentFiles = ContentSecret.Encode(AgentProgram.Files) };
        if (await client.GetAsync(inputs.RecordRef with { Kind = Kinds.ServiceAccount }, cancellationToken) is null)
            job = job.WithoutAccount();
        try
        {
            Action<string> report = text => log.Progress(change.Urn, text);
            var output = (await client.RunAsync(job, BackupLayout.PlanCommand, report, cancellationToken)).Reason;
            return Document.Read<RestorePlan>(output).OrFail("the plan of its Job")!;
        }
        catch (DiagnosticException failure)
        {
            throw failure.WithRemedy(
                SharedErrors.JobFailed, "No key was written. Correct the cause, and run up again.");
        }
    }

    /// <summary>
    /// Refuses the restore if a server already has keys. An unreachable server only causes a warning, because the Job
    /// checks all servers again before it writes.
    /// </summary>
    private async Task RefuseKeysAsync(
        IKubeClient client, Change<RestoreInputs> change, CancellationToken cancellationToken)
    {
        var replies = await CallServersAsync(change.Inputs, new AgentCall.Describe(), cancellationToken);
        List<string> serversWithKeys = [];
        List<(string Pod, string Why)> unreachable = [];
        foreach (var (pod, reply) in replies)
        {
            if (reply.Server is not { } report)
                unreachable.Add((pod, reply.WhyIncomplete));
            else if (InfoText.Parse(report.Info).KeyCount is > 0 and var keys)
                serversWithKeys.Add($"{pod} has {Amounts.Count(keys, "key")}");
        }

        if (serversWithKeys.Count > 0)
        {
            throw new DiagnosticException(SharedErrors.ServersHaveKeys.At(
                change.Inputs.Id, $"The servers aren't empty: {Amounts.List(serversWithKeys)}."));
        }

        await log.UncheckedAsync(change.Urn, "the keys", unreachable);
        if (replies.Count == 0)
            await WarnOfKeptPvcsAsync(client, change, cancellationToken);
    }

    /// <summary>Servers that don't exist yet can't be asked, but they will load the files of a kept PVC.</summary>
    private async Task WarnOfKeptPvcsAsync(
        IKubeClient client, Change<RestoreInputs> change, CancellationToken cancellationToken)
    {
        var spec = change.Inputs.Spec;
        var pvcs = await client.ListAsync("v1", "PersistentVolumeClaim", spec.Pvcs ?? spec.Pods, cancellationToken);
        if (pvcs.Count == 0)
            return;
        await log.WarnAsync(
            change.Urn, EffectKind.Data,
            $"The servers start on existing PVCs: {Amounts.List(pvcs.Select(pvc => pvc.Name()))}. If these have keys, "
            + "the restore is refused before it writes one. To go on with those keys, remove restore");
    }

    private async Task<List<(string Pod, AgentReply Reply)>> CallServersAsync(
        RestoreInputs inputs, AgentCall call, CancellationToken cancellationToken)
    {
        var client = await environment.OpenKubernetes(inputs.Kubernetes, cancellationToken);
        List<(string, AgentReply)> replies = [];
        var pods = await client.ListAsync<V1Pod>(inputs.Spec.Pods, cancellationToken);
        foreach (var pod in pods.Where(pod => !pod.HasEnded()))
            replies.Add((pod.Name(), await environment.CallAsync(client, pod, call, cancellationToken)));
        return replies;
    }

    private async Task ReportAsync(Urn urn, RestoreRecord record)
    {
        var summary = record.HasBegun
            ? $"the restore of {record.Plan.Summary} continues"
            : $"restores {record.Plan.Summary}, in about {Amounts.About(record.Plan.Time)}";
        await log.InfoAsync(urn, EffectKind.Data, summary);
        if (record.Plan.Loss is { } loss)
            await log.WarnAsync(urn, EffectKind.DataLoss, $"the restore loses {loss}");
        foreach (var warning in record.Plan.Warnings)
            await log.WarnAsync(urn, EffectKind.Data, warning.TrimEnd('.'));
    }

    private Task UncheckedAsync(Urn urn, FailureReason why) => log.UncheckedAsync(
        urn, "the restore", why, remedy: "It is checked again before up creates or restarts a server.");
}
