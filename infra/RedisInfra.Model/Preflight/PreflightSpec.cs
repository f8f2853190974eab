using System.Collections.Immutable;
using RedisInfra.Model.Pods;

namespace RedisInfra.Model.Preflight;

/// <summary>
/// What the objects of a component need of the Kubernetes cluster. In a preview, it only has the needs that are known.
/// </summary>
public record PreflightSpec
{
    /// <summary>The component in messages: <c>RedisCluster "cache"</c>.</summary>
    public string Subject { get; init; } = "";

    /// <summary>The Service for clients. It is created last, so if it exists, the whole component exists.</summary>
    public string? Service { get; init; }

    /// <summary>The label selector of the component's pods.</summary>
    public string? Pods { get; init; }

    /// <summary>
    /// The same selector, restricted to pods that RedisInfra manages. The pods of a Helm release with the same name
    /// have the same instance label.
    /// </summary>
    public string? OwnPods => Pods is null ? null : $"{Pods},{CommonLabels.OwnSelector}";

    /// <summary>The labels that select each kind of pod. No foreign object may have or select these labels.</summary>
    public ImmutableArray<Dictionary<string, string>> Selectors { get; init; } = [];

    /// <summary>The labels that the user adds to all pods.</summary>
    public ImmutableDictionary<string, string> PodLabels { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>The namespace of the objects for monitoring; null for the component's namespace.</summary>
    public string? MonitoringNamespace { get; init; }

    /// <summary>Whether the same program creates the namespace, so that it doesn't have to exist yet.</summary>
    public bool IsNamespaceDeclared { get; init; }

    /// <summary>Whether a missing namespace is created. It is never deleted.</summary>
    public bool CreatesNamespace { get; init; }

    /// <summary>The images, whose names are checked.</summary>
    public ImmutableArray<ImageNeed> Images { get; init; } = [];

    /// <summary>The values that can't change because data would stay behind, by <see cref="ImmutableKeys"/>.</summary>
    public ImmutableDictionary<string, string> Immutable { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>
    /// The number of pods of each StatefulSet. After the Pulumi state was lost, a deployment is only adopted if it has
    /// these sizes.
    /// </summary>
    public ImmutableDictionary<string, int> Sizes { get; init; } = ImmutableDictionary<string, int>.Empty;

    /// <summary>The DNS domain in the declared names of pods.</summary>
    public string? ClusterDomain { get; init; }

    /// <summary>The storage classes that must exist.</summary>
    public ImmutableArray<PvcNeed> Claims { get; init; } = [];

    /// <summary>The storage on NFS, which can be corrected until a server has started on it.</summary>
    public ImmutableArray<NfsUse> Nfs { get; init; } = [];

    /// <summary>The nodes or zones that must exist.</summary>
    public ImmutableArray<SpreadNeed> Places { get; init; } = [];

    /// <summary>Which nodes accept the pods; null without replicas, because then no placement is safe anyway.</summary>
    public SpreadNeed? Scheduling { get; init; }

    /// <summary>The Sentinels of a set, whose spread is required if the nodes allow it; otherwise null.</summary>
    public SpreadNeed? Sentinels { get; init; }

    /// <summary>The same for the largest group of servers that have copies of the same data.</summary>
    public SpreadNeed? Members { get; init; }

    /// <summary>The node ports that must be free.</summary>
    public ImmutableArray<NodePortNeed> NodePorts { get; init; } = [];

    /// <summary>The Secrets with certificates that must exist.</summary>
    public ImmutableArray<CertificateNeed> Certificates { get; init; } = [];

    /// <summary>The RBAC permissions that the user must have.</summary>
    public ImmutableArray<AccessRule> Rules { get; init; } = [];

    /// <summary>Whether pods have an agent, for which the version of Kubernetes matters.</summary>
    public bool HasAgents => Images.Any(image => image.Argument == "Agent.Image");

    /// <summary>Whether the cluster has to be asked for more than whether the component exists.</summary>
    public bool AsksCluster => ClusterDomain is not null || Claims.Length > 0 || Places.Length > 0
        || NodePorts.Length > 0 || Certificates.Length > 0 || Rules.Length > 0 || HasAgents;

    /// <summary>Whether the pods have the same labels.</summary>
    public bool HasSameLabelsAs(PreflightSpec old) =>
        Selectors.Length == old.Selectors.Length
        && Selectors.Zip(old.Selectors).All(pair => pair.First.ToHashSet().SetEquals(pair.Second))
        && PodLabels.ToHashSet().SetEquals(old.PodLabels);

    /// <summary>The needs that are new since <paramref name="old"/>. What exists already isn't checked again.</summary>
    public PreflightSpec Since(PreflightSpec old) => this with
    {
        Images = [.. Images.Where(image => !old.Images.Any(known => known.Name == image.Name))],
        ClusterDomain = ClusterDomain == old.ClusterDomain ? null : ClusterDomain,
        Claims = [.. Claims.Where(pvc => !old.Claims.Any(known => known.StorageClass == pvc.StorageClass))],
        Places = [.. Places.Where(spread => !old.Places.Any(spread.IsWithin))],
        NodePorts = [.. NodePorts.Where(port => !old.NodePorts.Any(known => known.Port == port.Port))],
        Certificates = [.. Certificates.Where(certificate => !old.Certificates.Any(certificate.IsSame))],
        Rules = [.. Rules.Where(rule => !old.Rules.Any(rule.IsWithin))],
    };
}
