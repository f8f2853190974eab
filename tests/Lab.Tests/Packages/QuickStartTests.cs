using System.Text;
using System.Text.RegularExpressions;
using RedisInfra.Cli.Common;

namespace Lab.Tests.Packages;

/// <summary>
/// Follows docs/quick-start.md as a user whose home folder is empty. The lab replaces kind, and a local build replaces
/// the published packages. Blocks of "sh" are run. Each line of a block of "text" must be in the output of the one
/// before, with … for anything. Other blocks are written to the file that is named right before them.
/// </summary>
public sealed partial class QuickStartTests
{
    private const string Mark = "-- next block --";

    /// <summary>The last section of the page, which <see cref="PrepareReleaseAsync"/> replaces.</summary>
    private const string BuildSection = "## Before the first release";

    [LabFact]
    public async Task QuickStart_InAnEmptyFolderWithEmptyCaches_WorksAsWritten()
    {
        var page = await File.ReadAllTextAsync(Path.Combine(Repository.Root, "docs/quick-start.md"));
        var blocks = Block().Matches(page.Split(BuildSection)[0]);
        var folder = Directory.CreateTempSubdirectory("redisinfra-quick-start-");
        try
        {
            await PrepareReleaseAsync(folder.CreateSubdirectory("release"));
            var outputs = (await RunAsync(Script(blocks, folder.FullName), Newcomer(folder.FullName))).Split(Mark);

            var lines =
                from block in blocks.Index()
                where block.Item.Groups["kind"].Value == "text"
                from line in block.Item.Groups["text"].Value.Split('\n', StringSplitOptions.RemoveEmptyEntries)
                select (Pattern: Regex.Escape(line.Trim()).Replace("…", ".*"), Output: outputs[block.Index]);
            Assert.NotEmpty(lines);
            Assert.All(lines, line => Assert.True(
                Regex.IsMatch(line.Output, line.Pattern), $"no \"{line.Pattern}\" in:\n{line.Output}"));
        }
        finally
        {
            await Lab.TryKubectlAsync("delete", "namespace", "quick-start", "--ignore-not-found", "--wait=false");
            folder.Delete(recursive: true);
        }
    }

    /// <summary>Takes the packages of ReleaseTests if they were part of this run.</summary>
    private static async Task PrepareReleaseAsync(DirectoryInfo release)
    {
        var built = Environment.GetEnvironmentVariable("REDISINFRA_TEST_PACKAGES");
        if (Directory.Exists(built))
        {
            Directory.Move(built, $"{release}/packages");
            return;
        }

        // The analyzers have run in the build.
        await RunAsync($"PLATFORMS= '{Repository.Root}/.ci/release' '{release}' -p:RunAnalyzers=false", []);
    }

    /// <summary>It adds the release to this machine's package sources, and makes kind do nothing.</summary>
    private static string Script(MatchCollection blocks, string folder)
    {
        var sources = Path.Combine(Environment.GetEnvironmentVariable("HOME")!, ".nuget/NuGet/NuGet.Config");
        var script = new StringBuilder($"""
            mkdir -p ~/.nuget/NuGet '{folder}/empty' && cd '{folder}/empty'
            [ ! -e '{sources}' ] || cp '{sources}' ~/.nuget/NuGet
            dotnet nuget add source '{folder}/release/packages'
            kind() (true)

            """);
        foreach (var groups in blocks.Select(block => block.Groups))
        {
            script.Append($"echo '{Mark}'\n").Append(groups["kind"].Value switch
            {
                "sh" => groups["text"].Value,
                "text" => "",
                _ => $"cat > '{groups["file"].Value}' << 'END'\n{groups["text"].Value}END\n",
            });
        }

        return script.ToString();
    }

    private static async Task<string> RunAsync(string script, Dictionary<string, string?> environment)
    {
        await using var run = new CliRun("bash", ["-ec", $"exec 2>&1\n{script}"], environment);
        return (await run.EndAsync(TimeSpan.FromMinutes(20))).Succeeded().Output;
    }

    private Dictionary<string, string?> Newcomer(string folder) => new(
        from string name in Environment.GetEnvironmentVariables().Keys
        where Regex.IsMatch(name, "^(PULUMI_|XDG_|NUGET_PACKAGES|NUGET_HTTP_CACHE_PATH|DOTNET_CLI_HOME)")
        select KeyValuePair.Create(name, (string?)null))
    {
        ["HOME"] = $"{folder}/home",
        ["KUBECONFIG"] = Lab.Kubeconfig,
        ["PATH"] = $"{Environment.GetEnvironmentVariable("PATH")}:{LabScripts.Home}/bin",
        // A build server would outlive its home folder.
        ["MSBUILDDISABLENODEREUSE"] = "1",
        ["UseSharedCompilation"] = "false",
    };

    [GeneratedRegex(@"(?:`(?<file>[\w.]+)`:\n\n)?```(?<kind>\w+)\n(?<text>.*?)```", RegexOptions.Singleline)]
    private static partial Regex Block();
}
