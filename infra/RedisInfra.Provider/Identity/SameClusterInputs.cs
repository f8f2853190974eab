using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Identity;

/// <summary>The inputs of SameCluster.</summary>
/// <param name="Subject">The component in messages.</param>
/// <param name="Kubernetes">The cluster and the namespace.</param>
/// <param name="Mark">The name of a ConfigMap that the Kubernetes provider has created; null for none.</param>
/// <param name="MarkUid">Its uid; null if the provider reported none.</param>
internal sealed record SameClusterInputs(string Subject, KubernetesSettings Kubernetes, string? Mark, string? MarkUid)
    : IInputs<SameClusterInputs>
{
    public string Id => Subject;

    public static SameClusterInputs? Read(InputReader reader)
    {
        var (subject, kubernetes) = (reader.Text("subject"), KubernetesSettings.Read(reader));
        var (mark, uid) = (reader.Text("mark"), reader.Text("markUid"));
        return reader.IsComplete ? new SameClusterInputs(subject!, kubernetes!, mark, uid) : null;
    }
}
