using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Batch.V1;

namespace RedisInfra.Components;

/// <summary>
/// Comes before all restarts and moves. It tries a new target, and takes a backup before a risky change.
/// </summary>
internal sealed class BackupCheck(string name, BackupCheck.Args args, CustomResourceOptions options)
    : RedisInfraResource<BackupCheck, BackupCheck.Args>(name, args, options)
{
    internal sealed class Args : ResourceArgs
    {
        /// <summary>The name of the CronJob that takes the backups.</summary>
        [Input("name", required: true)]
        public Input<string> Name { get; set; } = null!;

        [Input("kubernetes", required: true)]
        public Input<KubernetesTargetArgs> Kubernetes { get; set; } = null!;

        /// <summary>The label selector of the servers' pods.</summary>
        [Input("pods", required: true)]
        public Input<string> Pods { get; set; } = null!;

        /// <summary>The Job that the CronJob will have after this update.</summary>
        [Input("job", required: true)]
        public Input<JobSpecArgs> Job { get; set; } = null!;

        /// <summary>What the user must create: "Secret/name/key", or "PersistentVolumeClaim/name".</summary>
        [Input("needs")]
        public InputList<string> Needs { get; set; } = [];

        /// <summary>Changes with the cloud identity of the Job's ServiceAccount.</summary>
        [Input("identity")]
        public Input<string>? Identity { get; set; }

        [Input("beforeChanges")]
        public Input<bool> BeforeChanges { get; set; } = true;
    }
}
