using System.Collections.Immutable;
using RedisInfra.Provider.Shared;
using static RedisInfra.Provider.Shared.SchemaBuilder;

namespace RedisInfra.Provider.Preflight;

/// <summary>The needs of a component's Kubernetes objects, as far as they are known.</summary>
internal sealed record PreflightInputs : IInputs<PreflightInputs>
{
    /// <summary>The input in which the check lists the pods that weren't ready before the update.</summary>
    public const string UnreadyName = "unready";

    public static readonly ObjectSchema Schema = new(
        "Preflight",
        "Checks that the cluster has what objects need, before they are created. Replaces pods that can't start when "
        + "their StatefulSet changes.")
    {
        Required =
        [
            ("subject", Text("The component, for messages: RedisCluster \"cache\".")),
            ("kubernetes", KubernetesSettings.Schema.Reference),
        ],
        Optional =
        [
            ("service", Text("The client Service: the component exists when it does.")),
            ("namespaceDeclared", Flag("Whether the same program creates the namespace.")),
            ("createNamespace", Flag("Whether a missing namespace is created. It is never deleted.")),
            ("images", List(ImageNeed.Schema, "The images.")),
            ("immutable", TextMap("Values that can't change while the component exists, by argument.")),
            ("sizes", TextMap("The number of pods of each StatefulSet, by its name.")),
            ("clusterDomain", Text("The DNS domain in the declared names of pods.")),
            ("claims", List(ClaimNeed.Schema, "The storage classes of the claims.")),
            ("places", List(PlacesNeed.Schema, "Places that pods need among the nodes.")),
            ("nodePorts", List(NodePortNeed.Schema, "The node ports of Services.")),
            ("certificates", List(CertificateNeed.Schema, "Existing Secrets with certificates for servers.")),
            ("rules", List(AccessRule.Schema, "The rights that are needed.")),
            ("pods", Text("The label selector of the component's pods.")),
            ("monitoringNamespace", Text("The namespace of the objects for monitoring, if it is another one.")),
            (UnreadyName, Texts("Set by the check: the pods that aren't ready.")),
        ],
    };

    /// <summary>The component in messages: <c>RedisCluster "cache"</c>.</summary>
    public string Subject { get; init; } = "";

    public string Id => Subject;

    /// <summary>The cluster; null when it isn't known.</summary>
    public KubernetesSettings? Kubernetes { get; init; }

    /// <summary>The Service that exists when the component does.</summary>
    public string? Service { get; init; }

    /// <summary>The label selector of the component's pods.</summary>
    public string? Pods { get; init; }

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
        MonitoringNamespace = reader.Text("monitoringNamespace"),
        Unready = reader.Texts(UnreadyName),
        IsNamespaceDeclared = reader.Flag("namespaceDeclared") ?? false,
        CreatesNamespace = reader.Flag("createNamespace") ?? false,
        Images = reader.Items("images", ImageNeed.Schema, ImageNeed.Read),
        Immutable = reader.TextMap("immutable"),
        Sizes = reader.TextMap("sizes"),
        ClusterDomain = reader.Text("clusterDomain"),
        Claims = reader.Items("claims", ClaimNeed.Schema, ClaimNeed.Read),
        Places = reader.Items("places", PlacesNeed.Schema, PlacesNeed.Read),
        NodePorts = reader.Items("nodePorts", NodePortNeed.Schema, NodePortNeed.Read),
        Certificates = reader.Items("certificates", CertificateNeed.Schema, CertificateNeed.Read),
        Rules = reader.Items("rules", AccessRule.Schema, AccessRule.Read),
    };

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
