using System.Collections.Immutable;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Rollout;

/// <summary>The inputs of a Rollout.</summary>
/// <param name="Deployment">The name of the deployment that has the workloads.</param>
/// <param name="Kubernetes">The cluster.</param>
/// <param name="Pods">The label selector of the workloads and their pods.</param>
/// <param name="Digests">The workloads in their order, each as "name@digest of its pod template".</param>
/// <param name="MaxUnavailable">The most workloads that restart a pod at the same time.</param>
internal sealed record RolloutInputs(
    string Deployment, KubernetesSettings Kubernetes, string Pods, ImmutableArray<string> Digests, int MaxUnavailable)
    : IInputs<RolloutInputs>
{
    public string Id => $"{Kubernetes.Namespace}/{Deployment}";

    /// <summary>Whether the user has accepted that the restarts lose keys.</summary>
    public bool AllowsLoss { get; init; }

    /// <summary>The names of the StatefulSets, in their order.</summary>
    public ImmutableArray<string> Workloads => [.. Digests.Select(NameIn)];

    /// <summary>The name of the StatefulSet in "name@digest".</summary>
    public static string NameIn(string digest) => digest.Split('@')[0];

    public static RolloutInputs? Read(InputReader reader)
    {
        var (deployment, pods) = (reader.Text("deployment"), reader.Text("pods"));
        var kubernetes = KubernetesSettings.Read(reader);
        var digests = reader.Texts("workloads");
        var limit = reader.Number("maxUnavailable", 1, int.MaxValue) ?? 1;
        var allowsLoss = reader.Flag("allowsLoss") ?? false;
        if (!reader.IsComplete)
            return null;
        return new RolloutInputs(deployment!, kubernetes!, pods!, digests, limit) { AllowsLoss = allowsLoss };
    }
}
