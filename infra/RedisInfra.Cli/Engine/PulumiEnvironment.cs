using System.Text.Json.Nodes;
using RedisInfra.Components;
using RedisInfra.Kubernetes;

namespace RedisInfra.Cli.Engine;

/// <summary>The variables with which the Pulumi CLI finds its plugins, the state and the passphrase.</summary>
internal static class PulumiEnvironment
{
    public const string Backend = "PULUMI_BACKEND_URL";
    private const string Home = "PULUMI_HOME";
    private const string Credentials = "PULUMI_CREDENTIALS_PATH";

    /// <summary>Creates the files that the variables name, and returns the variables.</summary>
    public static IReadOnlyDictionary<string, string> Prepare(string cli, Project project)
    {
        var path = (Variable("PATH") ?? "").Split(Path.PathSeparator);
        List<string> neededFolders = [Path.GetDirectoryName(cli)!];
        // Pulumi prefers a provider on the PATH to the version that the program asks for, and warns about that.
        var downloadsProvider = !project.RunsOwnProgram && PackageRelease.DownloadUrl is not null;
        if (!downloadsProvider)
            neededFolders.Insert(0, Programs.PrepareCommands());
        var variables = new Dictionary<string, string>
        {
            ["PATH"] = string.Join(Path.PathSeparator, neededFolders.Except(path).Concat(path)),
            [PulumiSdk.Variable] = PulumiSdk.Current.Name,
        };
        var login = Variable(Credentials) ?? Variable(Home) ?? Path.Combine(LocalState.UserFolder, ".pulumi");
        if (!PulumiSdk.Current.IsOfficial)
        {
            var home = Programs.PrepareStandInHome();
            variables[Home] = home;
            variables["PULUMI_IGNORE_AMBIENT_PLUGINS"] = "true";
            // Pulumi then accepts a plugin with a higher version, so one plugin serves the states of all versions.
            variables["PULUMI_ENABLE_LEGACY_PLUGIN_SEARCH"] = "true";
            variables["PULUMI_DISABLE_AUTOMATIC_PLUGIN_ACQUISITION"] = "true";
            variables["PULUMI_SKIP_UPDATE_CHECK"] = "true";
            if (CurrentLogin(login) is null)
                login = home;
            variables[Credentials] = login;
        }

        if (PulumiSdk.Current.IsFallback)
            variables[LocalCluster.OnlyVariable] = "true";
        if (BackendOf(project, CurrentLogin(login), Variable) is { } backend)
            variables[Backend] = backend;
        if (!Passphrase.IsSet)
            variables[Passphrase.FileVariable] = Passphrase.OfMachine();
        return variables;
    }

    /// <summary>
    /// The backend that the user has chosen, or else the project's folder; null if an access token selects Pulumi
    /// Cloud. A state in the project's folder takes precedence over a login, which may be for another project.
    /// </summary>
    internal static string? BackendOf(Project project, string? login, Func<string, string?> variable)
    {
        var url = variable(Backend) ?? project.Backend ?? DefaultBackend(project, login, variable);
        if (LocalState.PathIn(url) is not { } folder)
            return url;

        // A relative path is made absolute, because the CLI may be started in another folder.
        var isAbsolute = folder is ['/' or '~', ..];
        return isAbsolute ? url : LocalState.Scheme + Path.GetFullPath(Path.Combine(project.Folder, folder));
    }

    private static string? DefaultBackend(Project project, string? login, Func<string, string?> variable)
    {
        var local = LocalState.Scheme + project.Folder;
        if (LocalState.StacksIn(project.Folder).Exists)
            return local;
        if (login is not null)
            return login;
        return variable("PULUMI_ACCESS_TOKEN") is null ? local : null;
    }

    private static string? Variable(string name) =>
        Environment.GetEnvironmentVariable(name) is { Length: > 0 } value ? value : null;

    private static string? CurrentLogin(string folder)
    {
        var file = Path.Combine(folder, "credentials.json");
        if (!File.Exists(file))
            return null;
        var url = (string?)JsonNode.Parse(File.ReadAllText(file))?["current"];
        return string.IsNullOrEmpty(url) ? null : url;
    }
}
