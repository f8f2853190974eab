using System.Collections.Immutable;
using Pulumi;
using RedisInfra.Model.Security;
using RedisInfra.Model.Takeover;

namespace RedisInfra.Components;

/// <summary>The TLS settings of a component's servers, and their certificate.</summary>
/// <param name="Ports">The ports for clients.</param>
/// <param name="Secret">The Secret with the certificate; null if the component has its own.</param>
/// <param name="Own">The component's own certificate; null if it is in a Secret.</param>
/// <param name="CaCertificate">The certificate authority as PEM; null if only the Secret has it.</param>
internal sealed record ServerTls(
    ServerPorts Ports, Output<string>? Secret, GeneratedCertificate? Own, Output<string>? CaCertificate)
{
    /// <summary>The time until an own certificate expires.</summary>
    private const int ValidityDays = 3650;

    /// <summary>The file with the certificate authority.</summary>
    public const string CaFile = "ca.crt";

    /// <summary>The files with the certificate and its key.</summary>
    public const string Certificate = "tls.crt", Key = "tls.key";

    /// <param name="scope">The component's scope.</param>
    /// <param name="args">The declared settings; null without TLS.</param>
    /// <param name="clusterDomain">The DNS domain of the Kubernetes cluster.</param>
    /// <param name="services">
    /// The Services through which clients and members reach the servers; with "*." for the pods of a headless one.
    /// </param>
    /// <param name="others">More names and addresses of the servers.</param>
    public static ServerTls? Create(
        ComponentScope scope, RedisTlsArgs? args, Input<string> clusterDomain, IReadOnlyList<string> services,
        Output<ImmutableArray<string>>? others = null)
    {
        if (args is null)
            return null;
        if (args.Secret is { } secret)
            return new ServerTls(ServerPorts.With(args), secret.ToOutput(), null, null);
        var names = Output.Tuple(
            scope.Namespace, clusterDomain.ToOutput(), args.Names.ToOutput(),
            others ?? Output.Create(ImmutableArray<string>.Empty)).Apply(parts =>
            services.Concat(scope.Aliases).Select(service => AliasRoutes.PlaceOf(service, parts.Item1))
                .SelectMany(place => Names(place.Name, place.Namespace, parts.Item2))
                .Concat(["localhost", "127.0.0.1"]).Concat(parts.Item3).Concat(parts.Item4).Distinct()
                .ToImmutableArray());
        return args.Issuer is null ? Signed(scope, args, names) : Issued(scope, args, names);
    }

    /// <summary>A certificate of an own authority.</summary>
    private static ServerTls Signed(ComponentScope scope, RedisTlsArgs args, Output<ImmutableArray<string>> names)
    {
        var days = args.ValidityDays?.ToOutput() ?? Output.Create(ValidityDays);
        var spec = Output.Tuple(scope.Namespace, names, days, Inputs.OrNull(args.Revision?.ToOutput())).Apply(values =>
        {
            var (ns, allNames, validityDays, revision) = values;
            return new GeneratedCertificateSpec($"{ns}/{scope.Name}", allNames, validityDays) { Revision = revision };
        });
        var own = new GeneratedCertificate(
            scope.ChildName("certificate"), new(spec) { Kubernetes = scope.Kubernetes }, scope.Child());
        return new ServerTls(ServerPorts.With(args), null, own, own.CaCertificate);
    }

    /// <summary>A certificate from cert-manager.</summary>
    private static ServerTls Issued(ComponentScope scope, RedisTlsArgs args, Output<ImmutableArray<string>> names)
    {
        var name = $"{scope.Name}-certificate";
        var spec = Output.Tuple(CertificateManifest.Create(scope, args, name, names), names)
            .Apply(values => new IssuedCertificateSpec(values.Item1, values.Item2));
        var issued = new IssuedCertificate(
            scope.ChildName("certificate"), new(spec) { Kubernetes = scope.Kubernetes }, scope.Child());
        // Pods that mount the Secret are declared after it.
        return new ServerTls(
            ServerPorts.With(args), issued.CaCertificate.Apply(_ => name), null, issued.CaCertificate);
    }

    /// <summary>The certificate authority as PEM; null without TLS, or if only the Secret has it.</summary>
    /// <param name="tls">The TLS settings; null without TLS.</param>
    /// <param name="known">Known when it may be known.</param>
    public static Output<string?> AuthorityOf(ServerTls? tls, Output<string> known) =>
        Inputs.OrNull(tls?.CaCertificate?.After(known));

    /// <summary>All names of a Service that the search list of a pod completes.</summary>
    private static IEnumerable<string> Names(string service, string ns, string domain) =>
        [$"{service}.{ns}.svc.{domain}", $"{service}.{ns}.svc", $"{service}.{ns}", service];
}
