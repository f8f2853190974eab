using System.Text.Json.Nodes;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Backups;
using RedisInfra.Model.Backups;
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
    public string Name => CronJob[..CronJob.LastIndexOf('-')];

    /// <summary>Reads the backups from a BackupCheck resource; null for other resources.</summary>
    public static DeployedBackups? From(StateResource resource)
    {
        if (resource.Type != ResourceType || PodLocation.Read(resource.Inputs["kubernetes"]) is not { } location)
            return null;
        var spec = SpecJson.Read<BackupCheckSpec>(resource.Inputs[SpecJson.InputName]);
        return new(spec.Name, spec.Settings.Place, location);
    }

    /// <summary>The CronJob of the backups, or the CronJob of their test restores.</summary>
    /// <exception cref="DiagnosticException">The CronJob doesn't exist.</exception>
    public async Task<JsonObject> GetAsync(KubeClient client, bool isTest, CancellationToken cancellationToken) =>
        await client.GetAsync(
            BackupJob.ApiVersion, "CronJob", null, isTest ? BackupLayout.TestOf(CronJob) : CronJob, cancellationToken)
        ?? throw new DiagnosticException(Unreadable("it doesn't exist"));

    private Diagnostic Unreadable(string why) => BackupErrors.ScheduleFailing.At(
        Name, $"The CronJob of the backups couldn't be read: {why.TrimEnd('.')}.",
        remedy: "Run `redisinfra up --refresh`, and make sure that you have the RBAC permissions in "
                + "docs/how-to/production.md.");
}
