using Pulumi;

namespace RedisInfra.Components;

/// <summary>The arguments of <see cref="PodSecret"/>.</summary>
internal sealed class PodSecretArgs : ResourceArgs
{
    /// <summary>The name of the Secret.</summary>
    [Input("name", required: true), Identity]
    public Input<string> Name { get; set; } = null!;

    /// <summary>The Kubernetes cluster, and the namespace of the pods.</summary>
    [Input("kubernetes", required: true)]
    public Input<KubernetesTargetArgs> Kubernetes { get; set; } = null!;

    /// <summary>The label selector of the pods that mount the Secret.</summary>
    [Input("pods", required: true)]
    public Input<string> Pods { get; set; } = null!;

    /// <summary>The labels of the Secret.</summary>
    /// <value>None unless set.</value>
    [Input("labels")]
    public InputMap<string> Labels { get; set; } = new();

    /// <summary>
    /// Files with the ACL users of servers, as lines of redis.conf: "user NAME reset on #DIGEST RULES". They are
    /// secret.
    /// </summary>
    [Input("users", required: true), Secret]
    public InputMap<string> Users { get; set; } = new();

    /// <summary>The other files by name: passwords with which pods log in. They are secret.</summary>
    /// <value>None unless set.</value>
    [Input("files"), Secret]
    public InputMap<string> Files { get; set; } = new();
}
