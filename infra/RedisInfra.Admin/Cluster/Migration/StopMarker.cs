using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>
/// The note with which the agent marks a master whose pod stops. No new window is opened there, and the agent waits
/// until the open ones are closed before it hands over: its replica wouldn't know of them (hazard 7).
/// </summary>
internal static class StopMarker
{
    private const string Note = "redisinfra:stopping";

    /// <summary>Reads a reply to <see cref="SavedSetting.Question"/>: why no window may be opened, or null.</summary>
    public static string? Problem(Member member, RespValue reply) =>
        SavedSetting.Template(reply)?.Contains(Note, StringComparison.Ordinal) is true
            ? $"{member.Name} is about to stop" : null;
}
