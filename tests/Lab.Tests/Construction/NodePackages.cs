using System.Runtime.InteropServices;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Common.Tools;

namespace Lab.Tests.Construction;

/// <summary>Node.js and the packages of examples/typescript, installed once for all tests of a class.</summary>
public sealed class NodePackages : IAsyncLifetime
{
    private static readonly Version s_version = new(26, 10, 0);
    private static readonly string s_archive =
        $"node-v{s_version}-linux-{RuntimeInformation.OSArchitecture}".ToLowerInvariant();

    private static readonly Tool s_node = new("node", s_version)
    {
        Programs = ["node"],
        Packages = ["nodejs"],
        Release = new("https://nodejs.org/dist", "REDISINFRA_NODE_MIRROR", _ => new(
            $"v{s_version}/{s_archive}.tar.gz", $"v{s_version}/SHASUMS256.txt", Entry: $"{s_archive}/bin/node")),
        VersionArgument = "--version",
    };

    private readonly string _folder = Directory.CreateTempSubdirectory("redisinfra-node-").FullName;

    public static string Example => Path.Combine(Repository.Root, "examples", "typescript");

    public string Modules => Path.Combine(_folder, "node_modules");

    /// <summary>A value for PATH that has <c>node</c>.</summary>
    public string SearchPath { get; private set; } = "";

    public async Task InitializeAsync()
    {
        if (LabObstacle.Reason is not null)
            return;
        var node = (await ToolInstaller.Create(Console.WriteLine).FindAsync(s_node, CancellationToken.None))[0];
        SearchPath = $"{Path.GetDirectoryName(node)}:{Environment.GetEnvironmentVariable("PATH")}";
        File.Copy(Path.Combine(Example, "package.json"), Path.Combine(_folder, "package.json"));
        const string Install = "npm install --prefer-offline --no-package-lock --ignore-scripts --no-audit --no-fund";
        await using var run = new CliRun(
            "sh", ["-ec", $"cd \"$0\"\n{Install}", _folder], new Dictionary<string, string?> { ["PATH"] = SearchPath });
        (await run.EndAsync(2 * CliProject.Limit)).Succeeded();
    }

    public Task DisposeAsync()
    {
        Directory.Delete(_folder, recursive: true);
        return Task.CompletedTask;
    }
}
