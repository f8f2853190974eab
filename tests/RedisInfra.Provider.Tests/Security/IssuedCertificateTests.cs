using System.Collections.Immutable;
using System.Text;
using System.Text.Json.Nodes;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Model.Security;
using RedisInfra.Provider.Security;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Tests.Security;

/// <summary>The resource waits until cert-manager has issued a certificate that servers can use.</summary>
public sealed class IssuedCertificateTests
{
    private const string Host = "cache.prod.svc";
    private const string Secret = "Secret prod/cache";
    private const string Certificate = "Certificate prod/cache";

    private static readonly Urn s_urn =
        new("urn:pulumi:dev::redis::redisinfra:index:IssuedCertificate::cache-certificate");

    private static readonly DateTimeOffset s_now = TimeProvider.System.GetUtcNow();
    private static readonly TimeSpan s_month = TimeSpan.FromDays(30);
    private readonly FakeKubernetes _cluster = new() { CustomKinds = { "cert-manager.io/v1/Certificate" } };
    private readonly RedisInfraProvider _provider;

    public IssuedCertificateTests() => _provider = _cluster.Provider(new FakeEngine(), new HastyTime());

    [Fact]
    public async Task Create_SecretComesLater_ReturnsItsCa()
    {
        // Both are made first, because making keys can take longer than the resource waits on the fast clock.
        var authority = Issue(Host);
        var usable = _cluster.Objects[Secret];
        Issue("other.prod.svc");
        var creating = CreateAsync();
        Assert.False(creating.IsCompleted);

        _cluster.Objects[Secret] = usable;

        Assert.True((await creating).Outputs!["caCertificate"].TryGetString(out var output));
        Assert.Equal(authority, output);
        Assert.Contains(Certificate, _cluster.Objects.Keys);
    }

    [Fact]
    public async Task Create_NotIssuedInTime_SaysWhatCertManagerReports()
    {
        var creating = CreateAsync();
        _cluster.Objects[Certificate]["status"] = JsonNode.Parse("""
            { "conditions": [ { "type": "Ready", "status": "False", "message": "Issuer company not found." } ] }
            """);

        var refused = Assert.Single((await Assert.ThrowsAsync<DiagnosticException>(() => creating)).Diagnostics);

        Assert.Equal("RI4650", refused.Code);
        Assert.Contains("cert-manager reports: Issuer company not found", refused.ToString());
    }

    [Fact]
    public async Task Check_NoCertManager_IsRefused()
    {
        _cluster.CustomKinds.Remove("cert-manager.io/v1/Certificate");

        var answer = await _provider.Check(
            new CheckRequest(s_urn, Bags.Of(), Inputs, []), CancellationToken.None);

        Assert.StartsWith("RI4008 ", Assert.Single(answer.Failures!).Reason);
    }

    [Fact]
    public async Task Check_ClusterDoesNotAnswer_RefusesNothing()
    {
        _cluster.ConnectFailure = new IOException("connection refused");

        var answer = await _provider.Check(new CheckRequest(s_urn, Bags.Of(), Inputs, []), CancellationToken.None);

        Assert.Empty(answer.Failures!);
    }

    /// <summary>cert-manager keeps the Secret of a deleted Certificate.</summary>
    [Fact]
    public async Task Delete_Always_DeletesTheSecretToo()
    {
        Issue(Host);
        var outputs = (await CreateAsync()).Outputs!.ToImmutableDictionary();

        await _provider.Delete(
            new DeleteRequest(s_urn, "prod/cache", outputs, TimeSpan.Zero, Inputs), CancellationToken.None);

        Assert.Empty(_cluster.Objects);
    }

    private static ImmutableDictionary<string, PropertyValue> Inputs => Bags.Declare(new IssuedCertificateSpec(
        JsonNode.Parse("""
            { "apiVersion": "cert-manager.io/v1", "kind": "Certificate",
              "metadata": { "name": "cache", "namespace": "prod" } }
            """)!.AsObject(),
        [Host, $"*.{Host}"]));

    private Task<CreateResponse> CreateAsync() => _provider.Create(
        new CreateRequest(s_urn, Inputs, TimeSpan.FromMinutes(1), preview: false), CancellationToken.None);

    /// <summary>Writes the Secret, and returns the CA.</summary>
    private string Issue(string name)
    {
        var authority = CertificateMaker.CreateCa("Company", s_now, s_month);
        var server = CertificateMaker.CreateServer(authority, [name, $"*.{name}"], s_now, s_month);
        static string Encoded(string text) => Convert.ToBase64String(Encoding.UTF8.GetBytes(text));
        _cluster.Objects[Secret] = new JsonObject
        {
            ["data"] = new JsonObject
            {
                ["tls.crt"] = Encoded(server.Certificate),
                ["tls.key"] = Encoded(server.PrivateKey),
                ["ca.crt"] = Encoded(authority.Certificate),
            },
        };
        return authority.Certificate;
    }
}
