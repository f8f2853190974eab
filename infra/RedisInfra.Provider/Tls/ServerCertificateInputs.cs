using System.Collections.Immutable;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Tls;

/// <summary>The inputs of a ServerCertificate.</summary>
/// <param name="Name">The name of its authority.</param>
/// <param name="Names">The DNS names and addresses of the servers.</param>
/// <param name="ValidityDays">The time until it expires.</param>
/// <param name="Kubernetes">The deployment that has a copy; null if only the state has it.</param>
internal sealed record ServerCertificateInputs(
    string Name, ImmutableArray<string> Names, int ValidityDays, KubernetesSettings? Kubernetes)
    : IInputs<ServerCertificateInputs>
{
    private const int MostDays = 36_500;

    public string Id => Name;

    public static ServerCertificateInputs? Read(InputReader reader)
    {
        var (name, names) = (reader.Text("name"), reader.Texts("names"));
        var days = reader.Number("validityDays", 1, MostDays);
        var kubernetes = KubernetesSettings.Read(reader);
        return reader.IsComplete ? new ServerCertificateInputs(name!, names, days!.Value, kubernetes) : null;
    }
}
