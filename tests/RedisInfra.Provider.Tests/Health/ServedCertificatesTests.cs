using System.Text;
using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Health;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Provider.Health;
using RedisInfra.Provider.Security;

namespace RedisInfra.Provider.Tests.Health;

/// <summary>A client that uses the binding accepts the certificate that the pods mount.</summary>
public sealed class ServedCertificatesTests
{
    private const string Host = "cache.prod.svc";
    private static readonly DateTimeOffset s_now = new(2026, 3, 1, 0, 0, 0, TimeSpan.Zero);
    private static readonly TimeSpan s_year = TimeSpan.FromDays(365);
    private static readonly KeyPair s_ca = CertificateMaker.CreateCa("CA", s_now, s_year);

    [Theory]
    [InlineData(Host)]
    [InlineData("cache.prod.svc.cluster.local")]
    [InlineData("*.prod.svc.cluster.local")]
    public void Evaluate_CertificateIsForTheService_IsOk(string name) => Assert.Empty(Findings(name, s_ca));

    [Theory]
    [InlineData("other.example", "")]
    [InlineData("*.cache.prod.svc", "")]
    [InlineData("other.example", "proxy-")]
    public void Evaluate_CertificateIsForOtherNames_NamesTheHost(string name, string prefix)
    {
        var finding = Assert.Single(Findings(name, s_ca, prefix));

        Assert.StartsWith($"RI4940 Secret tls: The servers' certificate isn't valid for {Host}.", finding);
    }

    [Fact]
    public void Evaluate_BindingHasAnotherCa_NamesTheBinding()
    {
        var finding = Assert.Single(Findings(Host, CertificateMaker.CreateCa("Other", s_now, s_year)));

        Assert.Contains("isn't signed by the CA in these Secrets: binding.", finding);
    }

    private static List<string> Findings(string name, KeyPair issuer, string prefix = "")
    {
        var server = CertificateMaker.CreateServer(issuer, [name], s_now, s_year);
        var tls = Secret(
            "tls", "Opaque", ($"{prefix}tls.crt", server.Certificate), ($"{prefix}ca.crt", issuer.Certificate));
        var binding = Secret(
            "binding", "servicebinding.io/redis", ("ssl", "true"), ("host", Host), ("certificates", s_ca.Certificate));
        var pod = JsonNode.Parse($$"""
            { "spec": { "volumes": [ { "name": "access", "secret": {
                "secretName": "tls", "items": [ { "key": "{{prefix}}tls.crt", "path": "tls.crt" } ] } } ] } }
            """)!.AsObject().As<V1Pod>();
        var declaration = new Declaration([new DeclaredObject(Kinds.Secret, "binding")]);

        var objects = new Observation(s_now) { Objects = [tls, binding] };
        var observation = ServedCertificates.AddTo(objects, declaration, [pod]);
        return [.. DeploymentHealth.Evaluate(declaration, observation).Findings.Select(finding => $"{finding}")];
    }

    private static ObservedObject Secret(string name, string type, params (string Key, string Text)[] files)
    {
        var data = new JsonObject();
        foreach (var (key, text) in files)
            data[key] = Convert.ToBase64String(Encoding.UTF8.GetBytes(text));
        return new ObservedObject(Kinds.Secret, name, "uid", new JsonObject { ["type"] = type, ["data"] = data });
    }
}
