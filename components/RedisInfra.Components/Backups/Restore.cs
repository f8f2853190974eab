using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Batch.V1;

namespace RedisInfra.Components;

/// <summary>The step of a restore before the servers exist.</summary>
internal sealed class RestoreCheck(string name, Restore.Args args, CustomResourceOptions options)
    : RedisInfraResource<RestoreCheck, Restore.Args>(name, args, options);

/// <summary>The step of a restore after the servers accept keys.</summary>
internal sealed class Restore(string name, Restore.Args args, CustomResourceOptions options)
    : RedisInfraResource<Restore, Restore.Args>(name, args, options)
{
    internal sealed class Args : ResourceArgs
    {
        /// <summary>The name of the Job and of its record.</summary>
        [Input("name", required: true)]
        public Input<string> Name { get; set; } = null!;

        [Input("kubernetes", required: true)]
        public Input<KubernetesTargetArgs> Kubernetes { get; set; } = null!;

        /// <summary>The Job of this step.</summary>
        [Input("job", required: true)]
        public Input<JobSpecArgs> Job { get; set; } = null!;

        /// <summary>For the check: the label selector of the servers' pods.</summary>
        [Input("pods")]
        public Input<string>? Pods { get; set; }

        /// <summary>For the check: as <see cref="BackupPod.Needs"/>.</summary>
        [Input("needs")]
        public InputList<string>? Needs { get; set; }

        /// <summary>For the restore: the image of the temporary server, instead of the deployment's.</summary>
        [Input("serverImage")]
        public Input<string>? ServerImage { get; set; }

        /// <summary>For the restore: its memory, instead of the planned one.</summary>
        [Input("serverMemory")]
        public Input<string>? ServerMemory { get; set; }
    }
}
