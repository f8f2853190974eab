using System.Collections.Immutable;
using Pulumi;
using RedisInfra.Model.Security;
using RedisInfra.Model.Takeover.Services;

namespace RedisInfra.Components;

/// <summary>The TLS settings of a component's servers, and their certificate.</summary>
/// <param name="Ports">The ports for clients.</param>
/// <param name="Secret">
/// The Secret with the certificate; null if the component has generated its own certificate.
/// </param>
/// <param name="OwnCertificate">The component's own certificate; null if it is in a Secret.</param>
/// <param name="CaCertificate">The CAs that clients must trust, as PEM; null if only the Secret has them.</param>
internal sealed record ServerTls(
    ServerPorts Ports, Output<string>? Secret, GeneratedCertificate? OwnCertificate, Output<string>? CaCertificate)
{
    /// <summary>The time until a generated certificate expires.</summary>
    private const int ValidityDays = 3650;

    /// <summary>The file with the CA.</summary>
    public const string CaFile = "ca.crt";

    /// <summary>The file with the certificate.</summary>
    public const string Certificate = "tls.crt";

    /// <summary>The file with the certificate's private key.</summary>
    public const string Key = "tls.key";

    /// <param name="scope">The component's scope.</param>
    /// <param name="args">The declared settings; null without TLS.</param>
    /// <param name="services">
    /// The Services through which clients and members reach the servers; with "*." for the pods of a headless Service.
    /// </param>
    /// <param name="externalHosts">More names and addresses of the servers.</param>
    public static ServerTls? Create(
        ComponentScope scope, RedisTlsArgs? args, IReadOnlyList<string> services,
        Output<ImmutableArray<string>>? externalHosts = null)
    {
        if (args is null)
            return null;
        if (args.SecretName is { } secret)
            return new ServerTls(ServerPorts.With(args), secret.ToOutput(), OwnCertificate: null, CaCertificate: null);

        externalHosts ??= Output.Create(ImmutableArray<string>.Empty);
        var names = Output
            .Tuple(scope.Namespace, scope.Args.ClusterDomain.ToOutput(), args.Names.ToOutput(), externalHosts)
            .Apply(values =>
            {
                var (ns, clusterDomain, declaredNames, externalNames) = values;
                var serviceNames = services.Concat(scope.Aliases)
                    .Select(service => AliasRoutes.ParseAlias(service, ns))
                    .SelectMany(service => DnsNames(service.Name, service.Namespace, clusterDomain));
                string[] allNames = [.. serviceNames, "localhost", "127.0.0.1", .. declaredNames, .. externalNames];
                return allNames.Distinct().ToImmutableArray();
            });
        return args.Issuer is null ? Generate(scope, args, names) : RequestFromIssuer(scope, args, names);
    }

    /// <summary>The name of the Certificate that is requested from an issuer, and of its Secret.</summary>
    public static string IssuedName(ComponentScope scope) => $"{scope.Name}-certificate";

    /// <summary>A certificate of the component's own CA.</summary>
    private static ServerTls Generate(ComponentScope scope, RedisTlsArgs args, Output<ImmutableArray<string>> names)
    {
        var days = args.Validity?.Days ?? ValidityDays;
        var spec = Output.Tuple(scope.Namespace, names).Apply(values =>
        {
            var (ns, allNames) = values;
            return new GeneratedCertificateSpec($"{ns}/{scope.Name}", allNames, days)
            {
                Revision = args.Revision,
                NextRevision = args.NextRevision == args.Revision ? null : args.NextRevision,
            };
        });
        if (scope.Predecessor is { } predecessor)
            spec = Output.Tuple(spec, predecessor).Apply(values => values.Item1 with { Predecessor = values.Item2 });
        var generated = new GeneratedCertificate(
            scope.ChildName("certificate"), new(spec) { Kubernetes = scope.Kubernetes }, scope.Child());
        var trusted = Output.Tuple(generated.CaCertificate, generated.NextCaCertificate)
            .Apply(cas => string.IsNullOrEmpty(cas.Item2) ? cas.Item1 : $"{cas.Item1}\n{cas.Item2}");
        return new ServerTls(ServerPorts.With(args), Secret: null, generated, trusted);
    }

    /// <summary>A certificate from cert-manager.</summary>
    private static ServerTls RequestFromIssuer(
        ComponentScope scope, RedisTlsArgs args, Output<ImmutableArray<string>> names)
    {
        var name = IssuedName(scope);
        var spec = Output.Tuple(CertificateManifest.Create(scope, args, name, names), names)
            .Apply(values => new IssuedCertificateSpec(values.Item1, values.Item2));
        var issued = new IssuedCertificate(
            scope.ChildName("certificate"), new(spec) { Kubernetes = scope.Kubernetes }, scope.Child());
        // The name depends on the issued certificate, so pods that mount the Secret wait until it exists.
        return new ServerTls(
            ServerPorts.With(args), issued.CaCertificate.Apply(_ => name), OwnCertificate: null, issued.CaCertificate);
    }

    /// <summary>The CA as PEM; null without TLS, or if only the Secret has it.</summary>
    /// <param name="tls">The TLS settings; null without TLS.</param>
    /// <param name="known">An output that the result waits for.</param>
    public static Output<string?> CaCertificateOf(ServerTls? tls, Output<string> known) =>
        Inputs.OrNull(tls?.CaCertificate?.After(known));

    /// <summary>
    /// All DNS names by which a pod can reach a Service, with and without the domains of its search list.
    /// </summary>
    private static IEnumerable<string> DnsNames(string service, string ns, string domain) =>
        [$"{service}.{ns}.svc.{domain}", $"{service}.{ns}.svc", $"{service}.{ns}", service];
}
