using System.Text.RegularExpressions;

namespace RedisInfra.Cli.Common.Tools;

/// <summary>Finds programs on a PATH, and asks them for their version.</summary>
internal static partial class SearchPath
{
    private static readonly TimeSpan s_versionTimeout = TimeSpan.FromMinutes(1);

    /// <summary>The full path of the first executable with this name; null if there is none.</summary>
    public static string? Find(string? path, string program) => (path ?? "")
        .Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries)
        .Select(folder => Path.GetFullPath(Path.Combine(folder, program)))
        .FirstOrDefault(IsExecutable);

    /// <summary>Whether the PATH of this process has a program.</summary>
    public static bool Has(string program) => Find(Environment.GetEnvironmentVariable("PATH"), program) is not null;

    /// <summary>Whether the file exists and is executable. False for a link whose target is gone.</summary>
    public static bool IsExecutable(string file)
    {
        try
        {
            return File.Exists(file)
                && (OperatingSystem.IsWindows() || File.GetUnixFileMode(file).HasFlag(UnixFileMode.UserExecute));
        }
        catch (IOException)
        {
            return false;
        }
    }

    /// <summary>Creates a link to each program in the folder, in their order.</summary>
    public static void Link(IEnumerable<string> programs, string folder)
    {
        var links = Directory.CreateDirectory(folder).FullName;
        foreach (var program in programs)
        {
            // A program is its own link if the folder is on the PATH.
            var link = Path.Combine(links, Path.GetFileName(program));
            if (link == program)
                continue;

            // Create a temporary link and rename it, because another process may be creating the same link.
            var unfinished = File.CreateSymbolicLink($"{link}.{Path.GetRandomFileName()}", program);
            File.Move(unfinished.FullName, link, overwrite: true);
        }
    }

    /// <summary>Null if the program fails, takes too long, or prints no version.</summary>
    public static async Task<Version?> VersionAsync(Tool tool, string program, CancellationToken cancellationToken)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        limit.CancelAfter(s_versionTimeout);
        var scratch = Directory.CreateTempSubdirectory("redisinfra-");
        try
        {
            var lines = new List<string>();
            var exit = await Child.RunAsync(
                "env", [.. tool.VersionVariables(scratch.FullName), program, tool.VersionArgument], lines.Add, null,
                limit.Token);
            var number = Number().Match(string.Join(' ', lines)).Value;
            return exit == 0 && Version.TryParse(number, out var version) ? version : null;
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return null;
        }
        finally
        {
            scratch.Delete(recursive: true);
        }
    }

    [GeneratedRegex(@"\d+\.\d+\.\d+")]
    private static partial Regex Number();
}
