using System.ComponentModel;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace RedisInfra.Agent;

/// <summary>The system calls that .NET doesn't offer.</summary>
internal static class Linux
{
    private const int OwnerOnly = 0x180, WriteWithoutWaiting = 0x801, Gone = 3, NoReader = 6, Exists = 17, Sigkill = 9;
    private const int NoSpace = 28, QuotaExceeded = 122;

    public static uint UserId => getuid();

    /// <summary>Whether a write has failed because the volume is full, or a quota is used up.</summary>
    public static bool IsFull(Exception exception) => exception.HResult is NoSpace or QuotaExceeded;

    /// <summary>Creates a named pipe, unless it exists.</summary>
    public static void CreatePipe(string path)
    {
        if (mkfifo(path, OwnerOnly) != 0 && Marshal.GetLastPInvokeError() is not Exists and var error)
            throw Failure(path, error);
    }

    /// <summary>A process that reads a named pipe finds its end when this is disposed. Null if none reads it.</summary>
    public static SafeFileHandle? OpenPipe(string path) =>
        open(path, WriteWithoutWaiting) is >= 0 and var descriptor ? new(descriptor, ownsHandle: true)
        : Marshal.GetLastPInvokeError() is not NoReader and var error ? throw Failure(path, error) : null;

    public static void Kill(int process)
    {
        if (kill(process, Sigkill) != 0 && Marshal.GetLastPInvokeError() is not Gone and var error)
            throw Failure($"process {process}", error);
    }

    private static IOException Failure(string what, int error) => new($"{what}: {new Win32Exception(error).Message}");

    [DllImport("libc", SetLastError = true)]
    private static extern int mkfifo(string path, int mode);

    [DllImport("libc", SetLastError = true)]
    private static extern int open(string path, int flags);

    [DllImport("libc", SetLastError = true)]
    private static extern int kill(int process, int signal);

    [DllImport("libc")]
    private static extern uint getuid();
}
