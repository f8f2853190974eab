using System.ComponentModel;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using RedisInfra.Agent.Pods;

namespace RedisInfra.Agent.Adapters;

/// <summary>The system calls of Linux that .NET doesn't offer.</summary>
internal static class SystemCalls
{
    private const int OwnerOnly = 0x180;
    private const int WriteWithoutBlocking = 0x801;

    public static uint UserId => getuid();

    /// <summary>Creates a named pipe, unless it exists.</summary>
    public static void CreatePipe(string path)
    {
        if (mkfifo(path, OwnerOnly) != 0)
            ThrowUnless(ErrorNumbers.FileExists, path);
    }

    /// <summary>Creates a hard link, unless the destination exists.</summary>
    public static void CreateHardLink(string source, string destination)
    {
        if (link(source, destination) != 0)
            ThrowUnless(ErrorNumbers.FileExists, source);
    }

    /// <summary>Opens a named pipe for writing; returns null if no process reads the pipe.</summary>
    public static SafeFileHandle? OpenPipe(string path)
    {
        var descriptor = open(path, WriteWithoutBlocking);
        if (descriptor >= 0)
            return new(descriptor, ownsHandle: true);
        ThrowUnless(ErrorNumbers.NoReader, path);
        return null;
    }

    /// <summary>Sends a signal, unless the process has ended.</summary>
    public static void Signal(int process, int signal)
    {
        if (kill(process, signal) != 0)
            ThrowUnless(ErrorNumbers.NoSuchProcess, $"process {process}");
    }

    private static void ThrowUnless(int harmlessError, string subject)
    {
        var error = Marshal.GetLastPInvokeError();
        if (error != harmlessError)
            throw new IOException($"{subject}: {new Win32Exception(error).Message}");
    }

    [DllImport("libc", SetLastError = true)]
    private static extern int mkfifo(string path, int mode);

    [DllImport("libc", SetLastError = true)]
    private static extern int link(string source, string destination);

    [DllImport("libc", SetLastError = true)]
    private static extern int open(string path, int flags);

    [DllImport("libc", SetLastError = true)]
    private static extern int kill(int process, int signal);

    [DllImport("libc")]
    private static extern uint getuid();
}
