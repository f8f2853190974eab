namespace RedisInfra.Model.Takeover;

/// <summary>The other names of a deployment, and where they can lead.</summary>
/// <param name="Aliases">The names of Services: "name", or "namespace/name".</param>
/// <param name="Namespace">The namespace of the deployment.</param>
/// <param name="Domain">The DNS domain of the Kubernetes cluster.</param>
/// <param name="Data">The way to its keys; null for a Sentinel set without proxies.</param>
/// <param name="Sentinels">The way to its Sentinels; null if it has none.</param>
public sealed record AliasRoutes(
    IReadOnlyList<string> Aliases, string Namespace, string Domain, AliasRoute? Data = null,
    AliasRoute? Sentinels = null)
{
    /// <summary>Whether a takeover is only rehearsed, so that the Services are expected to belong to others.</summary>
    public bool IsRehearsal { get; set; }

    /// <summary>The namespace and the name of each alias.</summary>
    public IEnumerable<(string Namespace, string Name)> Places => Aliases.Select(alias => PlaceOf(alias, Namespace));

    /// <summary>The same for one alias of a deployment in this namespace.</summary>
    public static (string Namespace, string Name) PlaceOf(string alias, string @namespace) =>
        alias.Split('/') is [var other, var name] ? (other, name) : (@namespace, alias);
}
