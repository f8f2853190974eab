using System.Collections.Immutable;
using RedisInfra.Provider.Shared;
using static RedisInfra.Provider.Shared.SchemaBuilder;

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

    public static readonly ObjectSchema Schema = new(
        "ServerCertificate", "A certificate for servers, with an authority of its own. It is renewed by updates.")
    {
        Required =
        [
            ("name", Text("The name of the authority.")),
            ("names", Texts("The DNS names and addresses of the servers.")),
            ("validityDays", Whole("The time until it expires, in days.")),
        ],
        Optional =
        [
            ("revision", Text("Any text: another one makes a new authority and a new certificate.")),
            ("kubernetes", KubernetesSettings.Schema.Reference),
        ],
        Outputs =
        [
            ("certificate", Text("The certificate as PEM.")),
            ("privateKey", Secret("Its private key as PEM.")),
            ("caCertificate", Text("The certificate of the authority as PEM.")),
            ("caPrivateKey", Secret("The private key of the authority as PEM.")),
        ],
    };

    public string Id => Name;

    public static ServerCertificateInputs? Read(InputReader reader)
    {
        var (name, names) = (reader.Text("name"), reader.Texts("names"));
        var days = reader.Number("validityDays", 1, MostDays);
        reader.Text("revision");
        var kubernetes = KubernetesSettings.Read(reader);
        return reader.IsComplete ? new ServerCertificateInputs(name!, names, days!.Value, kubernetes) : null;
    }
}
