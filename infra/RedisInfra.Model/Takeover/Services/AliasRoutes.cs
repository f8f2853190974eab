using RedisInfra.Model.Takeover.Sources;

namespace RedisInfra.Model.Takeover.Services;

/// <summary>The aliases of a deployment, and the Services of the deployment to which they can lead.</summary>
/// <param name="Aliases">The names of Services: "name", or "namespace/name".</param>
/// <param name="Namespace">The namespace of the deployment.</param>
/// <param name="Domain">The DNS domain of the Kubernetes cluster.</param>
/// <param name="Data">
/// The Service at which clients read and write keys; null for a Sentinel set without proxies.
/// </param>
/// <param name="Sentinels">The Service of the Sentinels; null if the deployment has none.</param>
public sealed record AliasRoutes(
    IReadOnlyList<string> Aliases, string Namespace, string Domain, AliasRoute? Data = null,
    AliasRoute? Sentinels = null)
{
    /// <summary>Whether a takeover is only rehearsed, so that the Services are expected to belong to others.</summary>
    public bool IsRehearsal { get; set; }

    /// <summary>The codes that allow switching a Service away from other servers; null if there are none.</summary>
    public string? AllowDataLoss { get; init; }

    /// <summary>The namespace and the name of each alias.</summary>
    public IEnumerable<(string Namespace, string Name)> ServiceNames =>
        Aliases.Select(alias => ParseAlias(alias, Namespace));

    /// <summary>
    /// The namespace and the name of one alias. An alias without a namespace is in the given namespace.
    /// </summary>
    public static (string Namespace, string Name) ParseAlias(string alias, string @namespace) =>
        alias.Split('/') is [var other, var name] ? (other, name) : (@namespace, alias);
}

/// <summary>A Service of a deployment that an alias can copy.</summary>
/// <param name="Service">Its name.</param>
/// <param name="Selector">Its selector.</param>
/// <param name="Ports">Its ports. The names of those with TLS end with "-tls".</param>
/// <param name="PodPort">The name that the port without TLS has in the pods.</param>
public sealed record AliasRoute(
    string Service, IReadOnlyDictionary<string, string> Selector, IReadOnlyList<ServicePort> Ports, string PodPort);
