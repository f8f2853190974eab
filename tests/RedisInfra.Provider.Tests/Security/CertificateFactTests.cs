using System.Text;
using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Kubernetes;
using RedisInfra.Provider.Security;

namespace RedisInfra.Provider.Tests.Security;

/// <summary>The Secret of tls is checked before anything uses it.</summary>
public sealed class CertificateFactTests
{
    private const string Pods = "*.cache-nodes.prod.svc.cluster.local";
    private const string Service = "cache.prod.svc.cluster.local";
    private static readonly DateTimeOffset s_now = new(2026, 12, 21, 0, 0, 0, TimeSpan.Zero);
    private static readonly TimeSpan s_year = TimeSpan.FromDays(365);
    private static readonly KeyPair s_authority = CertificateMaker.CreateCa("CA", s_now, s_year);
    private static readonly string[] s_hosts = [Service, "cache-0-0.cache-nodes.prod.svc.cluster.local"];

    [Fact]
    public void ProblemFor_AllIsWell_None() => Assert.Null(Problem(Files(Pods, Service)));

    [Fact]
    public void ProblemFor_NoSecret_SaysSo() =>
        Assert.Equal("there is no such Secret", CertificateFact.Read("own", null).ProblemFor(s_hosts, s_now)?.Why);

    [Fact]
    public void ProblemFor_AFileIsMissing_NamesIt()
    {
        var files = Files(Pods, Service);
        files["ca.crt"] = "";

        Assert.Equal("the Secret has no ca.crt", Problem(files));
    }

    [Fact]
    public void ProblemFor_NoPem_SaysSo()
    {
        var files = Files(Pods, Service);
        files["tls.key"] = "secret";

        Assert.Equal("its files aren't a certificate with its private key and CA", Problem(files));
    }

    [Fact]
    public void ProblemFor_Expired_SaysSince() =>
        Assert.Equal(
            $"the certificate expired on {s_now + s_year:yyyy-MM-dd}",
            Problem(Files(Pods, Service), s_now + s_year + s_year));

    [Fact]
    public void ProblemFor_OtherNames_ListsThoseThatAreMissing() =>
        Assert.Equal($"the certificate isn't valid for {s_hosts[1]}", Problem(Files(Service)));

    [Fact]
    public void ProblemFor_OtherCa_SaysSo()
    {
        var files = Files(Pods, Service);
        files["ca.crt"] = CertificateMaker.CreateCa("Other", s_now, s_year).Certificate;

        Assert.Equal("the certificate isn't signed by ca.crt", Problem(files));
    }

    private static Dictionary<string, string> Files(params string[] names)
    {
        var server = CertificateMaker.CreateServer(s_authority, names, s_now, s_year);
        return new()
        {
            ["tls.crt"] = server.Certificate,
            ["tls.key"] = server.PrivateKey,
            ["ca.crt"] = s_authority.Certificate,
        };
    }

    private static string? Problem(Dictionary<string, string> files, DateTimeOffset? now = null)
    {
        var secret = new JsonObject
        {
            ["data"] = new JsonObject(files.Select(file => KeyValuePair.Create(
                file.Key, (JsonNode?)Convert.ToBase64String(Encoding.UTF8.GetBytes(file.Value))))),
        };
        return CertificateFact.Read("own", secret.As<V1Secret>()).ProblemFor(s_hosts, now ?? s_now)?.Why;
    }
}
