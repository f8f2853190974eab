using System.Text.Json.Nodes;

namespace RedisInfra.Cli.Tests.Engine;

[Trait("Category", "Slow")]
public sealed class SchemaTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("redisinfra-");

    /// <summary>The Pulumi CLI refuses a schema that isn't valid.</summary>
    [Fact]
    public async Task PackageGetSchema_ListsTheComponents()
    {
        await File.WriteAllTextAsync(Path.Combine(_folder.FullName, "Pulumi.yaml"), "name: shop\nruntime: nodejs\n");
        await File.WriteAllTextAsync(Path.Combine(_folder.FullName, "closed"), ClosedCluster.Kubeconfig);

        var (exit, output) = await CommandLine.RunAsync(
            _folder.FullName,
            [
                "KUBECONFIG=closed", "PULUMI_CONFIG_PASSPHRASE=test", "sh", "-ec",
                "eval \"$(\"$0\" setup)\"; pulumi package get-schema redisinfra > schema.json",
                .. CommandLine.RedisInfra,
            ]);

        Assert.True(exit == 0, output);
        var schema = JsonNode.Parse(await File.ReadAllTextAsync(Path.Combine(_folder.FullName, "schema.json")))!;
        Assert.Equal(
            [
                "NfsVolume", "RedisCluster", "RedisSentinel", "RedisStandalone", "RedisStatefulSet",
                "TwemproxyDeployment", "TwemproxyPool", "ZookeeperEnsemble",
            ],
            schema["resources"]!.AsObject().Select(resource => resource.Key["redisinfra:index:".Length..]).Order());
    }

    public void Dispose() => _folder.Delete(recursive: true);
}
