using System.Collections.Immutable;
using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Model.Storage;

namespace RedisInfra.Components;

/// <summary>
/// Tries new NFS exports in a test pod before the other objects of a component are created, and remembers the folders
/// that the component has ever had on them.
/// </summary>
internal sealed class NfsCheck(string name, NfsCheck.Args args, CustomResourceOptions options)
    : RedisInfraResource<NfsCheck, NfsCheck.Args>(name, args, options)
{
    /// <summary>The folders of all present and former members: "server:/path/folder".</summary>
    [Output("folders")]
    public Output<ImmutableArray<string>> Folders { get; private set; } = null!;

    /// <summary>The folders in which a test pod has found the files of somebody else.</summary>
    [Output("foreignFolders")]
    public Output<ImmutableArray<string>> ForeignFolders { get; private set; } = null!;

    /// <summary>The inputs.</summary>
    internal sealed class Args(Input<NfsCheckSpec> spec) : SpecArgs<NfsCheckSpec>(spec)
    {
        /// <summary>The test pod without the exports; null if there are none.</summary>
        [Input("template")]
        public Input<PodTemplateSpecArgs>? Template { get; set; }
    }
}
