using System.Text.Json.Nodes;
using RedisInfra.Kubernetes;

namespace RedisInfra.Cli.Status;

/// <summary>The namespace of a cluster's pods and the Kubernetes it is in.</summary>
internal sealed record PodPlace(string Namespace, string? Context, string? Kubeconfig)
{
    /// <summary>The Secret with the servers' certificate authority; null without TLS.</summary>
    public string? CaSecret { get; init; }

    /// <summary>The identity of the cluster that it was deployed to.</summary>
    public string? Identity { get; init; }

    /// <summary>Reads the input <c>kubernetes</c> of a resource; null without a namespace.</summary>
    public static PodPlace? Read(JsonNode? kubernetes) => Text(kubernetes, "namespace") is not { } place ? null
        : new PodPlace(place, Text(kubernetes, "context"), Text(kubernetes, "kubeconfig"))
        {
            CaSecret = Text(kubernetes, "caSecret"),
            Identity = Text(kubernetes, StateResource.IdentityName),
        };

    /// <summary>Opens the API of the Kubernetes cluster; refuses another one than it was deployed to.</summary>
    public Task<KubeClient> ConnectAsync(CancellationToken cancellationToken) => KubeClient.ConnectAsync(
        new KubeTarget(Kubeconfig, Context, Namespace) { Identity = Identity }, cancellationToken: cancellationToken);

    private static string? Text(JsonNode? of, string name) => (of?[name] as JsonValue)?.ToString();
}
