using System.Text.Json.Nodes;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Pods;
using RedisInfra.Model.Pods;

namespace RedisInfra.Cli.Status;

/// <summary>The namespace of a cluster's pods and the Kubernetes it is in.</summary>
internal sealed record PodLocation(string Namespace, string? Context, string? Kubeconfig)
{
    /// <summary>The Secret with the servers' certificate authority; null without TLS.</summary>
    public string? CaSecret { get; init; }

    /// <summary>The identity of the cluster that it was deployed to.</summary>
    public string? Identity { get; init; }

    /// <summary>Reads the input <c>kubernetes</c> of a resource; null without a namespace.</summary>
    public static PodLocation? Read(JsonNode? kubernetes) => Text(kubernetes, "namespace") is not { } place ? null
        : new PodLocation(place, Text(kubernetes, "context"), Text(kubernetes, "kubeconfig"))
        {
            CaSecret = Text(kubernetes, "caSecret"),
            Identity = Text(kubernetes, StateResource.IdentityName),
        };

    /// <summary>Opens the API of the Kubernetes cluster; refuses another one than it was deployed to.</summary>
    public Task<KubeClient> ConnectAsync(CancellationToken cancellationToken) => KubeClient.ConnectAsync(
        new KubeTarget(Kubeconfig, Context, Namespace) { Identity = Identity }, cancellationToken: cancellationToken);

    private static string? Text(JsonNode? of, string name) => (of?[name] as JsonValue)?.ToString();

    /// <summary>Asks the agent in a pod. If there is no answer, the reply says why.</summary>
    public async Task<AgentReply> CallAsync(
        KubeClient client, PodAgent agent, AgentCall call, CancellationToken cancellationToken)
    {
        // A repair copies all files first.
        var limit = call is AgentCall.Repair ? TimeSpan.FromHours(1) : TimeSpan.FromSeconds(15);
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        deadline.CancelAfter(limit);
        try
        {
            return await agent.CallAsync(client, Namespace, call, deadline.Token);
        }
        catch (Exception exception) when (exception is KubeException or IOException
            || (exception is OperationCanceledException && !cancellationToken.IsCancellationRequested))
        {
            var late = $"it gave no answer within {limit.TotalSeconds} s";
            return new(AgentOutcome.Unavailable, deadline.IsCancellationRequested ? late : exception.Message);
        }
    }
}
