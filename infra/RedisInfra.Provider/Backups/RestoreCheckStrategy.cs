using k8s.Models;
using Pulumi;
using Pulumi.Experimental.Provider;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Errors;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Backups;
using RedisInfra.Model.Backups.Restores;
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
    : Resource<Components.DataImportCheck, RestoreSpec, RestoreInputs>(inputs => new(inputs)), IStrategy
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
                var old = await change.Inputs.ReadRecordAsync(client, cancellationToken);
                var record = await PlanAsync(client, change, old, cancellationToken);
                JobSizeReview.RefuseSmallLimits(change.Inputs, record);
                await ReportAsync(change.Urn, record);
                await JobSizeReview.ReviewAsync(log, change.Urn, change.Inputs, record);
            },
            why => UncheckedAsync(change.Urn, why), cancellationToken);

    protected override async Task RunAsync(Change<RestoreInputs> change, CancellationToken cancellationToken)
    {
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, environment.EngineGone);
        cancellationToken = linked.Token;
        var inputs = change.Inputs;
        var client = await environment.OpenKubernetes(inputs.Kubernetes, cancellationToken);
        var oldRecord = await inputs.ReadRecordAsync(client, cancellationToken);
        var record = await PlanAsync(client, change, oldRecord, cancellationToken);
        JobSizeReview.RefuseSmallLimits(inputs, record);
        var haveSettingsChanged = change.OldInputs is { } old
            && BackupJson.Line(old.Settings) != BackupJson.Line(inputs.Settings);
        if (!record.HasBegun())
        {
            // Delete the Job of an earlier restore, so that its success isn't mistaken for the success of this restore.
            await client.DeleteAsync(inputs.JobRef, cancellationToken);
            await inputs.WriteAsync(client, record, cancellationToken);
        }
        else if (haveSettingsChanged
            && await client.GetAsync(inputs.JobRef, cancellationToken) is { } job
            && !BackupJob.HasSucceeded(job.As<V1Job>()))
        {
            // Stop the Job: it must not write keys while the servers are being changed.
            await client.DeleteAsync(inputs.JobRef, cancellationToken);
        }

        await ReportAsync(change.Urn, record);
        await JobSizeReview.ReviewAsync(log, change.Urn, inputs, record);
    }

    protected override Task RemoveAsync(Urn urn, RestoreInputs inputs, CancellationToken cancellationToken) =>
        environment.CleanUpAsync(
            inputs.Kubernetes,
            async client =>
            {
                var record = await inputs.ReadRecordAsync(client, cancellationToken);
                var job = await client.GetAsync(inputs.JobRef, cancellationToken);
                var hasSucceeded = job is not null && BackupJob.HasSucceeded(job.As<V1Job>());
                // Delete the Job first, so that it can't begin to write after the servers were queried.
                await client.DeleteAsync(inputs.JobRef, cancellationToken);
                if (record?.Unfinished() is not null && !hasSucceeded)
                    await WarnOfMissingKeysAsync(urn, inputs, record, cancellationToken);
                await client.DeleteAsync(inputs.RecordRef, cancellationToken);
            },
            why => log.UncheckedAsync(urn, "what is left of the restore", why), cancellationToken);

    /// <summary>
    /// Warns if servers are only partly restored. The record may only say that a Job was started, so this also looks
    /// for the marker that a Job leaves in each server to which it writes keys.
    /// </summary>
    private async Task WarnOfMissingKeysAsync(
        Urn urn, RestoreInputs inputs, RestoreRecord record, CancellationToken cancellationToken)
    {
        var (reports, unreachable) = await QueryServersAsync(inputs, cancellationToken);
        var partlyRestored = reports.Where(server => server.Report.Restore != "").Select(server => server.Pod).ToList();
        if (partlyRestored.Count == 0 && record.Interrupted is not null)
            partlyRestored.Add("the servers");

        var summary = record.Unfinished()!;
        var scope = inputs.Settings.Restore!.Scope;
        var haveAllAnswered = unreachable.Count == 0;
        var warning = reports.Count == 0 && haveAllAnswered
            ? UnfinishedRestore.RemovedWithoutServers(inputs.Id, summary, scope)
            : UnfinishedRestore.Removed(inputs.Id, summary, scope, partlyRestored, haveAllAnswered);
        if (warning is not null)
            await log.WarnAsync(urn, warning.ToString());
    }

    /// <summary>
    /// Checks the declared restore, and returns the record to store for it. A restore that has begun isn't checked
    /// again.
    /// </summary>
    private async Task<RestoreRecord> PlanAsync(
        IKubeClient client, Change<RestoreInputs> change, RestoreRecord? old,
        CancellationToken cancellationToken)
    {
        var inputs = change.Inputs;
        var same = old?.Request == inputs.Request ? old : null;
        if (same is not null && same.HasBegun())
            return same;
        if (await MayHaveFinishedAsync(client, change, old, cancellationToken))
            return new(inputs.Request, new(inputs.Request, TimeSpan.Zero, ServerMemory: 0), RestoreStage.Lost);
        var scope = inputs.Settings.Restore!.Scope;
        if (scope.Check(inputs.Settings).ToList() is [_, ..] unknown)
            throw new DiagnosticException(unknown);
        if (!scope.IsPartial())
            await RefuseKeysAsync(client, change, old, cancellationToken);

        var job = same is { Stage: RestoreStage.Planned } ? inputs.JobFor(same.Plan) : inputs.Job;
        var plan = await RunPlanAsync(client, change, job, cancellationToken);
        return new(inputs.Request, plan with { Run = $"{Guid.NewGuid():N}" }, RestoreStage.Planned)
        {
            Interrupted = old?.Unfinished(),
        };
    }

    /// <summary>
    /// Whether the record was deleted, and the restore must not simply run again. A whole restore does run again if no
    /// server has keys, as after the loss of the namespace.
    /// </summary>
    private async Task<bool> MayHaveFinishedAsync(
        IKubeClient client, Change<RestoreInputs> change, RestoreRecord? old,
        CancellationToken cancellationToken)
    {
        var inputs = change.Inputs;
        // Each check that has succeeded has left a record.
        var isRecordLost = change.OldInputs?.Request == inputs.Request && old is null or { Stage: RestoreStage.Lost };
        if (!isRecordLost)
            return false;
        // A finished restore leaves no Job.
        if (await client.GetAsync(inputs.JobRef, cancellationToken) is not null)
            return false;
        if (inputs.Settings.Restore!.Scope.IsPartial())
            return true;

        var (reports, _) = await QueryServersAsync(inputs, cancellationToken);
        return reports.Any(server => InfoText.Parse(server.Report.Info).KeyCount > 0);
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
        if (await client.GetAsync(inputs.RecordRef with { Kind = "ServiceAccount" }, cancellationToken) is null)
            job = job.WithoutAccount();
        try
        {
            Action<string> report = text => log.Progress(change.Urn, text);
            var output = (await client.RunAsync(job, BackupLayout.PlanCommand, report, cancellationToken)).Reason;
            return BackupJson.Read<RestorePlan>(output) ?? throw new IOException($"its Job printed no plan: {output}");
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
        IKubeClient client, Change<RestoreInputs> change, RestoreRecord? old,
        CancellationToken cancellationToken)
    {
        var (reports, unreachable) = await QueryServersAsync(change.Inputs, cancellationToken);
        List<string> serversWithKeys = [];
        foreach (var (pod, report) in reports)
        {
            var keys = InfoText.Parse(report.Info).KeyCount;
            if (keys > 0)
                serversWithKeys.Add($"{pod} has {Amounts.Count(keys, "key")}");
        }

        if (serversWithKeys.Count > 0)
        {
            var refusal = ShardKeys.Refusal(change.Inputs.Id, Amounts.List(serversWithKeys));
            throw new DiagnosticException(old?.Unfinished() is { } unfinished
                ? UnfinishedRestore.CorrectRefusal([refusal], change.Inputs.Id, unfinished)
                : [refusal, .. await CompareAsync(client, change, reports, cancellationToken)]);
        }

        await log.UncheckedAsync(change.Urn, "the keys", unreachable);
        if (reports.Count == 0 && unreachable.Count == 0)
            await WarnOfKeptPvcsAsync(client, change, cancellationToken);
    }

    /// <summary>Lets the Job compare the servers with the backup, and returns all that it finds.</summary>
    private async Task<IEnumerable<Diagnostic>> CompareAsync(
        IKubeClient client, Change<RestoreInputs> change, List<(string Pod, ServerReport Report)> reports,
        CancellationToken cancellationToken)
    {
        var settings = change.Inputs.Settings;
        var pods = reports.Select(server => (server.Pod, InfoText.Parse(server.Report.Info)));
        var found = ShardKeys.From(settings, pods);
        var job = change.Inputs.Job.With(settings with { Restore = settings.Restore! with { Occupied = found } });
        try
        {
            await RunPlanAsync(client, change, job, cancellationToken);
            return [];
        }
        catch (DiagnosticException failure) when (failure is not UnreachableException)
        {
            return failure.Diagnostics;
        }
        catch (Exception exception) when (MissingAnswers.GaveNoAnswer(exception, CancellationToken.None))
        {
            // The refusal must not become a warning because its advice couldn't be found.
            return [];
        }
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

    private async Task<ServerAnswers> QueryServersAsync(RestoreInputs inputs, CancellationToken cancellationToken)
    {
        var client = await environment.OpenKubernetes(inputs.Kubernetes, cancellationToken);
        var answers = new ServerAnswers([], []);
        var pods = await client.ListAsync<V1Pod>(inputs.Spec.Pods, cancellationToken);
        foreach (var pod in pods.Where(pod => !pod.HasEnded()))
        {
            var reply = await environment.CallAsync(client, pod, new AgentCall.Describe(), cancellationToken);
            if (reply.Server is { } report)
                answers.Reports.Add((pod.Name(), report));
            else
                answers.Unreachable.Add((pod.Name(), reply.Message));
        }

        return answers;
    }

    private async Task ReportAsync(Urn urn, RestoreRecord record)
    {
        if (record.Stage == RestoreStage.Finished)
            return;
        if (record.Stage == RestoreStage.Lost)
        {
            await log.WarnAsync(
                urn,
                "The record of the restore was deleted. This update doesn't run the restore, because it may have "
                + "finished before. To repeat it, remove restore, run up, and declare it again.");
            return;
        }

        var summary = record.HasBegun()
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

    private sealed record ServerAnswers(
        List<(string Pod, ServerReport Report)> Reports, List<(string Pod, string Why)> Unreachable);
}
