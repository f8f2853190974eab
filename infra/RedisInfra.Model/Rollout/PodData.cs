using RedisInfra.Model.Backups.Restores;

namespace RedisInfra.Model.Rollout;

/// <summary>What a pod of a workload with data holds now.</summary>
/// <param name="Name">The name of the pod.</param>
/// <param name="IsEphemeral">Whether some or all of the pod's files are lost with it.</param>
/// <param name="WasReady">Whether the pod is ready or has ever been, so that clients could write to it.</param>
/// <param name="Server">What the pod's server has in memory.</param>
public sealed record PodData(string Name, bool IsEphemeral, bool WasReady, ServerData Server)
{
    /// <summary>Whether the pod is ready now.</summary>
    public bool IsReady { get; init; }

    /// <summary>The time that its server gets to stop before it is killed; 30 s unless set, as in Kubernetes.</summary>
    public TimeSpan GracePeriod { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>Whether the pod's StatefulSet has no other pod, so that no replica can ever have a copy.</summary>
    public bool IsOnlyMember { get; init; }

    /// <summary>Whether the user has accepted that this change loses the keys which only the pod has.</summary>
    public bool IsLossAllowed { get; init; }

    /// <summary>Whether its files can undo a flush. That is data, even if its server is empty.</summary>
    public bool KeepsFlush => KeptFlushes.LostWith([Name], [(Name, Server.Flushes)]).Count > 0;

    /// <summary>
    /// For the new server, files in another folder are as lost as the files of an emptyDir. But a server that has
    /// crashed still has these files, so it counts as a server that doesn't say what it holds.
    /// </summary>
    public PodData WithFilesLeftBehind()
    {
        var hasCrashed = WasReady && Server is ServerData.Stopped;
        var server = hasCrashed ? new ServerData.Unreachable("its server doesn't run") : Server;
        return this with { IsEphemeral = true, Server = server };
    }
}
