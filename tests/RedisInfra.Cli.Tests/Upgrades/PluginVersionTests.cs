using System.Text.Json;
using RedisInfra.Cli.Engine;

namespace RedisInfra.Cli.Tests.Upgrades;

[Trait("Category", "Default")]
public sealed class PluginVersionTests : IDisposable
{
    private const string Urn = "urn:pulumi:dev::shop::";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("redisinfra-");

    /// <summary>Pulumi starts the version in the state for each resource that it deletes or refreshes.</summary>
    [StandInsFact]
    public async Task Destroy_StateNamesOtherVersionsOfThePlugins_NeedsNoOtherInstallation()
    {
        object[] resources =
        [
            .. Provided("kubernetes", "4.0.1", "kubernetes:core/v1:ConfigMap"),
            .. Provided("random", "4.999.0", "random:index/randomPassword:RandomPassword"),
            .. Provided("redisinfra", "0.0.1-rc.1", "redisinfra:index:PodFiles"),
        ];
        await WriteAsync("state.json", JsonSerializer.Serialize(new { version = 3, deployment = new { resources } }));
        await WriteAsync("Pulumi.yaml", "name: shop\nruntime: dotnet\n");
        await WriteAsync("closed", ClosedCluster.Kubeconfig);
        const string Script = """
            eval "$("$0" setup)"
            pulumi stack init dev
            pulumi stack import --file state.json
            pulumi destroy --preview-only
            """;

        var (exit, output) = await CommandLine.RunAsync(
            _folder.FullName,
            [
                "KUBECONFIG=closed", "PULUMI_CONFIG_PASSPHRASE=test", "PULUMI_BACKEND_URL=file://.", "sh", "-ec",
                Script, .. CommandLine.RedisInfra,
            ]);

        Assert.True(exit == 0, output);
        Assert.Contains("3 to delete", output);
    }

    public void Dispose() => _folder.Delete(recursive: true);

    /// <summary>A default provider, and one of its resources.</summary>
    private static object[] Provided(string plugin, string version, string type)
    {
        var provider = $"pulumi:providers:{plugin}";
        var urn = $"{Urn}{provider}::default";
        return
        [
            new { urn, type = provider, custom = true, id = "id", inputs = new { version } },
            new { urn = $"{Urn}{type}::old", type, custom = true, id = "old", provider = $"{urn}::id" },
        ];
    }

    private Task WriteAsync(string name, string text) =>
        File.WriteAllTextAsync(Path.Combine(_folder.FullName, name), text);

    private sealed class StandInsFactAttribute : FactAttribute
    {
        public StandInsFactAttribute() =>
            Skip = PulumiSdk.Current.IsOfficial ? "The official Pulumi downloads each version." : null;
    }
}
