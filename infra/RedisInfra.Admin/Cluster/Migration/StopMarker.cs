using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>
/// The marker that the agent sets at a master whose pod stops. No new window is opened at that master, and the agent
/// waits until the open slots are closed before its switchover, because the replica wouldn't know of them (hazard 7).
/// </summary>
internal static class StopMarker
{
    private const string Marker = "redisinfra:stopping";

    /// <summary>
    /// Why no window may be opened, from a reply to <see cref="ReplicaMigrationMarker.ReadCommand"/>; null if the
    /// member has no
    /// marker.
    /// </summary>
    public static string? Problem(Member member, RespValue reply) =>
        ReplicaMigrationMarker.Template(reply)?.Contains(Marker, StringComparison.Ordinal) is true
            ? $"{member.Name} is about to stop" : null;
}
