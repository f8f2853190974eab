using System.Collections.Immutable;
using System.Text;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Files;

/// <summary>The inputs of PodFiles.</summary>
/// <param name="Workload">The workload whose pods mount the files.</param>
/// <param name="Name">The Secret's name, which depends on its content.</param>
/// <param name="Kubernetes">The cluster.</param>
/// <param name="Labels">The Secret's labels.</param>
/// <param name="Files">The files by name.</param>
internal sealed record PodFilesInputs(
    string Workload, string Name, KubernetesSettings Kubernetes, ImmutableDictionary<string, string> Labels,
    ImmutableDictionary<string, string> Files) : IInputs<PodFilesInputs>, IContentSecretInputs
{
    public string Where => $"files of \"{Workload}\"";

    public string Id => $"{Kubernetes.Namespace}/{Workload}";

    public ContentSecret Secret => new(
        Kubernetes.Namespace, Name, ("redisinfra.io/files-of", Workload), Labels,
        Files.ToDictionary(file => file.Key, file => Encoding.UTF8.GetBytes(file.Value)));

    public static PodFilesInputs? Read(InputReader reader)
    {
        var (workload, name) = (reader.Text("workload"), reader.Text("name"));
        var kubernetes = KubernetesSettings.Read(reader);
        var (labels, files) = (reader.TextMap("labels"), reader.TextMap("files"));
        return reader.IsComplete ? new PodFilesInputs(workload!, name!, kubernetes!, labels, files) : null;
    }
}
