using System.Globalization;
using System.Runtime.InteropServices;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Servers;

namespace RedisInfra.Agent;

/// <summary>Reads processes from /proc, as proc(5) describes it.</summary>
internal sealed class LinuxProcesses : IProcesses
{
    /// <summary>Where the official images have the modules that their start script would load.</summary>
    private const string ModuleFolder = "/usr/local/lib/redis/modules";

    /// <summary>The position of the start time among the fields of /proc/ID/stat that follow the name.</summary>
    private const int StartTimeField = 19;

    private static Pod Pod => CurrentPod.Instance;

    public IEnumerable<ProcessEntry> List()
    {
        foreach (var folder in Directory.EnumerateDirectories("/proc"))
        {
            if (int.TryParse(Path.GetFileName(folder), CultureInfo.InvariantCulture, out var id))
                yield return new(id, Read(id, "cmdline").Split('\0', StringSplitOptions.RemoveEmptyEntries));
        }
    }

    public ServerProcess? Find(int id)
    {
        var status = Read(id, "stat");
        var fields = status[(status.LastIndexOf(')') + 1)..].Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var hasEnded = fields is [] or ["Z", ..];
        return hasEnded ? null : new(id, long.Parse(fields[StartTimeField], CultureInfo.InvariantCulture));
    }

    public bool? HasOpenFile(ServerProcess process, string extension)
    {
        try
        {
            if (Find(process.Id) != process)
                return null;
            return Directory.EnumerateFileSystemEntries($"/proc/{process.Id}/fd")
                .Any(link => new FileInfo(link).LinkTarget?.EndsWith(extension, StringComparison.Ordinal) is true);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    public IReadOnlyList<string> ListModules(int id)
    {
        var image = $"/proc/{id}/root";
        try
        {
            var files = new DirectoryInfo(image + Pod.PathOf(ModuleFolder)).EnumerateFiles("*.so");
            return [.. files.Where(IsLoadable).Select(file => file.FullName[image.Length..]).Order()];
        }
        catch (DirectoryNotFoundException)
        {
            return [];
        }
        catch (UnauthorizedAccessException exception)
        {
            // A server without its modules refuses to load files that need them, so no data is lost.
            Pod.Log.Write("skip-modules", $"only declared modules are loaded: {exception.Message}");
            return [];
        }
    }

    public void Kill(int id) => SystemCalls.Kill(id);

    public bool WaitForExit(ServerProcess? process, TimeSpan timeout) =>
        SpinWait.SpinUntil(() => process is null || Find(process.Id) != process, timeout);

    public Stream? OpenGate() =>
        SystemCalls.OpenPipe(Pod.PathOf(PodLayout.Gate)) is { } pipe ? new FileStream(pipe, FileAccess.Write) : null;

    public IDisposable OnTermination(Action handler, bool preventsExit) =>
        PosixSignalRegistration.Create(PosixSignal.SIGTERM, context =>
        {
            context.Cancel |= preventsExit;
            handler();
        });

    /// <summary>A link counts, because its target may only exist in the server's container.</summary>
    private static bool IsLoadable(FileInfo module) =>
        module.LinkTarget is not null || (module.Length > 0 && module.UnixFileMode.HasFlag(UnixFileMode.UserExecute));

    private static string Read(int id, string file)
    {
        try
        {
            return File.ReadAllText($"/proc/{id}/{file}");
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return ""; // The process has just ended, or it belongs to another user.
        }
    }
}
