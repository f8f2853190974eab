using System.Collections.Immutable;
using System.Security.Cryptography.X509Certificates;
using k8s.Models;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Pods;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Pods;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Health;

/// <summary>
/// Reads the certificates that pods present to clients, and what the bindings tell these clients, from the Secrets of
/// an observation. Pure.
/// </summary>
internal static class ServedCertificates
{
    private const string CertificateFile = "tls.crt";
    private const string CaFile = "ca.crt";
    private const string BindingType = "servicebinding.io/redis";

    /// <param name="observation">An observation with the objects.</param>
    /// <param name="declaration">The declaration, whose Secrets include the bindings.</param>
    /// <param name="pods">The deployment's pods.</param>
    public static Observation AddTo(Observation observation, Declaration declaration, IEnumerable<V1Pod> pods)
    {
        var bindings = declaration.OfKind(Kinds.Secret)
            .Select(declared => observation.Find(Kinds.Secret, declared.Name)).OfType<ObservedObject>()
            .Where(IsBindingWithTls).ToList();
        var mounted = pods.SelectMany(PodAgent.AccessSecrets).SelectMany(CertificatesIn).Distinct();
        var served = mounted.Select(source => Read(source, observation, bindings)).OfType<ServedCertificate>();
        var hosts = bindings.Select(binding => binding.Content.SecretText("host")).OfType<string>().Distinct();
        return observation with { ServedCertificates = [.. served], BindingHosts = [.. hosts] };
    }

    private static bool IsBindingWithTls(ObservedObject secret) =>
        (string?)secret.Content["type"] == BindingType && secret.Content.SecretText("ssl") == "true";

    private static IEnumerable<Source> CertificatesIn(MountedSecret secret) =>
        secret.Files.Where(file => file.Path == CertificateFile).Select(file => new Source(secret.Name, file.Key));

    /// <summary>Null without TLS, and for text that isn't a certificate, which the servers refuse to load.</summary>
    private static ServedCertificate? Read(Source source, Observation observation, List<ObservedObject> bindings)
    {
        var secret = observation.Find(Kinds.Secret, source.Secret)?.Content;
        using var chain = new PemCertificates(secret.SecretText(source.Key) ?? "");
        if (chain.All.Count == 0)
            return null;

        // The keys of twemproxy's certificate and CA have the same prefix.
        var caKey = source.Key.Replace(CertificateFile, CaFile, StringComparison.Ordinal);
        var caBySecret = bindings.ToDictionary(
            binding => binding.Name, binding => binding.Content.SecretText("certificates"));
        caBySecret[source.Secret] = secret.SecretText(caKey);

        // The time doesn't count here, because an expired certificate has its own finding.
        var others = caBySecret
            .Where(entry => entry.Value is { Length: > 0 } ca && !chain.IsSignedBy(ca, validAt: null));
        return new ServedCertificate(source.Secret, DnsNamesOf(chain.All[0]))
        {
            SecretsWithOtherCa = [.. others.Select(entry => entry.Key)],
        };
    }

    /// <summary>Clients only use the common name of a certificate without alternative names.</summary>
    private static ImmutableArray<string> DnsNamesOf(X509Certificate2 certificate)
    {
        var names = certificate.Extensions.OfType<X509SubjectAlternativeNameExtension>()
            .SelectMany(extension => extension.EnumerateDnsNames());
        return [.. names.DefaultIfEmpty(certificate.GetNameInfo(X509NameType.SimpleName, forIssuer: false))];
    }

    /// <summary>The Secret and the key from which a pod mounts its certificate.</summary>
    private sealed record Source(string Secret, string Key);
}
