using System.Formats.Tar;
using System.IO.Compression;
using System.Reflection.PortableExecutable;
using System.Text;
using System.Text.Json.Nodes;
using System.Xml.Linq;
using RedisInfra.Cli.Common;
using RedisInfra.Provider.Pods;

namespace RedisInfra.Cli.Tests.Packages;

[Trait("Category", "Slow")]
public sealed class ReleaseTests(ReleaseFiles release) : IClassFixture<ReleaseFiles>
{
    [Fact]
    public async Task Package_HasWhatItsUsersNeed_AndNothingElse()
    {
        using var package = ZipFile.OpenRead(
            Assert.Single(Directory.EnumerateFiles(release.Packages, "RedisInfra.Components.*.nupkg")));

        Assert.Equal(
            [
                "README.md", "RedisInfra.Components.nuspec", "content/pulumi-plugin.json", "icon.png",
                "lib/net11.0/RedisInfra.Components.dll", "lib/net11.0/RedisInfra.Components.xml",
                "lib/net11.0/RedisInfra.Contract.dll", "lib/net11.0/RedisInfra.Model.dll",
                "lib/net11.0/RedisInfra.Redis.dll",
                "ref/net11.0/RedisInfra.Components.dll", "ref/net11.0/RedisInfra.Components.xml",
            ],
            package.Entries.Select(entry => entry.FullName)
                // Every package has these.
                .Where(name => !name.StartsWith("_rels/") && !name.StartsWith("package/") && name[0] != '[')
                .Order(StringComparer.Ordinal));
        using var nuspec = package.GetEntry("RedisInfra.Components.nuspec")!.Open();
        var about = await XDocument.LoadAsync(nuspec, LoadOptions.None, default);
        Assert.All(
            about.Descendants().Where(element => element.Name.LocalName == "dependency"),
            dependency => Assert.Matches("Pulumi|^Cronos$", (string?)dependency.Attribute("id")));
        using var plugin = package.GetEntry("content/pulumi-plugin.json")!.Open();
        var json = (await JsonNode.ParseAsync(plugin))!;
        Assert.Equal(
            (true, "redisinfra", about.Descendants().First(element => element.Name.LocalName == "version").Value),
            ((bool)json["resource"]!, (string?)json["name"], (string?)json["version"]));
    }

    [Theory]
    [InlineData("linux-x64", true)]
    [InlineData("any", false)]
    public void Tool_PackageForAPlatform_IsCompiledAheadOfTime(string platform, bool isCompiled)
    {
        using var package = ZipFile.OpenRead(
            Assert.Single(Directory.EnumerateFiles(release.Packages, $"RedisInfra.Cli.{platform}.*.nupkg")));
        var file = Path.Combine(release.NewProject(platform), "pulumi-resource-redisinfra.dll");
        package.Entries.Single(entry => entry.Name == Path.GetFileName(file)).ExtractToFile(file);

        using var assembly = new PEReader(File.OpenRead(file));

        Assert.Equal(isCompiled, assembly.PEHeaders.CorHeader!.ManagedNativeHeaderDirectory.Size > 0);
    }

    [Fact]
    public void Tool_EachOfItsPrograms_StartsOnANewerDotNet()
    {
        using var package = ZipFile.OpenRead(
            Assert.Single(Directory.EnumerateFiles(release.Packages, "RedisInfra.Cli.any.*.nupkg")));
        var settings = package.Entries.Where(entry => entry.Name.EndsWith(".runtimeconfig.json")).ToList();

        Assert.NotEmpty(settings);
        Assert.All(settings, entry =>
        {
            using var json = entry.Open();
            Assert.Equal("Major", (string?)JsonNode.Parse(json)!["runtimeOptions"]!["rollForward"]);
        });
    }

    [Fact]
    public void Tool_Always_HasNoPackageForWindows() =>
        Assert.Empty(Directory.EnumerateFiles(release.Packages, "RedisInfra.Cli.win*"));

    [Fact]
    public void Dashboard_Always_IsInTheRelease() => Assert.True(File.Exists(release.Dashboard));

    /// <summary>The first bytes of a program identify its format: Mach-O for ARM64, 64-bit ELF, or PE.</summary>
    [Theory]
    [InlineData("darwin-arm64", "CFFAEDFE0C000001")]
    [InlineData("linux-amd64", "7F454C4602")]
    [InlineData("windows-amd64", "4D5A")]
    public void Program_IsBuiltForThePlatformInItsName(string platform, string header)
    {
        var archives = Directory.GetFiles(release.Programs, $"*-{platform}.tar.gz");

        Assert.NotEmpty(archives);
        Assert.All(archives, archive =>
        {
            using var tar = new TarReader(new GZipStream(File.OpenRead(archive), CompressionMode.Decompress));
            var found = new byte[header.Length / 2];
            tar.GetNextEntry()!.DataStream!.ReadExactly(found);
            Assert.Equal(header, Convert.ToHexString(found));
        });
    }

    /// <summary>It prints its port, and ends because no engine is at that address.</summary>
    [Fact]
    public async Task Provider_IsOneFileThatNeedsNoDotNet()
    {
        var folder = release.NewProject("provider");
        var archives = ArchivesOf("pulumi-resource-redisinfra");
        var lines = new List<string>();

        Assert.Equal(["darwin-arm64", "linux-amd64", "windows-amd64"], archives.Select(PlatformOf));
        Assert.Equal(0, await Child.RunAsync(
            "env", ["-C", release.Programs, "sha256sum", "-c", "SHA256SUMS"], lines.Add, default));
        Assert.Equal(0, await Child.RunAsync("tar", ["-xzf", archives[1], "-C", folder], lines.Add, default));
        var program = Assert.Single(Directory.EnumerateFileSystemEntries(folder));
        await Child.RunAsync("env", ["-i", program, "127.0.0.1:1"], lines.Add, default);

        Assert.Equal("pulumi-resource-redisinfra", Path.GetFileName(program));
        Assert.Contains(lines, line => ushort.TryParse(line, out _));

        // With another agent than the tool's, changing between the two would restart all pods.
        var bytes = await File.ReadAllBytesAsync(program);
        Assert.All(AgentProgram.Files.Keys, name => Assert.NotEqual(-1, bytes.IndexOf(AgentProgram.Files[name])));
        // Programs in other languages get their defaults from the provider.
        Assert.NotEqual(-1, bytes.IndexOf(Encoding.UTF8.GetBytes(ReleaseFiles.TwemproxyImage)));
    }

    [Fact]
    public async Task Command_IsOneFileThatNeedsNoDotNet_AlsoUnderTheNameOfAKubectlPlugin()
    {
        var folder = release.NewProject("command");
        var archives = ArchivesOf("redisinfra");
        Assert.Equal(["darwin-arm64", "linux-amd64"], archives.Select(PlatformOf));
        Assert.Equal(0, await Child.RunAsync("tar", ["-xzf", archives[1], "-C", folder], _ => { }, default));
        var plugin = Path.Combine(folder, "kubectl-redisinfra");
        File.Move(Assert.Single(Directory.EnumerateFileSystemEntries(folder)), plugin);
        await File.WriteAllTextAsync(Path.Combine(folder, "closed"), ClosedCluster.Kubeconfig);
        await File.WriteAllTextAsync(Path.Combine(folder, "Pulumi.yaml"), "name: shop\nruntime: dotnet\n");
        List<string> lines = [];

        Assert.Equal(ExitCodes.Unknown, await RunAsync("status", "-n", "shop"));
        Assert.Equal("Status: unknown", lines[^1]);
        Assert.Equal(ExitCodes.Refused, await RunAsync("up", "--stack", "dev"));
        Assert.Contains("install the .NET tool", lines[^1]);

        Task<int> RunAsync(params string[] arguments) =>
            Child.RunAsync("env", ["-i", "-C", folder, "KUBECONFIG=closed", plugin, .. arguments], lines.Add, default);
    }

    [Theory]
    [InlineData("building-blocks", "TwemproxyDeployment sessions")]
    [InlineData("cluster", "RedisCluster orders")]
    [InlineData("sentinel", "RedisSentinel sessions")]
    [InlineData("standalone", "RedisStandalone queue")]
    [InlineData("twemproxy", "TwemproxyPool cache")]
    [InlineData("zookeeper", "ZookeeperEnsemble locks")]
    public async Task Example_InAFolderOfItsOwn_IsBuiltAndPreviewed(string example, string component)
    {
        var project = release.NewProject(example, example);

        await SucceedsAsync(release.RedisInfraAsync(project, "stack", "init", "dev"));
        var output = await SucceedsAsync(release.RedisInfraAsync(project, "preview"));

        Assert.Contains($"{component} create", output);
    }

    [Theory]
    [InlineData("building-blocks")]
    [InlineData("twemproxy")]
    public async Task Example_WithoutAnImageOfTwemproxy_UsesTheImageOfTheRelease(string example)
    {
        var project = release.NewProject($"{example}-default-image", example);
        await SucceedsAsync(release.RedisInfraAsync(project, "stack", "init", "dev"));
        await SucceedsAsync(release.RedisInfraAsync(project, "config", "rm", "proxyImage"));

        var output = await SucceedsAsync(release.RedisInfraAsync(project, "preview", "--diff"));

        Assert.Contains(ReleaseFiles.TwemproxyImage, output);
    }

    [Fact]
    public async Task TestingExample_Passes() => Assert.Contains(
        "Passed!", await SucceedsAsync(release.DotNetAsync(release.NewProject("testing", "testing"), "test")));

    [Fact]
    public async Task Tool_WithOnlyStackFiles_PreviewsThem_AndOffersNoLab()
    {
        var project = release.NewProject("files");
        await File.WriteAllTextAsync(Path.Combine(project, "Pulumi.yaml"), "name: shop\nruntime: dotnet\n");
        File.Copy(Path.Combine(Repository.Root, "Pulumi.dev.yaml"), Path.Combine(project, "Pulumi.dev.yaml"));

        Assert.Contains("RedisCluster orders create", await SucceedsAsync(release.RedisInfraAsync(project, "preview")));
        var (exit, output) = await release.RedisInfraAsync(project, "up", "--yes");
        Assert.Equal(ExitCodes.Refused, exit);
        Assert.DoesNotContain("lab up", output);
    }

    private string[] ArchivesOf(string program) =>
        [.. Directory.EnumerateFiles(release.Programs, $"{program}-v*.tar.gz").Order(StringComparer.Ordinal)];

    private static string PlatformOf(string archive) =>
        string.Join('-', Path.GetFileName(archive).Split('.')[^3].Split('-')[^2..]);

    private static async Task<string> SucceedsAsync(Task<(int Exit, string Output)> run)
    {
        var (exit, output) = await run;
        Assert.True(exit == 0, output);
        return output;
    }
}
