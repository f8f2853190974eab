using System.IO.Compression;
using System.Text;
using System.Text.Json;
using k8s.Models;
using RedisInfra.Kubernetes.Takeover;

namespace RedisInfra.Kubernetes.Tests.Takeover;

public class HelmSecretsTests
{
    private const string Manifest = """
        ---
        # Source: app/templates/empty.yaml
        ---
        # Source: app/charts/cache/templates/proxy.yaml
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: proxy
          labels: { twice: a, twice: b }
          annotations:
            note: |
              ---
              # Source: none
        spec: { template: { spec: { containers: [ { image: "haproxy:3" } ] } } }
        """;

    [Fact]
    public void Read_Secrets_GivesTheRevisionsInOrder()
    {
        var release = HelmSecrets.Read("prod", "shop", [Secret(10, Manifest), Secret(9, "")]);

        Assert.Equal([9, 10], release.Revisions.Select(revision => revision.Number));
        Assert.Equal(new("cache", "cache.enabled"), Assert.Single(release.Revisions[1].Dependencies));
        var proxy = Assert.Single(release.Objects);
        Assert.Equal(new("Deployment", "proxy"), proxy.Id);
        Assert.Equal("app/charts/cache/templates/proxy.yaml", proxy.Template);
        Assert.Equal(["haproxy:3"], proxy.Images);
    }

    [Fact]
    public void Read_OneSecretIsDamaged_GivesAFailureWithoutItsContents() => Assert.All(
        [new V1Secret(), Secret(2, "password: [hunter2")],
        damaged =>
        {
            var release = HelmSecrets.Read("prod", "shop", [Secret(1, Manifest), damaged]);

            Assert.NotNull(release.ReadFailure);
            Assert.DoesNotContain("hunter2", release.ReadFailure);
        });

    private static V1Secret Secret(int version, string manifest)
    {
        var dependency = new { name = "redis", alias = "cache", condition = "cache.enabled" };
        var chart = new { metadata = new { dependencies = new[] { dependency } } };
        using var compressed = new MemoryStream();
        using (var json = new GZipStream(compressed, CompressionMode.Compress))
            JsonSerializer.Serialize(json, new { version, manifest, chart, info = new { status = "deployed" } });
        var encoded = Encoding.ASCII.GetBytes(Convert.ToBase64String(compressed.ToArray()));
        return new() { Metadata = new(), Data = new Dictionary<string, byte[]> { ["release"] = encoded } };
    }
}
