using System.Collections.Immutable;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Services;

/// <summary>The inputs of ServiceAddresses.</summary>
/// <param name="Kubernetes">The cluster and the namespace.</param>
/// <param name="Services">The names of the Services, sorted.</param>
internal sealed record ServiceAddressesInputs(KubernetesSettings Kubernetes, ImmutableArray<string> Services)
    : IInputs<ServiceAddressesInputs>
{
    public string Id => $"{Kubernetes.Namespace}/{Services.FirstOrDefault()}";

    /// <summary>A Service in messages.</summary>
    public string Where(string service) => $"Service \"{Kubernetes.Namespace}/{service}\"";

    public static ServiceAddressesInputs? Read(InputReader reader)
    {
        var (kubernetes, services) = (KubernetesSettings.Read(reader), reader.TextMap("services"));
        return reader.IsComplete
            ? new ServiceAddressesInputs(kubernetes!, [.. services.Keys.Order(StringComparer.Ordinal)])
            : null;
    }
}
