using System.Collections.Immutable;
using RedisInfra.Provider.Shared;
using static RedisInfra.Provider.Shared.SchemaBuilder;

namespace RedisInfra.Provider.Services;

/// <summary>The inputs of ServiceAddresses.</summary>
/// <param name="Kubernetes">The cluster and the namespace.</param>
/// <param name="Services">The names of the Services, sorted.</param>
internal sealed record ServiceAddressesInputs(KubernetesSettings Kubernetes, ImmutableArray<string> Services)
    : IInputs<ServiceAddressesInputs>
{
    public static readonly ObjectSchema Address = new("ServiceAddress")
    {
        Required = [("service", Text("The name of the Service.")), ("host", Text("An IP address or a DNS name."))],
    };

    public static readonly ObjectSchema Schema = new(
        "ServiceAddresses", "The addresses that load balancers have given to Services, also before their pods exist.")
    {
        Required =
        [
            ("kubernetes", KubernetesSettings.Schema.Reference),
            ("services", TextMap("The names of the Services with their unique ids.")),
        ],
        Outputs = [("addresses", List(Address, "The addresses, also those of Services that are about to be deleted."))],
    };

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
