namespace RedisInfra.Model.Health.Declared;

/// <summary>Finds the workload of a pod without reading the pod's owner.</summary>
public static class PodWorkload
{
    /// <summary>The label that a Deployment gives its ReplicaSets and their pods.</summary>
    public const string TemplateHashLabel = "pod-template-hash";

    /// <summary>The Deployment behind an owner that is its ReplicaSet; otherwise the owner itself.</summary>
    /// <param name="labels">The labels of the pod.</param>
    public static (string Kind, string Name) FromOwner(
        string kind, string name, IReadOnlyDictionary<string, string> labels)
    {
        if (kind != Kinds.ReplicaSet || !labels.TryGetValue(TemplateHashLabel, out var hash))
            return (kind, name);

        // The ReplicaSet of a Deployment is called "DEPLOYMENT-HASH".
        var suffix = $"-{hash}";
        var isOfDeployment = name.EndsWith(suffix, StringComparison.Ordinal);
        return isOfDeployment ? (Kinds.Deployment, name[..^suffix.Length]) : (kind, name);
    }
}
