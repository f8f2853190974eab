using System.Collections.Immutable;
using System.Net;
using System.Text.Json.Nodes;
using Pulumi;

namespace RedisInfra.Components;

/// <summary>Creates the Certificate for cert-manager.</summary>
internal static class CertificateManifest
{
    private const int HoursPerDay = 24;

    /// <param name="scope">The component's scope.</param>
    /// <param name="args">The declared TLS settings, which have an issuer.</param>
    /// <param name="name">The name of the Certificate and of its Secret.</param>
    /// <param name="names">The names and addresses of the servers.</param>
    public static Output<JsonObject> Create(
        ComponentScope scope, RedisTlsArgs args, string name, Output<ImmutableArray<string>> names)
    {
        return Output.Tuple(
            scope.Namespace, names, Inputs.Text(args.Issuer!), (args.IssuerKind ?? "Issuer").ToOutput(),
            (args.IssuerGroup ?? "cert-manager.io").ToOutput()).Apply(parts =>
        {
            var (ns, hosts, issuerName, kind, group) = parts;
            var spec = new JsonObject
            {
                ["secretName"] = name,
                ["dnsNames"] = Texts(hosts.Where(host => !IPAddress.TryParse(host, out _))),
                ["ipAddresses"] = Texts(hosts.Where(host => IPAddress.TryParse(host, out _))),
                // Members are servers and clients of one another.
                ["usages"] = Texts(["digital signature", "server auth", "client auth"]),
                ["privateKey"] = new JsonObject
                {
                    ["algorithm"] = "ECDSA",
                    ["encoding"] = "PKCS8",
                    ["rotationPolicy"] = "Always",
                },
                ["issuerRef"] = new JsonObject { ["name"] = issuerName, ["kind"] = kind, ["group"] = group },
            };
            if (args.Validity is { } validity)
                spec["duration"] = $"{validity.Days * HoursPerDay}h";
            return new JsonObject
            {
                ["apiVersion"] = "cert-manager.io/v1",
                ["kind"] = "Certificate",
                ["metadata"] = new JsonObject
                {
                    ["name"] = name,
                    ["namespace"] = ns,
                    ["labels"] = MonitoringJson.Texts(Labels.Create(scope.Name, "certificate")),
                },
                ["spec"] = spec,
            };
        });
    }

    private static JsonArray Texts(IEnumerable<string> texts) => new([.. texts.Select(text => (JsonNode?)text)]);
}
