using System.Text.Json.Nodes;
using RedisInfra.Contract.Backups;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Backups;
using RedisInfra.Model.Backups.Jobs;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Deployed;

/// <summary>The backups of a deployment, or of one of its pools, in a stack's state.</summary>
/// <param name="CronJob">The name of the CronJob that takes them.</param>
/// <param name="Target">The backup storage.</param>
/// <param name="Pods">The cluster and the namespace of the CronJob.</param>
internal sealed record DeployedBackups(string CronJob, string Target, PodLocation Pods)
{
    private const string ResourceType = "redisinfra:index:BackupCheck";

    /// <summary>The name of the deployment, or "name-pool".</summary>
    public string Name => NameOf(CronJob);

    /// <summary>The <see cref="Name"/> of the backups that a CronJob takes.</summary>
    public static string NameOf(string cronJob) => cronJob[..cronJob.LastIndexOf('-')];

    /// <summary>Reads the backups from a BackupCheck resource; null for other resources.</summary>
    public static DeployedBackups? From(StateResource resource)
    {
        if (resource.Type != ResourceType || PodLocation.Read(resource.Inputs["kubernetes"]) is not { } location)
            return null;
        var spec = SpecJson.Read<BackupCheckSpec>(resource.Inputs[SpecJson.InputName]);
        return new(spec.Name, spec.Settings.Place, location);
    }

    /// <summary>One of the CronJobs of these backups.</summary>
    /// <exception cref="DiagnosticException">The CronJob doesn't exist.</exception>
    public async Task<JsonObject> GetAsync(KubeClient client, string cronJob, CancellationToken cancellationToken) =>
        await client.GetAsync(BackupJob.ApiVersion, "CronJob", null, cronJob, cancellationToken)
        ?? throw new DiagnosticException(Unreadable("it doesn't exist"));

    /// <summary>Runs the <see cref="HoldCheck"/> after a command that may have changed the held backups.</summary>
    /// <param name="client">The Kubernetes cluster.</param>
    /// <param name="result">What the command has done, which stays true if the check can't run.</param>
    /// <param name="cancellationToken">Ends the check.</param>
    /// <returns>The result, followed by a note if the check couldn't run.</returns>
    public async Task<string> CheckHoldsAsync(KubeClient client, string result, CancellationToken cancellationToken)
    {
        var check = await HoldCheck.RunAsync(RunJobAsync, TimeProvider.System, cancellationToken);
        if (check.Failure is not { } why)
            return result;

        var note = $"Status and alerts only learn this from the next check, because this check has failed: {why.Text}.";
        return string.Join('\n', [result, note, .. why.Findings.Select(finding => $"{finding}")]);

        async Task RunJobAsync(string command, CancellationToken deadline)
        {
            var job = BackupJob.From(await GetAsync(client, BackupLayout.HoldCheckOf(CronJob), deadline));
            await job.RunAsync(client, [command], _ => { }, deadline);
        }
    }

    private Diagnostic Unreadable(string why) => BackupErrors.ScheduleFailing.At(
        Name, $"The CronJob of the backups couldn't be read: {why.TrimEnd('.')}.",
        remedy: "Run `redisinfra up --refresh`, and make sure that you have the RBAC permissions in "
                + "docs/reference/platforms.md#permissions.");
}
