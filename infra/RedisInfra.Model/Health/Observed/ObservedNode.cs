using System.Collections.Immutable;
using RedisInfra.Contract.Placement;
using RedisInfra.Model.Preflight;

namespace RedisInfra.Model.Health.Observed;

/// <summary>A Kubernetes node.</summary>
/// <param name="IsReady">Whether its condition Ready is true. False also if the Node was deleted.</param>
public sealed record ObservedNode(string Name, bool IsReady)
{
    /// <summary>The label topology.kubernetes.io/zone; null if the node has none.</summary>
    public string? Zone { get; init; }

    /// <summary>When the condition Ready has last changed.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>The conditions under which the kubelet evicts pods, such as DiskPressure, that are true.</summary>
    public ImmutableArray<string> Pressures { get; init; } = [];

    /// <summary>Whether the node has joined the Kubernetes cluster, and hasn't been ready yet.</summary>
    public bool IsStarting { get; init; }

    public bool IsDeleted { get; init; }

    public bool IsCordoned { get; init; }

    public ImmutableDictionary<string, string> Labels { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>The taints that keep away pods that don't tolerate them.</summary>
    public ImmutableArray<NodeTaint> Taints { get; init; } = [];

    /// <summary>How much the node has for all its pods, by the name of the resource: "cpu", "memory".</summary>
    public ImmutableDictionary<string, decimal> Allocatable { get; init; } = ImmutableDictionary<string, decimal>.Empty;

    public Place Place => new(Name, Zone);

    /// <summary>Whether the scheduler may put these pods on the node now.</summary>
    public bool Accepts(SpreadNeed pods) => !IsCordoned && IsSelectedBy(pods) && !TaintsAgainst(pods).Any();

    public bool IsSelectedBy(SpreadNeed pods) =>
        pods.NodeSelector.All(label => Labels.GetValueOrDefault(label.Key) == label.Value);

    /// <summary>The taints that the pods don't tolerate.</summary>
    public IEnumerable<NodeTaint> TaintsAgainst(SpreadNeed pods) =>
        Taints.Where(taint => !pods.Tolerations.Any(taint.IsToleratedBy));
}

/// <summary>A taint of a Kubernetes node.</summary>
public sealed record NodeTaint(string Key, string Value, string Effect)
{
    /// <summary>The key with which an administrator tells Kubernetes that a machine is off.</summary>
    public const string OutOfService = "node.kubernetes.io/out-of-service";

    /// <summary>Kubernetes and autoscalers set these taints while a node starts, fails, or is drained.</summary>
    private static readonly string[] s_temporaryKeys =
    [
        "node.kubernetes.io/", "node.cloudprovider.kubernetes.io/", "ToBeDeletedByClusterAutoscaler",
        "karpenter.sh/disrupt",
    ];

    /// <summary>Whether the taint should pass. Nobody knows whether a node that is out of service returns.</summary>
    public bool IsTemporary =>
        Key != OutOfService && s_temporaryKeys.Any(prefix => Key.StartsWith(prefix, StringComparison.Ordinal));

    /// <summary>A field that the toleration leaves out matches every taint.</summary>
    public bool IsToleratedBy(PodToleration toleration)
    {
        var matchesKey = toleration.Key == "" || toleration.Key == Key;
        var matchesValue = toleration.Value is null || toleration.Value == Value;
        var matchesEffect = toleration.Effect is null || toleration.Effect == Effect;
        return matchesKey && matchesValue && matchesEffect;
    }
}
