using System.Collections.Immutable;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Preflight;

/// <summary>The needs of a component's Kubernetes objects, as far as they are known.</summary>
internal sealed record PreflightInputs : IInputs<PreflightInputs>
{
    /// <summary>The input in which the check lists the pods that weren't ready before the update.</summary>
    public const string UnreadyName = "unready";

    /// <summary>The component in messages: <c>RedisCluster "cache"</c>.</summary>
    public string Subject { get; init; } = "";

    public string Id => Subject;

    /// <summary>The cluster; null when it isn't known.</summary>
    public KubernetesSettings? Kubernetes { get; init; }

    /// <summary>The Service that exists when the component does.</summary>
    public string? Service { get; init; }

    /// <summary>The label selector of the component's pods.</summary>
    public string? Pods { get; init; }

    /// <summary>The same without the pods of others: those of a Helm release have its name as their instance.</summary>
    public string? OwnPods => Pods is null ? null : $"{Pods},app.kubernetes.io/managed-by=redisinfra";

    /// <summary>The selector of each kind of pod: "key=value,key=value".</summary>
    public ImmutableArray<string> Selectors { get; init; } = [];

    /// <summary>The labels that the user adds to all pods.</summary>
    public ImmutableDictionary<string, string> PodLabels { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>The namespace of the objects for monitoring; null for that of the component.</summary>
    public string? MonitoringNamespace { get; init; }

    /// <summary>The pods that weren't ready before the update.</summary>
    public ImmutableArray<string> Unready { get; init; } = [];

    /// <summary>Whether the same program creates the namespace.</summary>
    public bool IsNamespaceDeclared { get; init; }

    /// <summary>Whether a missing namespace is created.</summary>
    public bool CreatesNamespace { get; init; }

    public ImmutableArray<ImageNeed> Images { get; init; } = [];

    /// <summary>The values that can't change, by the component's argument.</summary>
    public ImmutableDictionary<string, string> Immutable { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>The number of pods of each StatefulSet, by its name.</summary>
    public ImmutableDictionary<string, string> Sizes { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>The DNS domain in the declared names of pods.</summary>
    public string? ClusterDomain { get; init; }

    public ImmutableArray<ClaimNeed> Claims { get; init; } = [];

    public ImmutableArray<PlacesNeed> Places { get; init; } = [];

    public ImmutableArray<NodePortNeed> NodePorts { get; init; } = [];

    public ImmutableArray<CertificateNeed> Certificates { get; init; } = [];

    public ImmutableArray<AccessRule> Rules { get; init; } = [];

    /// <summary>Whether the version of PodDisruptionBudgets matters.</summary>
    public bool AsksBudgetVersions => Rules.Any(rule => rule.Group == "policy");

    /// <summary>Whether pods have an agent, for which the version of Kubernetes matters.</summary>
    public bool HasAgents => Images.Any(image => image.Argument == "Agent.Image");

    /// <summary>Whether the cluster has to be asked for more than whether the component exists.</summary>
    public bool AsksCluster => ClusterDomain is not null || Claims.Length > 0 || Places.Length > 0
        || NodePorts.Length > 0 || Certificates.Length > 0 || Rules.Length > 0 || HasAgents;

    /// <summary>Never null: when some inputs aren't known yet, the others are checked all the same.</summary>
    public static PreflightInputs Read(InputReader reader) => new()
    {
        Subject = reader.Text("subject") ?? "",
        Kubernetes = KubernetesSettings.Read(reader),
        Service = reader.Text("service"),
        Pods = reader.Text("pods"),
        Selectors = reader.Texts("selectors"),
        PodLabels = reader.TextMap("podLabels"),
        MonitoringNamespace = reader.Text("monitoringNamespace"),
        Unready = reader.Texts(UnreadyName),
        IsNamespaceDeclared = reader.Flag("namespaceDeclared") ?? false,
        CreatesNamespace = reader.Flag("createNamespace") ?? false,
        Images = reader.Items("images", ImageNeed.Read),
        Immutable = reader.TextMap("immutable"),
        Sizes = reader.TextMap("sizes"),
        ClusterDomain = reader.Text("clusterDomain"),
        Claims = reader.Items("claims", ClaimNeed.Read),
        Places = reader.Items("places", PlacesNeed.Read),
        NodePorts = reader.Items("nodePorts", NodePortNeed.Read),
        Certificates = reader.Items("certificates", CertificateNeed.Read),
        Rules = reader.Items("rules", AccessRule.Read),
    };

    /// <summary>Whether the pods have the same labels, in the same namespace.</summary>
    public bool HasSameLabelsAs(PreflightInputs old) =>
        Kubernetes?.Namespace == old.Kubernetes?.Namespace
        && Selectors.SequenceEqual(old.Selectors)
        && PodLabels.ToHashSet().SetEquals(old.PodLabels);

    /// <summary>The needs that are new since <paramref name="old"/>. What exists already isn't checked again.</summary>
    public PreflightInputs Since(PreflightInputs old) => this with
    {
        Images = [.. Images.Where(image => !old.Images.Any(known => known.Name == image.Name))],
        ClusterDomain = ClusterDomain == old.ClusterDomain ? null : ClusterDomain,
        Claims = [.. Claims.Where(claim => !old.Claims.Any(known => known.StorageClass == claim.StorageClass))],
        Places = [.. Places.Where(places => !old.Places.Any(places.IsWithin))],
        NodePorts = [.. NodePorts.Where(port => !old.NodePorts.Any(known => known.Port == port.Port))],
        Certificates = [.. Certificates.Where(one => !old.Certificates.Any(one.IsSame))],
        Rules = [.. Rules.Where(rule => !old.Rules.Any(rule.IsWithin))],
    };
}
