using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Admin.Servers;

/// <summary>
/// Reads <c>CLUSTER MIGRATION STATUS ALL</c> (Redis 8.4) and <c>CLUSTER GETSLOTMIGRATIONS</c> (Valkey 9): lists of
/// alternating names and values.
/// </summary>
internal static class SlotTasksText
{
    /// <summary>The migrations that haven't ended; none if the server knows neither command.</summary>
    public static ImmutableArray<SlotTask> Read(RespValue redis, RespValue valkey) =>
        [.. SlotMigrations.Active(redis, valkey).Select(ReadTask)];

    private static SlotTask ReadTask(Dictionary<string, string> fields)
    {
        var id = Field("id", "name");
        var slots = SlotSet.Parse(Field("slots", "slot_ranges"));
        var source = ParseId(Field("source", "source_node"));
        var destination = ParseId(Field("dest", "target_node"));
        return new SlotTask(id, slots, source, destination, fields["state"]);

        string Field(string redisName, string valkeyName) =>
            fields.GetValueOrDefault(redisName) ?? fields.GetValueOrDefault(valkeyName, "");
    }

    private static NodeId? ParseId(string text) => NodeId.TryParse(text, out var id) ? id : null;
}
