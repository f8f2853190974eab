using System.Collections.Immutable;
using RedisInfra.Provider.Shared;
using static RedisInfra.Provider.Shared.SchemaBuilder;

namespace RedisInfra.Provider.Rollout;

/// <summary>The inputs of a Rollout.</summary>
/// <param name="Deployment">The name of the deployment that has the workloads.</param>
/// <param name="Kubernetes">The cluster.</param>
/// <param name="Pods">The label selector of the workloads and their pods.</param>
/// <param name="Digests">The workloads in their order, each as "name@digest of its pod template".</param>
internal sealed record RolloutInputs(
    string Deployment, KubernetesSettings Kubernetes, string Pods, ImmutableArray<string> Digests)
    : IInputs<RolloutInputs>
{
    public static readonly ObjectSchema Schema = new(
        "Rollout", "Restarts the pods of StatefulSets one after another when their template has changed.")
    {
        Required =
        [
            ("deployment", Text("The name of the deployment that has the workloads.")),
            ("kubernetes", KubernetesSettings.Schema.Reference),
            ("pods", Text("The label selector of the workloads and their pods.")),
            ("workloads", Texts("The StatefulSets in their order, each as \"name@digest of its pod template\".")),
        ],
    };

    public string Id => $"{Kubernetes.Namespace}/{Deployment}";

    /// <summary>The names of the StatefulSets, in their order.</summary>
    public ImmutableArray<string> Workloads => [.. Digests.Select(NameIn)];

    /// <summary>The name of the StatefulSet in "name@digest".</summary>
    public static string NameIn(string digest) => digest.Split('@')[0];

    public static RolloutInputs? Read(InputReader reader)
    {
        var (deployment, pods) = (reader.Text("deployment"), reader.Text("pods"));
        var kubernetes = KubernetesSettings.Read(reader);
        var digests = reader.Texts("workloads");
        return reader.IsComplete ? new RolloutInputs(deployment!, kubernetes!, pods!, digests) : null;
    }
}
