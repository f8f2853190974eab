using RedisInfra.Model.Preflight;

namespace RedisInfra.Model.Health.Observed;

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
