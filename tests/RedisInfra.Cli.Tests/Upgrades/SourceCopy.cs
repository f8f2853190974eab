using RedisInfra.Cli.Common;

namespace RedisInfra.Cli.Tests.Upgrades;

/// <summary>The product's sources in a temporary folder, from which a test builds another release.</summary>
internal sealed class SourceCopy : IAsyncDisposable
{
    public SourceCopy(params IEnumerable<SourcePatch> patches)
    {
        string[] folders = ["components", "infra", "stacks"];
        var sources = folders.SelectMany(folder => SourcesIn(Path.Combine(Repository.Root, folder)));
        foreach (var file in sources.Concat(Directory.EnumerateFiles(Repository.Root, "Directory.*")))
            Copy(Path.GetRelativePath(Repository.Root, file));
        Copy("global.json");
        Copy(".editorconfig");
        foreach (var patch in patches)
            File.WriteAllText(Path.Combine(Folder, patch.Path), patch.ReadPatched(Folder));
    }

    public string Folder { get; } = Directory.CreateTempSubdirectory("redisinfra-sources-").FullName;

    /// <summary>Builds a project of infra with the options of the release workflow.</summary>
    /// <returns>The folder with the result.</returns>
    public async Task<string> BuildAsync(string project, string version)
    {
        string[] arguments =
        [
            "build", $"{Folder}/infra/{project}", "-c", "Release", "--artifacts-path", $"{Folder}/artifacts",
            $"-p:Version={version}", "-p:RepositoryUrl=https://git.example/redisinfra", "-p:SourceRevisionId=0123abc",
            "-p:RunAnalyzers=false",
        ];
        using var deadline = new CancellationTokenSource(TimeSpan.FromMinutes(20));
        var lines = new List<string>();
        var exit = await Child.RunAsync(DotNet.Program, arguments, lines.Add, deadline.Token);
        Assert.True(exit == 0, string.Join('\n', lines));
        return Directory.GetDirectories($"{Folder}/artifacts/bin/{project}").Single();
    }

    public ValueTask DisposeAsync()
    {
        Directory.Delete(Folder, recursive: true);
        return ValueTask.CompletedTask;
    }

    private static IEnumerable<string> SourcesIn(string folder) => Directory.EnumerateDirectories(folder)
        .Where(child => Path.GetFileName(child) is not ("bin" or "obj"))
        .SelectMany(SourcesIn)
        .Concat(Directory.EnumerateFiles(folder));

    private void Copy(string path)
    {
        var copy = Path.Combine(Folder, path);
        Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
        File.Copy(Path.Combine(Repository.Root, path), copy);
    }
}
