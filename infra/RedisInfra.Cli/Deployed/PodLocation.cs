using System.Text.Json.Nodes;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Pods;
using RedisInfra.Model.Errors;
using RedisInfra.Provider.Health;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Cli.Deployed;

/// <summary>The namespace and the Kubernetes cluster of a deployment's pods.</summary>
internal sealed record PodLocation(string Namespace, string? Context, string? Kubeconfig)
{
    /// <summary>The Secret with the servers' CA; null without TLS.</summary>
    public string? CaSecret { get; init; }

    /// <summary>The identity of the Kubernetes cluster that the deployment is in; null if the state has none.</summary>
    public string? Identity { get; init; }

    /// <summary>This location in the form that the provider's code takes.</summary>
    public KubernetesSettings Settings =>
        new(Namespace, Context, Kubeconfig, PvcSelector: null, KeepsPvcs: true) { Identity = Identity };

    /// <summary>Reads the input <c>kubernetes</c> of a resource; null without a namespace.</summary>
    public static PodLocation? Read(JsonNode? kubernetes)
    {
        if (Text(kubernetes, "namespace") is not { } @namespace)
            return null;
        return new PodLocation(@namespace, Text(kubernetes, "context"), Text(kubernetes, "kubeconfig"))
        {
            CaSecret = Text(kubernetes, "caSecret"),
            Identity = Text(kubernetes, StateResource.IdentityName),
        };
    }

    /// <summary>
    /// Whether a command that only reads should report a failure for one deployment, and go on with the others. The
    /// wrong Kubernetes cluster ends the whole command.
    /// </summary>
    public static bool IsUnreadable(Exception failure, CancellationToken cancellationToken) =>
        failure is DiagnosticException refusal
            ? !refusal.Has(KubernetesErrors.OtherCluster)
            : MissingAnswers.GaveNoAnswer(failure, cancellationToken);

    /// <summary>Opens the API of the Kubernetes cluster; refuses a cluster with another identity.</summary>
    public Task<KubeClient> ConnectAsync(CancellationToken cancellationToken) => KubeClient.ConnectAsync(
        new KubeTarget(Kubeconfig, Context, Namespace) { Identity = Identity }, cancellationToken: cancellationToken);

    /// <summary>An observer of this namespace. It also refuses a cluster with another identity.</summary>
    public DeploymentObserver CreateObserver() => new(ProviderEnvironment.System(CancellationToken.None), Settings);

    private static string? Text(JsonNode? map, string name) => (map?[name] as JsonValue)?.ToString();

    /// <summary>Asks the agent in a pod. If there is no answer, the reply says why.</summary>
    public async Task<AgentReply> CallAsync(
        KubeClient client, PodAgent agent, AgentCall call, CancellationToken cancellationToken)
    {
        // A repair gets more time, because it first copies all files.
        var timeout = call is AgentCall.Repair ? TimeSpan.FromHours(1) : TimeSpan.FromSeconds(15);
        using var deadline = new AnswerLimit(timeout, client.Time, cancellationToken);
        try
        {
            return await client.CallAsync(agent, call, deadline.Token);
        }
        catch (Exception exception) when (exception is KubeException or IOException
            || (exception is OperationCanceledException && !cancellationToken.IsCancellationRequested))
        {
            var timedOut = $"it gave no answer within {timeout.TotalSeconds} s";
            return new(AgentOutcome.Unavailable, deadline.Token.IsCancellationRequested ? timedOut : exception.Message);
        }
    }
}
