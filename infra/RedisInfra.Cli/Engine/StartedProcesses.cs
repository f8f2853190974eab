using System.Net;
using RedisInfra.Cli.Common;

namespace RedisInfra.Cli.Engine;

/// <summary>
/// Remembers the Pulumi processes that were started here, and haven't ended in order. A lock only names a host and a
/// process id. Containers can share a host name without seeing each other's processes, so a process that can't be found
/// is only known to be dead if it was started here.
/// </summary>
/// <param name="Folder">The folder with an empty file for each process.</param>
/// <param name="PidNamespace">Names the set of processes that this process can see.</param>
internal sealed record StartedProcesses(string Folder, string PidNamespace)
{
    /// <summary>The time of a lock is rounded down to seconds, and its process is recorded after its start.</summary>
    private static readonly TimeSpan s_tolerance = TimeSpan.FromSeconds(10);

    /// <summary>Pulumi locks the stack first. A much later lock belongs to another process with the same id.</summary>
    private static readonly TimeSpan s_timeToLock = TimeSpan.FromMinutes(5);

    public static StartedProcesses Here { get; } = new(Path.Combine(UserCache.Folder, "runs"), ReadPidNamespace());

    public void Add(int id) => TryChange(() =>
    {
        Directory.CreateDirectory(Folder);
        File.WriteAllBytes(FileOf(id), []);
    });

    public void Remove(int id) => TryChange(() => File.Delete(FileOf(id)));

    /// <summary>Whether a process with this id was started here shortly before a lock was taken.</summary>
    public bool Contains(int id, DateTimeOffset lockedAt)
    {
        var file = new FileInfo(FileOf(id));
        if (!file.Exists)
            return false;

        var delay = lockedAt.UtcDateTime - file.LastWriteTimeUtc;
        return delay >= -s_tolerance && delay <= s_timeToLock;
    }

    private string FileOf(int id) => Path.Combine(Folder, $"{Dns.GetHostName()}-{PidNamespace}-{id}");

    private static string ReadPidNamespace()
    {
        var link = OperatingSystem.IsLinux() ? new FileInfo("/proc/self/ns/pid").LinkTarget : null;
        return string.Concat((link ?? "").Where(char.IsAsciiDigit));
    }

    private static void TryChange(Action change)
    {
        try
        {
            change();
        }
        catch (Exception failed) when (failed is IOException or UnauthorizedAccessException)
        {
            // Without the record, the user must remove the lock of a killed run.
        }
    }
}
