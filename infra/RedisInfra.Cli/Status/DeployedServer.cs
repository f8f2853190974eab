using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Model.Pods;

namespace RedisInfra.Cli.Status;

/// <summary>A single server in a stack's state.</summary>
/// <param name="Pods">The cluster and the namespace of its pod.</param>
/// <param name="Selector">The label selector of its pod.</param>
internal sealed record DeployedServer(string Name, PodLocation Pods, string Selector)
{
    public const string ComponentType = "redisinfra:index:RedisStandalone";
    private const int TlsPort = PodLayout.ServerPort + 1;
    private static readonly ImmutableArray<string> s_workloads =
        ["kubernetes:apps/v1:StatefulSet", "kubernetes:apps/v1:Deployment"];

    /// <summary>The password of the admin user in clear text. It is only sent to Redis.</summary>
    public string? Password { get; init; }

    /// <summary>The name of the clients' Service, which is also in the server's certificate.</summary>
    public string Host => $"{Name}.{Pods.Namespace}.svc";

    /// <summary>The clients' Service.</summary>
    public string Endpoint => $"{Host}:{(Pods.CaSecret is null ? PodLayout.ServerPort : TlsPort)}";

    public override string ToString() => Name;

    /// <summary>Reads the record from the component's children; null while its workload doesn't exist.</summary>
    public static DeployedServer? From(StateResource component, IEnumerable<StateResource> resources)
    {
        var children = resources.Where(resource => resource.Parent == component.Urn).ToList();
        var workload = children.FirstOrDefault(child => s_workloads.Contains(child.Type))?.Inputs;
        var labels = workload?["spec"]?["selector"]?["matchLabels"] as JsonObject ?? [];
        var secret = children.FirstOrDefault(child => child.Type == "redisinfra:index:Credentials")?.Inputs;
        if (workload is null || PodLocation.Read(secret?["kubernetes"]) is not { } location)
            return null;
        return new DeployedServer(
            component.Name, location,
            string.Join(',', labels.OrderBy(label => label.Key, StringComparer.Ordinal)
                .Select(label => $"{label.Key}={label.Value}")))
        {
            Password = Text(secret?["files"]?["admin"]),
        };
    }

    private static string? Text(JsonNode? node) => (node as JsonValue)?.ToString();
}
