using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Model.Pods;

namespace RedisInfra.Model.Takeover.Sources;

/// <summary>What a takeover needs to know of a Service.</summary>
/// <param name="Selector">Empty if the Service selects no pods.</param>
/// <param name="Ports">All its ports, including those that no client uses.</param>
public sealed record ServiceInfo(
    string Name, IReadOnlyDictionary<string, string> Selector, IReadOnlyList<ServicePort> Ports)
{
    public IReadOnlyDictionary<string, string> Labels { get; init; } = ImmutableDictionary<string, string>.Empty;

    public ObjectOwner? Owner { get; init; }

    public bool IsHeadless { get; init; }

    /// <summary>Whether it has a load balancer or node ports.</summary>
    public bool IsExposed { get; init; }

    public IReadOnlyList<string> ClusterIps { get; init; } = [];

    /// <summary>The IPs and names of its load balancer.</summary>
    public IReadOnlyList<string> LoadBalancerHosts { get; init; } = [];

    /// <summary>The DNS name for which it is an alias; null for a Service of another type.</summary>
    public string? ExternalName { get; init; }

    /// <summary>Whether a deployment of RedisInfra has it in its serviceAliases.</summary>
    public bool IsAlias { get; init; }

    /// <summary>Whether Argo CD or Flux manages it.</summary>
    public bool IsSynced { get; init; }

    /// <summary>Its ports as the API server has sent them. A patch replaces the list, and must lose no field.</summary>
    public IReadOnlyList<JsonObject> PortManifests { get; init; } = [];

    /// <summary>Whether RedisInfra manages it, and it leads to the proxies of twemproxy.</summary>
    internal bool IsOfOurTwemproxy => Labels.GetValueOrDefault(CommonLabels.ManagedBy) == CommonLabels.Manager
        && Selector.GetValueOrDefault("app.kubernetes.io/name") == "twemproxy";
}
