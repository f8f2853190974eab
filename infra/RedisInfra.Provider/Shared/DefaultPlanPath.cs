using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.InteropServices;

namespace RedisInfra.Provider.Shared;

/// <summary>
/// The path of the <see cref="PlanFile"/> if nobody names one. <c>pulumi up</c> starts one provider for its preview and
/// another for its update. The file is named after their common parent process, so it binds no other command.
/// </summary>
internal static class DefaultPlanPath
{
    private const UnixFileMode OnlyOwner = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;

    public static string Prepare()
    {
        var folder = Path.Combine(Path.GetTempPath(), $"redisinfra-plans-{Environment.UserName}");
        return Prepare(folder, ParentId());
    }

    /// <summary>Creates the folder, and deletes the file of an earlier process that had the same id.</summary>
    public static string Prepare(string folder, int engineId)
    {
        var path = Path.Combine(folder, $"{Environment.MachineName}-{engineId}.json");
        try
        {
            if (OperatingSystem.IsWindows())
                Directory.CreateDirectory(folder);
            else
                Directory.CreateDirectory(folder, OnlyOwner);

            using var engine = Process.GetProcessById(engineId);
            if (File.Exists(path) && File.GetLastWriteTimeUtc(path) < engine.StartTime.ToUniversalTime())
                File.Delete(path);
        }
        catch (Exception exception)
            when (exception is IOException or UnauthorizedAccessException or ArgumentException or Win32Exception)
        {
            // Most commands save no plan. A preview that can't save its plan says so.
        }

        return path;
    }

    private static int ParentId()
    {
        if (!OperatingSystem.IsWindows())
            return GetParentId();

        // The id of the parent is the last of the six fields of PROCESS_BASIC_INFORMATION.
        var fields = new nint[6];
        using var self = Process.GetCurrentProcess();
        _ = NtQueryInformationProcess(self.Handle, kind: 0, fields, fields.Length * nint.Size, out _);
        return (int)fields[^1];
    }

    [DllImport("libc", EntryPoint = "getppid")]
    private static extern int GetParentId();

    [DllImport("ntdll")]
    private static extern int NtQueryInformationProcess(
        nint process, int kind, [Out] nint[] fields, int size, out int written);
}
