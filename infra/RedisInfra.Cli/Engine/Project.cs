using YamlDotNet.RepresentationModel;

namespace RedisInfra.Cli.Engine;

/// <summary>A folder with Pulumi.yaml and stack files.</summary>
internal sealed record Project(string Folder)
{
    public YamlFile File { get; } = YamlFile.Read(Path.Combine(Folder, "Pulumi.yaml"));

    public string? Backend => File.Text("backend", "url");

    /// <summary>
    /// Whether the project has no program of its own, so that the program of RedisInfra reads its stack files.
    /// </summary>
    public bool HasOnlyStackFiles
    {
        get
        {
            var runtime = File.Text("runtime") ?? File.Text("runtime", "name");
            if (runtime != "dotnet" || File.Text("runtime", "options", "binary") is not null)
                return false;
            return Directory.Exists(Main) && !Directory.EnumerateFiles(Main, "*.*proj").Any();
        }
    }

    /// <summary>Whether its program is the program of RedisInfra that reads stack files.</summary>
    public bool RunsOwnProgram =>
        HasOnlyStackFiles || Path.GetFileName(File.Text("runtime", "options", "binary")) == Programs.Stacks;

    /// <summary>The stacks that have a file.</summary>
    public IEnumerable<string> Stacks => !Directory.Exists(StacksFolder) ? []
        : Directory.EnumerateFiles(StacksFolder, "Pulumi.*.yaml")
            .Select(path => Path.GetFileNameWithoutExtension(path)["Pulumi.".Length..]);

    private string Main => Path.GetFullPath(Path.Combine(Folder, File.Text("main") ?? ""));

    private string StacksFolder => Path.Combine(Folder, File.Text("stackConfigDir") ?? "");

    /// <summary>The path of a stack's file. The name may begin with an organization and a project.</summary>
    public string FileOf(string stack) => Path.Combine(StacksFolder, $"Pulumi.{stack.Split('/')[^1]}.yaml");

    /// <summary>
    /// Writes the same project into another folder, with the program that reads stack files and with that program's
    /// provider. Pulumi would warn in each run about a provider that it only finds on the PATH.
    /// </summary>
    public void CopyWithProgram(string folder, string providerFolder)
    {
        var runtime = new YamlMappingNode("name", "dotnet", "options", new YamlMappingNode("binary", Programs.Stacks));
        var declaredPlugins = File.At("plugins") as YamlMappingNode ?? [];
        var declaredProviders = File.At("plugins", "providers") as YamlSequenceNode ?? [];
        var provider = new YamlMappingNode("name", "redisinfra", "path", providerFolder);
        var plugins = new YamlMappingNode(declaredPlugins.Children);
        plugins.Children["providers"] = new YamlSequenceNode(declaredProviders.Append(provider));
        File.CopyTo(folder, ("main", Main), ("runtime", runtime), ("plugins", plugins));
    }
}
