using System.Reflection;
using System.Text.Json.Nodes;
using RedisInfra.Cli.Common;

namespace RedisInfra.Cli.Engine;

/// <summary>The variables with which the Pulumi CLI finds its plugins, the state and the passphrase.</summary>
internal static class PulumiEnvironment
{
    public const string Backend = "PULUMI_BACKEND_URL";
    private const string Home = "PULUMI_HOME", Credentials = "PULUMI_CREDENTIALS_PATH", Folder = "file://";

    /// <summary>Links to ./redisinfra, which starts the provider or the program by the name of the link.</summary>
    private static readonly string s_commands = Path.Combine(Repository.Root, "infra", "commands");

    /// <summary>The CLI's home with the stand-ins. In the user's own, they would serve other projects too.</summary>
    private static readonly string s_standInHome = Path.Combine(Repository.Root, "infra", "stand-ins", "obj", "home");

    /// <summary>The kind, name and version of each plugin.</summary>
    private static readonly (string Kind, string Name, string Version)[] s_plugins =
    [
        ("language", "dotnet", "0.1.0"), ("resource", "kubernetes", "4.32.0"), ("resource", "random", "4.21.1"),
        ("resource", "redisinfra", typeof(Project).Assembly.GetName().Version!.ToString(3)),
    ];

    /// <summary>What this program was built with: "official" or "stand-ins".</summary>
    public static string Sdk { get; } = typeof(Project).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>()
        .Single(metadata => metadata.Key == "PulumiSdk").Value!;

    /// <summary>The line that tells the user what runs.</summary>
    public static string Describe(string cli) =>
        $"Pulumi: {cli}, with {(Sdk == "official" ? "the official packages" : "the stand-ins in infra/stand-ins")}.";

    /// <summary>Creates the files that the variables name, and returns the variables.</summary>
    public static IReadOnlyDictionary<string, string> Prepare(string cli, Project project)
    {
        var path = (Variable("PATH") ?? "").Split(Path.PathSeparator);
        var variables = new Dictionary<string, string>
        {
            ["PATH"] = string.Join(
                Path.PathSeparator,
                new[] { s_commands, Path.GetDirectoryName(cli)! }.Except(path).Concat(path)),
            ["PulumiSdk"] = Sdk,
        };
        var login = Variable(Credentials) ?? Variable(Home) ?? Path.Combine(UserFolder, ".pulumi");
        if (Sdk != "official")
        {
            LinkPlugins();
            variables[Home] = s_standInHome;
            variables["PULUMI_IGNORE_AMBIENT_PLUGINS"] = "true";
            variables["PULUMI_DISABLE_AUTOMATIC_PLUGIN_ACQUISITION"] = "true";
            variables["PULUMI_SKIP_UPDATE_CHECK"] = "true";
            variables[Credentials] = login = CurrentLogin(login) is null ? s_standInHome : login;
        }

        if (BackendOf(project, CurrentLogin(login), Variable) is { } backend)
            variables[Backend] = backend;
        if (!Passphrase.IsSet)
            variables[Passphrase.FileVariable] = Passphrase.OfMachine();
        return variables;
    }

    /// <summary>
    /// The backend that the user has chosen, or else the project's folder; null for Pulumi Cloud by a token. A state in
    /// the project's folder goes before a login, which may be for another project.
    /// </summary>
    internal static string? BackendOf(Project project, string? login, Func<string, string?> variable)
    {
        var local = Folder + project.Folder;
        var url = variable(Backend) ?? project.Backend
            ?? (Directory.Exists(Path.Combine(project.Folder, ".pulumi", "stacks")) ? local : login)
            ?? (variable("PULUMI_ACCESS_TOKEN") is null ? local : null);
        // The CLI may be started in another folder.
        return url is not null && url.StartsWith(Folder, StringComparison.Ordinal)
            && url[Folder.Length..] is var folder and not ['/' or '~', ..]
            ? Folder + Path.GetFullPath(Path.Combine(project.Folder, folder)) : url;
    }

    private static string UserFolder => Environment.GetFolderPath(Environment.SpecialFolder.UserProfile);

    private static string? Variable(string name) =>
        Environment.GetEnvironmentVariable(name) is { Length: > 0 } value ? value : null;

    private static string? CurrentLogin(string folder) =>
        Path.Combine(folder, "credentials.json") is var file && File.Exists(file)
        && (string?)JsonNode.Parse(File.ReadAllText(file))?["current"] is { Length: > 0 } url ? url : null;

    private static void LinkPlugins()
    {
        foreach (var (kind, name, version) in s_plugins)
        {
            var folder = Directory.CreateDirectory(Path.Combine(s_standInHome, "plugins", $"{kind}-{name}-v{version}"));
            var link = Path.Combine(folder.FullName, $"pulumi-{kind}-{name}");
            try
            {
                File.CreateSymbolicLink(
                    link, Path.GetRelativePath(folder.FullName, Path.Combine(Repository.Root, "redisinfra")));
            }
            catch (IOException) when (File.Exists(link))
            {
                // An earlier run made it.
            }
        }
    }
}
