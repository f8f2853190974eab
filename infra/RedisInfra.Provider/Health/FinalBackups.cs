using k8s.Models;
using Pulumi;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Errors;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Backups.Jobs;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;

namespace RedisInfra.Provider.Health;

/// <summary>
/// Takes the backups before a deployment or a pool is deleted together with its data. The HealthCheck asks for them,
/// because Pulumi deletes nothing of a deployment until the deletion or the update of that resource has succeeded.
/// </summary>
internal sealed class FinalBackups(ProviderEnvironment environment, EngineLog log)
{
    /// <summary>Whether the user has given up a backup.</summary>
    public static bool IsSkipped(FinalBackup backup, string @namespace) =>
        backup.IsSkipped(@namespace, ProviderEnvironment.VariableEntries(FinalBackup.SkipVariable));

    /// <summary>What a preview says about a backup that is needed.</summary>
    public static Effect EffectOf(FinalBackup backup, string @namespace) => IsSkipped(backup, @namespace)
        ? new(EffectKind.DataLoss, $"no backup of {backup.Name} is taken, because of {FinalBackup.SkipVariable}")
        : new(EffectKind.Backup, $"a backup of {backup.Name} is taken before its data is deleted");

    public async Task PreviewAsync(Urn urn, KubernetesSettings kubernetes, IEnumerable<FinalBackup> backups)
    {
        foreach (var backup in backups.Where(backup => backup.IsNeeded))
            await log.InfoAsync(urn, $"{EffectOf(backup, kubernetes.Namespace)}");
    }

    /// <exception cref="DiagnosticException">A backup has failed, so nothing may be deleted.</exception>
    public async Task TakeAsync(
        Urn urn, KubernetesSettings kubernetes, IEnumerable<FinalBackup> backups, CancellationToken cancellationToken)
    {
        foreach (var backup in backups.Where(backup => backup.IsNeeded))
        {
            if (IsSkipped(backup, kubernetes.Namespace))
            {
                await log.WarnAsync(urn, EffectOf(backup, kubernetes.Namespace).Text);
                continue;
            }

            try
            {
                await log.InfoAsync(urn, await TakeAsync(urn, kubernetes, backup, cancellationToken));
            }
            catch (Exception exception) when (exception is DiagnosticException
                || MissingAnswers.GaveNoAnswer(exception, cancellationToken))
            {
                throw Failure(kubernetes, backup, FailureReason.From(exception));
            }
        }
    }

    private static DiagnosticException Failure(KubernetesSettings kubernetes, FinalBackup backup, FailureReason why)
    {
        var name = $"{kubernetes.Namespace}/{backup.Name}";
        var failure = BackupErrors.FinalBackupFailed.At(
            name, $"The servers and their data weren't deleted, because no backup could be taken first: {why.Text}.",
            remedy: $"{RemedyFor(backup, why)} {DestructiveAdvice.SkipFinalBackup(name, FinalBackup.SkipVariable)}.");
        // The usual advice for an unfinished restore doesn't fit something that is no longer declared.
        var causes = why.Findings.Select(
            finding => finding.Is(SharedErrors.RestoreUnfinished) ? finding with { Remedy = "" } : finding);
        return new DiagnosticException([failure, .. causes]);
    }

    private static string RemedyFor(FinalBackup backup, FailureReason why)
    {
        if (why.Findings.Any(finding => finding.Is(SharedErrors.RestoreUnfinished)))
        {
            return "To back up the keys that are there, give the restore up first: "
                + $"redisinfra restore {backup.Name.Replace('/', '-')} --abandon.";
        }

        if (why.Findings.Any(finding => finding.Is(StopErrors.Stopped)))
            return $"Start {backup.Name}, and then run the command again.";

        // The CronJob doesn't know the servers or the key of an update that hasn't succeeded.
        const string Retry = "Correct the cause, and run the command again.";
        var isPool = backup.Name.Contains('/');
        if (isPool && why.Findings.Any(finding => finding.Is(SharedErrors.BackupKeyChanged)))
        {
            return $"{Retry} If the update that removes the pool also changes the key, declare the pool again, run up, "
                + "and then remove the pool.";
        }

        return $"{Retry} If an up that adds shards has failed, finish it or roll it back first: this backup only reads "
            + "the servers of the last up that succeeded.";
    }

    /// <summary>Runs the Job of the CronJob, which describes the last update that has succeeded.</summary>
    /// <returns>The message for the user.</returns>
    private async Task<string> TakeAsync(
        Urn urn, KubernetesSettings kubernetes, FinalBackup backup, CancellationToken cancellationToken)
    {
        var client = await environment.OpenKubernetes(kubernetes, cancellationToken);
        var deployed = await client.FindJobOfCronJobAsync(kubernetes.Namespace, backup.CronJob, cancellationToken);
        // A Job without an owner is deleted when it ends, so its pod doesn't hold on to the PVC of an NFS export.
        var job = deployed is null ? null : deployed with { Owner = null };
        if (job?.ReadSettings() is not { } settings)
            throw new IOException($"CronJob {backup.CronJob} is missing, was edited, or needs a newer RedisInfra");

        var pods = await client.ListAsync<V1Pod>(backup.Pods, cancellationToken);
        var running = pods.Where(pod => pod.IsServerRunning()).ToList();
        // The Job would wait for the servers for minutes.
        if (job.IsStopped(pods))
            throw new DiagnosticException(StopErrors.Stopped.At(backup.Name));
        if (running.Count == 0)
            throw new IOException("none of the servers is running");
        // A backup of empty servers would save nothing, and would become the latest backup.
        if (running.Count >= settings.Servers.Count && await AreEmptyAsync(client, running, cancellationToken))
            return $"no backup of {backup.Name} is taken, because all its servers are empty";

        var result = await client.RunAsync(
            job, BackupLayout.RunCommand, text => log.Progress(urn, text), cancellationToken);
        foreach (var finding in result.Diagnostics)
            await log.WarnAsync(urn, $"{finding}");
        return $"{backup.Name} was backed up to {settings.Place} before its deletion: {result.Reason}";
    }

    /// <summary>A server that doesn't answer may have data.</summary>
    private async Task<bool> AreEmptyAsync(
        IKubeClient client, List<V1Pod> servers, CancellationToken cancellationToken)
    {
        foreach (var server in servers)
        {
            var reply = await environment.CallAsync(client, server, new AgentCall.Describe(), cancellationToken);
            if (reply.Server is not { } report || InfoText.Parse(report.Info).Contents.HasData)
                return false;
        }

        return true;
    }
}
