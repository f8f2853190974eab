using System.Diagnostics;
using System.Runtime.InteropServices;

namespace Redis.Tests.Harness;

/// <summary>Signals to processes that tests have started.</summary>
internal static class Signals
{
    /// <summary>kill(2): to a process, or to a group by its negative id. 0 when it was sent.</summary>
    [DllImport("libc", EntryPoint = "kill")]
    public static extern int Kill(int process, int signal);

    /// <summary>rename(2), which also replaces a link to a folder at once. 0 when it was done.</summary>
    [DllImport("libc", EntryPoint = "rename")]
    public static extern int Rename(string from, string to);

    /// <summary>Kills all processes of the group that this one leads.</summary>
    public static void KillGroup(Process leader)
    {
        // Again and again: it may not lead its group yet.
        do
            _ = Kill(-leader.Id, 9);
        while (!leader.WaitForExit(TimeSpan.FromMilliseconds(20)));
    }
}
