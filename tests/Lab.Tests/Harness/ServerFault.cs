namespace Lab.Tests.Harness;

/// <summary>The faults of one server that may only cost the writes of their last seconds.</summary>
internal static class ServerFault
{
    public const string Hang = "hang", Kill = "kill", Cut = "cut";

    /// <summary>No write that has this age when a fault begins may be lost.</summary>
    public static readonly TimeSpan SafeAge = TimeSpan.FromSeconds(20);

    /// <summary>Causes the fault, and ends it after the time. The pod or its server may be gone by then.</summary>
    public static async Task CauseAsync(string fault, LivePod pod, TimeSpan duration)
    {
        if (fault == Kill)
        {
            PodFaults.KillProcess(pod.Uid);
            return;
        }

        await using (await (fault == Hang ? PodFaults.StopProcessAsync(pod.Uid) : PodFaults.CutLinkAsync(pod.Uid)))
            await Task.Delay(duration);
    }
}
