using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;
using RedisInfra.Cli.Common;

namespace RedisInfra.Cli.Engine;

/// <summary>
/// The executables through which the Pulumi CLI starts the programs that ship with redisinfra. In a clone they are
/// links to ./redisinfra, which builds first. The installed .NET tool has only assemblies, so it writes a script for
/// each program.
/// </summary>
internal static class Programs
{
    public const string Stacks = "redisinfra-stacks";
    private const string Provider = "pulumi-resource-redisinfra";

    /// <summary>The version in the names of the plugins' folders, above all that a state or a program names.</summary>
    private const string AnyVersion = "9999.0.0";

    private static readonly (string Kind, string Name)[] s_plugins =
        [("language", "dotnet"), ("resource", "kubernetes"), ("resource", "random"), ("resource", "redisinfra")];

    /// <summary>False in the release's single file, from which no other program can be started.</summary>
    public static bool AreInstalled => File.Exists(Path.Combine(AppContext.BaseDirectory, $"{Provider}.dll"));

    /// <summary>
    /// Each installation of the tool has its own cache folder, so that projects can use different versions.
    /// </summary>
    private static string Cache => Path.Combine(
        UserCache.Folder, "programs",
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(AppContext.BaseDirectory)))[..16]);

    /// <summary>Returns a folder for the PATH, with the provider and the program that reads stack files.</summary>
    public static string PrepareCommands()
    {
        if (Repository.Clone is { } clone)
            return Path.Combine(clone, "infra", "commands");
        var folder = Path.Combine(Cache, "commands");
        WriteScript(folder, Provider);
        WriteScript(folder, Stacks);
        return folder;
    }

    /// <summary>
    /// Returns a separate PULUMI_HOME with the stand-in plugins. In the user's own PULUMI_HOME, other projects would
    /// load them too.
    /// </summary>
    public static string PrepareStandInHome()
    {
        var home = Path.Combine(Repository.Clone is { } clone ? $"{clone}/infra/stand-ins/obj" : Cache, "home");
        foreach (var (kind, name) in s_plugins)
        {
            Action<string, string> write = Repository.Clone is null ? WriteScript : WriteLink;
            write(Path.Combine(home, "plugins", $"{kind}-{name}-v{AnyVersion}"), $"pulumi-{kind}-{name}");
        }

        return home;
    }

    /// <summary>Quotes a string as one word for a shell.</summary>
    public static string Quoted(string text) => $"'{text.Replace("'", @"'\''")}'";

    private static void WriteScript(string folder, string name)
    {
        var (assembly, argument) = name switch
        {
            Provider => (Provider, ""),
            Stacks => ("RedisInfra.Stacks", ""),
            _ => ("pulumi-stand-ins", $" {name.Split('-')[^1]}"),
        };
        var dotnet = Path.GetFullPath(Path.Combine(RuntimeEnvironment.GetRuntimeDirectory(), "../../../dotnet"));
        // Diagnostics are off, because Pulumi ends its plugins with kill -9, and each plugin would leave .NET's
        // debugger files behind.
        var text = "#!/bin/sh\nexport DOTNET_EnableDiagnostics=0\n"
            + $"exec {Quoted(dotnet)} {Quoted($"{AppContext.BaseDirectory}{assembly}.dll")}{argument} \"$@\"\n";
        var file = Path.Combine(Directory.CreateDirectory(folder).FullName, name);
        if (File.Exists(file) && File.ReadAllText(file) == text)
            return;

        // Write a temporary file and rename it, because another process may be running the script.
        var unfinished = $"{file}.{Path.GetRandomFileName()}";
        File.WriteAllText(unfinished, text);
        if (!OperatingSystem.IsWindows())
            File.SetUnixFileMode(unfinished, File.GetUnixFileMode(unfinished) | UnixFileMode.UserExecute);
        File.Move(unfinished, file, overwrite: true);
    }

    private static void WriteLink(string folder, string name)
    {
        var link = Path.Combine(Directory.CreateDirectory(folder).FullName, name);
        try
        {
            File.CreateSymbolicLink(link, Path.GetRelativePath(folder, Path.Combine(Repository.Root, "redisinfra")));
        }
        catch (IOException) when (File.Exists(link))
        {
            // An earlier run has created the link.
        }
    }
}
