using RedisInfra.Provider.Shared;
using static RedisInfra.Provider.Shared.SchemaBuilder;

namespace RedisInfra.Provider.Identity;

/// <summary>The inputs of SameCluster.</summary>
/// <param name="Subject">The component in messages.</param>
/// <param name="Kubernetes">The cluster and the namespace.</param>
/// <param name="Mark">The name of a ConfigMap that the Kubernetes provider has created; null for none.</param>
/// <param name="MarkUid">Its uid; null if the provider reported none.</param>
internal sealed record SameClusterInputs(string Subject, KubernetesSettings Kubernetes, string? Mark, string? MarkUid)
    : IInputs<SameClusterInputs>
{
    public static readonly ObjectSchema Schema = new(
        "SameCluster", "Checks that a component stays in one cluster. It creates nothing.")
    {
        Required =
        [
            ("subject", Text("The component, for messages: RedisCluster \"cache\".")),
            ("kubernetes", KubernetesSettings.Schema.Reference),
        ],
        Optional =
        [
            ("mark", Text("A ConfigMap of the Kubernetes provider that must be in this cluster.")),
            ("markUid", Text("The uid of that ConfigMap.")),
        ],
    };

    public string Id => Subject;

    public static SameClusterInputs? Read(InputReader reader)
    {
        var (subject, kubernetes) = (reader.Text("subject"), KubernetesSettings.Read(reader));
        var (mark, uid) = (reader.Text("mark"), reader.Text("markUid"));
        return reader.IsComplete ? new SameClusterInputs(subject!, kubernetes!, mark, uid) : null;
    }
}
