using RedisInfra.Cli.Common;

namespace Lab.Tests.Examples;

/// <summary>
/// Runs the commands in the header of each example stack, word for word. Only the state is kept elsewhere. The examples
/// have their real sizes, so they run alone.
/// </summary>
[Collection(WholeLabCollection.Name)]
[Trait("Category", "Soak")]
public sealed class ExampleStackTests : IDisposable
{
    private static readonly string s_folder = Path.Combine(Repository.Root, "examples", "stacks");

    /// <summary>The folders that the lab prepares on its export.</summary>
    private static readonly string[] s_exportFolders = ["redis", "zookeeper"];

    private readonly DirectoryInfo _state = Directory.CreateTempSubdirectory("redisinfra-examples-");

    public static TheoryData<string> Names =>
        [.. Directory.GetFiles(s_folder, "Pulumi.*.yaml").Select(file => Path.GetFileName(file).Split('.')[1]).Order()];

    public void Dispose() => _state.Delete(recursive: true);

    [LabTheory]
    [MemberData(nameof(Names))]
    public async Task Up_CommandInTheHeader_DeploysTheExampleAsItIs(string name)
    {
        var file = Path.Combine(s_folder, $"Pulumi.{name}.yaml");
        var text = await File.ReadAllTextAsync(file);
        var up = CommandIn(text, "up");
        var existing = await Lab.KubectlAsync("get", "namespace", name, "-o", "name", "--ignore-not-found");
        Assert.False(existing.Contains(name), $"Somebody may be using the example: the lab has the namespace {name}.");
        var filesBefore = ExportedFiles();
        CliResult destroy;
        try
        {
            var created = (await RunAsync(up)).Succeeded();

            var status = created;
            await Poll.UntilAsync(
                async () => (status = await RunAsync(up.Replace(" up ", " status ").Replace(" --yes", ""))).Exit == 0,
                Poll.Healing, () => status.Output);
        }
        finally
        {
            destroy = await RunAsync(CommandIn(text, "destroy"));
            await Lab.TryKubectlAsync("delete", "namespace", name, "--ignore-not-found", "--timeout=3m");
            DeleteAll(ExportedFiles().Except(filesBefore));
        }

        destroy.Succeeded();
        Assert.Equal(text, await File.ReadAllTextAsync(file));
    }

    private static string CommandIn(string text, string verb) => text.Split('\n')
        .Single(line => line.StartsWith($"#   ./redisinfra {verb} ", StringComparison.Ordinal)).TrimStart('#', ' ');

    private static List<string> ExportedFiles() =>
    [
        .. s_exportFolders.SelectMany(folder => Directory.GetFileSystemEntries(
            Path.Combine(Lab.NfsExport, folder), "*", SearchOption.AllDirectories)),
    ];

    private static void DeleteAll(IEnumerable<string> paths)
    {
        // The contents of a folder have longer paths than the folder.
        foreach (var path in paths.OrderByDescending(path => path.Length))
        {
            if (Directory.Exists(path))
                Directory.Delete(path);
            else
                File.Delete(path);
        }
    }

    private async Task<CliResult> RunAsync(string command)
    {
        var environment = new Dictionary<string, string?>
        {
            ["KUBECONFIG"] = Lab.Kubeconfig,
            ["PULUMI_BACKEND_URL"] = $"file://{_state.FullName}",
            ["PULUMI_CONFIG_PASSPHRASE"] = "a passphrase",
        };
        await using var run = new CliRun("sh", ["-c", $"cd \"$0\" && exec {command}", Repository.Root], environment);
        return await run.EndAsync(CliProject.Limit);
    }
}
