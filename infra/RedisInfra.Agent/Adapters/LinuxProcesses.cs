using System.Globalization;
using System.Runtime.InteropServices;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Agent.Twemproxy.Planning;
using RedisInfra.Contract.Pods;

namespace RedisInfra.Agent.Adapters;

/// <summary>Reads processes from /proc, as proc(5) describes it.</summary>
internal sealed class LinuxProcesses : IProcesses
{
    /// <summary>Positions among the fields of /proc/ID/stat that follow the name.</summary>
    private const int ParentField = 1;
    private const int StartTimeField = 19;
    private const int WaitStatusField = 49;

    private const string OomKillsPrefix = "oom_kill ";

    private static Pod Pod => CurrentPod.Instance;

    public IEnumerable<ProcessEntry> List() => ListIds().Select(Describe);

    public ServerProcess? Find(int id)
    {
        var fields = ReadStatFields(id);
        var hasEnded = fields is [] or ["Z", ..];
        return hasEnded ? null : new(id, long.Parse(fields[StartTimeField], CultureInfo.InvariantCulture));
    }

    public bool? HasOpenFile(ServerProcess process, string extension)
    {
        try
        {
            if (Find(process.Id) != process)
                return null;
            return ListOpenFiles(process.Id).Any(file => file.EndsWith(extension, StringComparison.Ordinal));
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    public Stream OpenExecutable(int id)
    {
        try
        {
            return File.OpenRead($"/proc/{id}/exe");
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return Stream.Null;
        }
    }

    /// <summary>A process stays a zombie while the start script, its parent, waits at the gate.</summary>
    public ProcessEnd? ReadEnd(int id)
    {
        var fields = ReadStatFields(id);
        if (fields is not ["Z", ..] || fields.Length <= WaitStatusField)
            return null;

        // wait(2) describes the bits of the status.
        var status = int.Parse(fields[WaitStatusField], CultureInfo.InvariantCulture);
        var parent = int.Parse(fields[ParentField], CultureInfo.InvariantCulture);
        return new(Signal: status & 0x7f, ExitCode: (status >> 8) & 0xff, ReadOomKills(parent));
    }

    public MeasuredMemory? MeasureMemory(int id, long limit)
    {
        if (ProcessMemory.OfGroup(id, limit) is { } group)
            return group;

        var ofChild = FindChild(id) is { } child ? ProcessMemory.OfProcess(child.Id) : null;
        return ProcessMemory.OfProcess(id) is { } used ? new(used + (ofChild ?? 0), limit) : null;
    }

    public ProcessEntry? FindChild(int id)
    {
        // Only some kernels list the children of a process.
        var list = $"task/{id}/children";
        var candidates = File.Exists($"/proc/{id}/{list}")
            ? Read(id, list).Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(int.Parse)
            : ListIds();
        return candidates.Where(IsChild).Select(Describe).FirstOrDefault();

        bool IsChild(int other) => ReadStatFields(other).ElementAtOrDefault(ParentField) == $"{id}";
    }

    public void Signal(int id, ProcessSignal signal) => SystemCalls.Signal(id, (int)signal);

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

    private static ProcessEntry Describe(int id) =>
        new(id, Read(id, "cmdline").Split('\0', StringSplitOptions.RemoveEmptyEntries));

    private static IEnumerable<string> ListOpenFiles(int id) => Directory
        .EnumerateFileSystemEntries($"/proc/{id}/fd").Select(link => new FileInfo(link).LinkTarget ?? "");

    private static IEnumerable<int> ListIds()
    {
        foreach (var folder in Directory.EnumerateDirectories("/proc"))
        {
            if (int.TryParse(Path.GetFileName(folder), CultureInfo.InvariantCulture, out var id))
                yield return id;
        }
    }

    private static string[] ReadStatFields(int id)
    {
        var status = Read(id, "stat");
        return status[(status.LastIndexOf(')') + 1)..].Split(' ', StringSplitOptions.RemoveEmptyEntries);
    }

    /// <summary>Reads the counter of the cgroup, version 2 or 1, that a process's container mounts.</summary>
    private static long? ReadOomKills(int id)
    {
        var events = Read(id, "root/sys/fs/cgroup/memory.events")
            + Read(id, "root/sys/fs/cgroup/memory/memory.oom_control");
        var counter = events.Split('\n')
            .FirstOrDefault(line => line.StartsWith(OomKillsPrefix, StringComparison.Ordinal));
        return counter is null ? null : long.Parse(counter[OomKillsPrefix.Length..], CultureInfo.InvariantCulture);
    }

    /// <summary>The content of a file in the folder of a process; "" if it can't be read.</summary>
    public static string Read(int id, string file)
    {
        try
        {
            // The memory guard asks for missing files many times a second, and an exception each time costs CPU.
            var path = $"/proc/{id}/{file}";
            return File.Exists(path) ? File.ReadAllText(path) : "";
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return ""; // The process has just ended, or it belongs to another user.
        }
    }
}
