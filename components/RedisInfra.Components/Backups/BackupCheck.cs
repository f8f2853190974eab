using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Batch.V1;
using RedisInfra.Contract.Backups;
using RedisInfra.Model.Backups.Jobs;

namespace RedisInfra.Components;

/// <summary>
/// Runs before all restarts and key migrations. It tests a new backup storage, and takes a backup before a risky
/// change.
/// </summary>
internal sealed class BackupCheck(string name, BackupCheck.Args args, CustomResourceOptions options)
    : RedisInfraResource<BackupCheck, BackupCheck.Args>(name, args, options)
{
    /// <inheritdoc cref="BackupSettings.RequiredFingerprint"/>
    [Output("requiredFingerprint")]
    public Output<string?> RequiredFingerprint { get; private set; } = null!;

    /// <summary>The identity of the Kubernetes cluster. Mocks of users' tests return none.</summary>
    [Output("clusterIdentity")]
    public Output<string?> ClusterIdentity { get; private set; } = null!;

    /// <summary>When the check took a backup for which no CronJob existed yet; null if it didn't.</summary>
    [Output("firstBackup")]
    public Output<string?> FirstBackup { get; private set; } = null!;

    internal sealed class Args(Input<BackupCheckSpec> spec) : SpecArgs<BackupCheckSpec>(spec)
    {
        /// <summary>The Job that the CronJob will have after this update.</summary>
        [Input("job", required: true)]
        public required Input<JobSpecArgs> Job { get; init; }
    }
}
