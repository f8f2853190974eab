using k8s.Models;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Takeover;
using RedisInfra.Model.Takeover.Planning;
using RedisInfra.Model.Takeover.Services;
using RedisInfra.Model.Takeover.Sources;

namespace RedisInfra.Kubernetes.Takeover;

/// <summary>Reads the pods that may be clients of a takeover's source.</summary>
public static class ClientPods
{
    private const string AllNamespaces = "";

    /// <summary>Reads the pods of all namespaces, or of the source's namespace if RBAC allows no more.</summary>
    /// <exception cref="KubeException">The server refused for another reason.</exception>
    public static async Task<ClientCensus> CensusAsync(
        this IKubeClient client, PodDirectory directory, IReadOnlyList<Alias> aliases, ClientAdmission? admission,
        CancellationToken cancellationToken)
    {
        var allPods = await client.ListIfAllowedAsync<V1Pod>(AllNamespaces, cancellationToken);
        var pods = allPods ?? await client.ListAsync<V1Pod>(directory.Namespace, null, cancellationToken);

        var needsLabels = admission is not null && admission.Pods.Any(admitted => admitted.NeedsNamespaceLabels);
        var namespaces = needsLabels
            ? await client.ListIfAllowedAsync<V1Namespace>(AllNamespaces, cancellationToken) : null;
        var labels = (namespaces ?? []).ToDictionary(item => item.Name(), item => item.Labels().OrEmpty());

        // Another pod may already have the IP of a pod that has ended.
        var living = pods.Where(pod => !pod.HasEnded())
            .Select(pod => Read(pod) with { NamespaceLabels = labels.GetValueOrDefault(pod.Namespace()) });
        return new(directory, aliases, [.. living]) { HasAllPods = allPods is not null };
    }

    internal static ClientPod Read(V1Pod pod)
    {
        var info = SourceNamespace.ReadPod(pod);
        // The exporters and Jobs of a deployment name its servers, but aren't applications.
        var isOurs = pod.GetLabel(CommonLabels.ManagedBy) == CommonLabels.Manager;
        var settings = isOurs ? [] : pod.Containers().SelectMany(SettingsOf);
        return new(pod.Namespace(), info.Name, info.Labels)
        {
            Ips = pod.Spec?.HostNetwork is true ? [] : info.Ips,
            Owner = info.Owner?.Name,
            Hosts = [.. settings.SelectMany(ClientPod.FindHosts).Distinct()],
        };
    }

    private static IEnumerable<string> SettingsOf(V1Container container)
    {
        var commandLine = string.Join(' ', (container.Command ?? []).Concat(container.Args ?? []));
        return (container.Env ?? []).Select(variable => $"{variable.Name}={variable.Value}").Append(commandLine);
    }
}
