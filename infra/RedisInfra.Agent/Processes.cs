using System.Globalization;
using RedisInfra.Model.Servers;

namespace RedisInfra.Agent;

/// <summary>The server's process. The containers of the pod share their processes, and have the same user.</summary>
internal static class Processes
{
    /// <summary>Where the official images have the modules that their start script would load.</summary>
    private const string ModuleFolder = "/usr/local/lib/redis/modules";

    /// <summary>The server that still has its command line. It replaces that when it has read its files.</summary>
    public static ServerProcess? FindWaiting(string config) => All()
        .Where(one => one.Words is [.., var program, var last]
            && program.EndsWith("-server", StringComparison.Ordinal) && last == config)
        .Select(one => Find(one.Id)).FirstOrDefault();

    /// <summary>All processes with their command lines. Those that have ended have none.</summary>
    public static IEnumerable<(int Id, string[] Words)> All() =>
        from folder in Directory.EnumerateDirectories("/proc")
        let id = int.TryParse(Path.GetFileName(folder), CultureInfo.InvariantCulture, out var number) ? number : 0
        where id > 0
        select (id, Read(id, "cmdline").Split('\0', StringSplitOptions.RemoveEmptyEntries));

    /// <summary>Null if it has ended.</summary>
    public static ServerProcess? Find(int id)
    {
        // The fields after the name, as proc(5) lists them: first the state, and the start as the 20th.
        var status = Read(id, "stat");
        var fields = status[(status.LastIndexOf(')') + 1)..].Split(' ', StringSplitOptions.RemoveEmptyEntries);
        return fields is [not "Z", ..] ? new(id, long.Parse(fields[19], CultureInfo.InvariantCulture)) : null;
    }

    public static bool Runs(ServerProcess? process) => process is not null && Find(process.Id) == process;

    /// <summary>Whether it has a file with this extension open; null if that can't be seen. No disk is read.</summary>
    public static bool? HasOpen(ServerProcess? process, string extension)
    {
        try
        {
            return !Runs(process) ? null : Directory.EnumerateFileSystemEntries($"/proc/{process!.Id}/fd")
                .Any(link => new FileInfo(link).LinkTarget?.EndsWith(extension, StringComparison.Ordinal) is true);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <summary>The paths of the modules in the server's image, as the server sees them.</summary>
    public static IEnumerable<string> ModulesOf(int process)
    {
        const UnixFileMode Executable = UnixFileMode.UserExecute;
        var image = $"/proc/{process}/root";
        try
        {
            return
            [
                .. from file in new DirectoryInfo($"{image}{Pod.Root}{ModuleFolder}").EnumerateFiles("*.so")
                   // A link may lead to a path that only exists in the server's container.
                   where file.LinkTarget is not null || (file.Length > 0 && file.UnixFileMode.HasFlag(Executable))
                   orderby file.Name
                   select file.FullName[image.Length..],
            ];
        }
        catch (DirectoryNotFoundException)
        {
            return [];
        }
        catch (UnauthorizedAccessException exception)
        {
            // Without its modules, a server refuses files that need them. So nothing is lost.
            Log.Write("skip-modules", $"only declared modules are loaded: {exception.Message}");
            return [];
        }
    }

    private static string Read(int id, string file)
    {
        try
        {
            return File.ReadAllText($"/proc/{id}/{file}");
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return ""; // It has just ended, or it is somebody else's.
        }
    }
}
