using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;

namespace RedisInfra.Components;

/// <summary>The arguments of <see cref="DataCheck"/>.</summary>
internal sealed class DataCheckArgs : ResourceArgs
{
    /// <summary>The name of the component in messages.</summary>
    [Input("subject", required: true)]
    public Input<string> Subject { get; set; } = null!;

    /// <summary>The Kubernetes cluster, and the namespace of the pods.</summary>
    [Input("kubernetes", required: true)]
    public Input<KubernetesTargetArgs> Kubernetes { get; set; } = null!;

    /// <summary>The label selector of the servers' pods and workloads.</summary>
    [Input("pods", required: true)]
    public Input<string> Pods { get; set; } = null!;

    /// <summary>The kind of the workloads.</summary>
    /// <value>StatefulSet or Deployment; StatefulSet unless set.</value>
    [Input("kind", required: true)]
    public Input<string> Kind { get; set; } = "StatefulSet";

    /// <summary>The workloads, each as "name@digest of its pod template".</summary>
    [Input("workloads", required: true)]
    public InputList<string> Workloads { get; set; } = new();

    /// <summary>The members: the names of their pods, or the name of a Deployment.</summary>
    [Input("members")]
    public InputList<string> Members { get; set; } = new();

    /// <summary>The pod template of the first workload.</summary>
    [Input("template", required: true)]
    public Input<PodTemplateSpecArgs> Template { get; set; } = null!;

    /// <summary>Whether the servers write their data to files.</summary>
    /// <value>false unless set.</value>
    [Input("persists")]
    public Input<bool>? Persists { get; set; }

    /// <summary>Whether their volumes are folders of an NFS server.</summary>
    /// <value>false unless set.</value>
    [Input("onNfs")]
    public Input<bool>? OnNfs { get; set; }

    /// <summary>Whether each master has replicas.</summary>
    /// <value>false unless set.</value>
    [Input("hasReplicas")]
    public Input<bool>? HasReplicas { get; set; }

    /// <summary>The number of masters that share the keys.</summary>
    /// <value>1 unless set.</value>
    [Input("masters")]
    public Input<int>? Masters { get; set; }

    /// <summary>The directives maxmemory, maxmemory-policy, repl-backlog-size and databases of Redis servers.</summary>
    /// <value>None unless set.</value>
    [Input("settings")]
    public InputMap<string> Settings { get; set; } = new();

    /// <summary>The paths of the declared modules.</summary>
    /// <value>None unless set.</value>
    [Input("modules")]
    public InputList<string> Modules { get; set; } = new();

    /// <summary>The changes that may lose data: their codes or "always", separated by commas.</summary>
    /// <value>None unless set.</value>
    [Input("allowDataLoss")]
    public Input<string>? AllowDataLoss { get; set; }

    /// <summary>Set by the provider: the id of the last change of the workloads.</summary>
    [Input("change")]
    public Input<string>? Change { get; }

    /// <summary>Set by the provider: counts up while pods may have to restart, or data folders need work.</summary>
    [Input("forcedUpdate")]
    public Input<int>? ForcedUpdate { get; }
}
