using RedisInfra.Model.Takeover.Sources;

namespace RedisInfra.Model.Takeover;

/// <summary>A workload that runs nothing but servers, Sentinels or proxies of the source.</summary>
/// <param name="Kind">StatefulSet, Deployment, or Pod for a pod without an owner.</param>
public sealed record OldWorkload(string Kind, string Name)
{
    /// <summary>
    /// Appended to the image of a container, this makes the image's name invalid. The kubelet then stops the container,
    /// and can't start it again, but the pod keeps its address and all its volumes.
    /// </summary>
    public const string StoppedSuffix = "#stopped-by-redisinfra";

    /// <summary>The scheduling gate that keeps new pods of the workload from starting.</summary>
    public const string Gate = "redisinfra.io/taken-over";

    /// <summary>Whether the containers stay running after the switch, because a stop would lose their data.</summary>
    public bool KeepsRunning { get; set; }

    /// <summary>The names of the PVCs that the pods mount.</summary>
    public IReadOnlyList<string> Pvcs { get; set; } = [];

    /// <summary>The names of the Secrets that the pods use.</summary>
    public IReadOnlyList<string> Secrets { get; set; } = [];

    /// <summary>
    /// Whether a pod belongs to the workload. UIDs aren't compared: Helm creates a deleted workload again under the
    /// same name, and its pods then start on the old PVCs.
    /// </summary>
    public bool Has(PodInfo pod) => !pod.IsManagedByUs && !pod.HasEnded && pod.Workload == (Kind, Name);

    /// <summary>The workload in messages: "StatefulSet shop-redis".</summary>
    public override string ToString() => $"{Kind} {Name}";
}
