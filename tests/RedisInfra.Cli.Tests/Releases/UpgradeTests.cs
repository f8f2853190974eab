using System.IO.Compression;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Tests.Hosts;

namespace RedisInfra.Cli.Tests.Releases;

/// <summary>
/// A stack with all topologies as the last release deployed it, in the folder "deployed". docs/contributing.md says how
/// to record it.
/// </summary>
public sealed class UpgradeTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("redisinfra-upgrade-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task Preview_AStackOfTheLastRelease_RestartsNoPodUnlessTheChangelogSaysSo()
    {
        var deployed = Path.Combine(Repository.Root, "tests", "RedisInfra.Cli.Tests", "Releases", "deployed");
        foreach (var file in Directory.EnumerateFiles(deployed, "*.yaml"))
            File.Copy(file, Path.Combine(_folder, Path.GetFileName(file)));
        await using (var packed = new GZipStream(
            File.OpenRead(Path.Combine(deployed, "state.json.gz")), CompressionMode.Decompress))
        await using (var state = File.Create(Path.Combine(_folder, "state.json")))
            await packed.CopyToAsync(state);
        await File.WriteAllTextAsync(Path.Combine(_folder, "closed"), ClosedCluster.Kubeconfig);
        var changelog = await File.ReadAllTextAsync(Path.Combine(Repository.Root, "CHANGELOG.md"));
        var isAnnounced = changelog.Split("\n## ")[1].Contains("restarts all pods");

        await RunAsync("stack", "init", "release");
        await RunAsync("stack", "import", "--file", Path.Combine(_folder, "state.json"));
        // Without --fail-on, which fails if the servers can't be checked.
        var said = await RunAsync("preview");

        Assert.Contains("unchanged", said);
        Assert.DoesNotMatch($@"\n +(data-loss|replace{(isAnnounced ? "" : "|restart")}): ", said);
    }

    private async Task<string> RunAsync(params string[] arguments)
    {
        var (exit, said) = await CommandLine.RunAsync(
            _folder,
            [
                "PULUMI_CONFIG_PASSPHRASE=test", $"KUBECONFIG={_folder}/closed", .. CommandLine.RedisInfra,
                .. arguments,
            ]);
        Assert.True(exit == ExitCodes.Done, said);
        return said;
    }
}
