using System.Collections.Immutable;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Tls;

/// <summary>The inputs of an IssuedCertificate.</summary>
/// <param name="Kubernetes">The cluster.</param>
/// <param name="Certificate">The Certificate of cert-manager.</param>
/// <param name="Names">The names and addresses of the servers.</param>
internal sealed record IssuedCertificateInputs(
    KubernetesSettings Kubernetes, ObjectText Certificate, ImmutableArray<string> Names)
    : IInputs<IssuedCertificateInputs>
{
    public string Id => $"{Certificate.Namespace}/{Certificate.Name}";

    /// <summary>The Certificate in messages.</summary>
    public string Where => $"Certificate \"{Id}\"";

    /// <summary>The names at which clients connect: a wildcard is for the name of any pod.</summary>
    public IEnumerable<string> Hosts => Names.Select(name => name.Replace("*", "pod", StringComparison.Ordinal));

    /// <summary>The Secret that cert-manager writes.</summary>
    public ObjectText Secret => new("v1", "Secret", Certificate.Namespace, Certificate.Name, "");

    public static IssuedCertificateInputs? Read(InputReader reader)
    {
        var (kubernetes, names) = (KubernetesSettings.Read(reader), reader.Texts("names"));
        var certificate = reader.Text("certificate") is { } text ? ObjectText.Read(text) : null;
        if (reader.IsComplete && certificate is null)
            reader.Fail("certificate", "RI3103", "must be JSON of an object with a name and a namespace");
        return reader.IsComplete ? new IssuedCertificateInputs(kubernetes!, certificate!, names) : null;
    }
}
