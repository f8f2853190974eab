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
    private static readonly string[] s_ended = ["completed", "success", "failed", "cancelled", "canceled"];

    /// <summary>The migrations that haven't ended; none if the server knows neither command.</summary>
    public static ImmutableArray<SlotTask> Read(RespValue redis, RespValue valkey) =>
        [.. redis.Items.Concat(valkey.Items).Select(Fields).Where(IsActive).Select(Task)];

    /// <summary>Reads the names and values of a reply.</summary>
    public static Dictionary<string, string> Fields(RespValue reply)
    {
        var fields = new Dictionary<string, string>(StringComparer.Ordinal);
        for (var i = 0; i + 1 < reply.Items.Count; i += 2)
            fields[reply.Items[i].Text] = reply.Items[i + 1].Text;
        return fields;
    }

    /// <summary>Whether a state means that a migration has ended.</summary>
    public static bool HasEnded(string state) => s_ended.Contains(state);

    private static bool IsActive(Dictionary<string, string> fields) =>
        fields.TryGetValue("state", out var state) && !HasEnded(state);

    private static SlotTask Task(Dictionary<string, string> fields) => new(
        fields.GetValueOrDefault("id") ?? fields.GetValueOrDefault("name", ""),
        SlotSet.Parse(fields.GetValueOrDefault("slots") ?? fields.GetValueOrDefault("slot_ranges", "")),
        Node(fields, "source", "source_node"), Node(fields, "dest", "target_node"), fields["state"]);

    private static NodeId? Node(Dictionary<string, string> fields, string redis, string valkey) =>
        NodeId.TryParse(fields.GetValueOrDefault(redis) ?? fields.GetValueOrDefault(valkey, ""), out var id)
            ? id
            : null;
}
