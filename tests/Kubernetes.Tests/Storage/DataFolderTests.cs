using System.Text.RegularExpressions;
using RedisInfra.Cli.Common;

namespace Kubernetes.Tests.Storage;

/// <summary>Volumes that outlive their deployment, and second servers on them.</summary>
public sealed class DataFolderTests
{
    private const int Keys = 100;
    private const int Port = 6379;

    [LabFact]
    public async Task Up_TwinOnTheSameExport_IsRefused_AndAdoptsTheFolderOnlyWithItsCode()
    {
        // The export outlives the test, so nobody else may find its folder.
        var name = $"twin-{Guid.NewGuid().ToString("N")[..8]}";
        const string Declaration = """
            topology: standalone
            storage: { nfs: { server: 10.250.0.2, path: /export, size: 100Mi } }
            resources: { cpu: 20m, memory: 64Mi }
            """;
        await using var first = await CliProject.CreateAsync();
        await using var twin = await CliProject.CreateAsync();
        try
        {
            first.WriteDeployment(name, Declaration);
            twin.WriteDeployment(name, Declaration);
            (await first.UpAsync()).Succeeded();
            await using (var client = await first.ConnectAsync(name, Port))
                await client.WriteAsync("key", Keys, Poll.Healing);

            await RefusalAsync(twin, "RI4834");
            (await first.RunAsync("destroy", "--yes", "--skip-preview")).Succeeded();
            var code = Regex.Match(await RefusalAsync(twin, "RI4830"), "adopt-[0-9a-f]{8}").Value;
            twin.WriteDeployment(name, $"{Declaration}\nallowDataLoss: {code}");
            (await twin.RunAsync("up", "--yes")).Succeeded();

            await using (var client = await twin.ConnectAsync(name, Port))
                await client.HasAllAsync("key", Keys);
            (await twin.RunAsync("preview", "--expect-no-changes")).Succeeded();
        }
        finally
        {
            await twin.RunAsync("destroy", "--yes", "--skip-preview");
            var folder = Path.Combine(Lab.NfsExport, $"{name}-0");
            if (Directory.Exists(folder))
                Directory.Delete(folder, recursive: true);
        }
    }

    [LabFact]
    public async Task Up_KeptPvc_GetsNoSecondServer_AndNoServerWithTooLittleMemory()
    {
        await using var project = await CliProject.CreateAsync();
        Declare(project, memory: 128);
        (await project.UpAsync()).Succeeded();
        await project.RedisAsync("cache-0", "EVAL \"for i = 1, 500 do redis.call('SETRANGE', i, 40000, 'x') end\" 0");

        await project.KubectlAsync("scale", "statefulset", "cache", "--replicas=2");
        await project.WaitForLogAsync("cache-1", "the folder belongs to cache-0");
        Assert.DoesNotContain("cache-1", await project.KubectlAsync("get", "endpoints", "cache", "-o", "json"));

        (await project.RunAsync("destroy", "--yes", "--skip-preview")).Succeeded();
        Declare(project, memory: 64);
        Assert.Contains("500 keys", await RefusalAsync(project, "RI4833"));
        Declare(project, memory: 128);
        (await project.RunAsync("up", "--yes", "--fail-on", "data-loss")).Succeeded();

        Assert.Equal("500", await project.RedisAsync("cache-0", "DBSIZE"));
    }

    private static void Declare(CliProject project, int memory) => project.WriteDeployment("cache", $$"""
        topology: standalone
        maxMemoryPolicy: allkeys-lru
        storage: { claims: { size: 1Gi } }
        resources: { cpu: 20m, memory: {{memory}}Mi }
        """);

    private static async Task<string> RefusalAsync(CliProject project, string code)
    {
        var result = await project.RunAsync("up", "--yes");
        Assert.NotEqual(ExitCodes.Done, result.Exit);
        result.Says(code);
        Assert.Equal("", (await project.KubectlAsync("get", "statefulsets", "-o", "name")).Trim());
        return result.Output;
    }
}
