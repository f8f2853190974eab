using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Rollout;

/// <summary>
/// A server without an AOF saves a snapshot when it stops. If the grace period ends first, the server is killed, and
/// loses the writes since its previous snapshot. Pure.
/// </summary>
public static class FinalSave
{
    /// <summary>The speed of a slow network disk. The data may have grown since the last snapshot.</summary>
    private const long BytesPerSecond = 50 << 20;

    /// <summary>Whether the pod's server depends on a final snapshot that may not be finished in time.</summary>
    public static bool MayBeTooSlow(PodData pod)
    {
        if (pod.Server is not ServerData.RedisServer { IsSaved: true, WritesAof: false, IsEmpty: false } server)
            return false;

        // The other half is a margin for a busy disk, and for what the server does before it saves.
        return Estimate(server) > pod.GracePeriod / 2;
    }

    /// <summary>The warning for a pod for which <see cref="MayBeTooSlow"/> is true.</summary>
    public static Diagnostic Warning(PodData pod)
    {
        var estimate = Estimate((ServerData.RedisServer)pod.Server);
        return RolloutErrors.SlowFinalSave.At(
            pod.Name,
            $"Saving a snapshot may take {estimate.TotalSeconds:0} s, and the server is killed "
            + $"{pod.GracePeriod.TotalSeconds:0} s after it is told to stop, which leaves little margin.");
    }

    private static TimeSpan Estimate(ServerData.RedisServer server) => TimeSpan.FromSeconds(
        Math.Max(server.LastSaveDuration.TotalSeconds, server.Summary.Bytes / BytesPerSecond));
}
