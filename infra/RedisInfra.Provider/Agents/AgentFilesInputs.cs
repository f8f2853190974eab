using System.Collections.Immutable;
using RedisInfra.Provider.Files;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Agents;

/// <summary>The inputs of AgentFiles.</summary>
/// <param name="Name">The first part of the Secret's name.</param>
/// <param name="Kubernetes">The cluster and the namespace.</param>
/// <param name="Labels">The Secret's labels.</param>
internal sealed record AgentFilesInputs(
    string Name, KubernetesSettings Kubernetes, ImmutableDictionary<string, string> Labels)
    : IInputs<AgentFilesInputs>, IContentSecretInputs
{
    public string Id => $"{Kubernetes.Namespace}/{Name}";

    public string Where => $"agent \"{Name}\"";

    public ContentSecret Secret =>
        new(Kubernetes.Namespace, SecretName(Name), ("redisinfra.io/agent-of", Name), Labels, AgentProgram.Files);

    /// <summary>The name of the Secret with the agent that this provider carries.</summary>
    public static string SecretName(string prefix) => $"{prefix}-{AgentProgram.Digest}";

    public static AgentFilesInputs? Read(InputReader reader)
    {
        var name = reader.Text("name");
        var labels = reader.TextMap("labels");
        var kubernetes = KubernetesSettings.Read(reader);
        return reader.IsComplete ? new AgentFilesInputs(name!, kubernetes!, labels) : null;
    }
}
