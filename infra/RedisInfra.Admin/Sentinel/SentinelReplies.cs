using System.Collections.Immutable;
using RedisInfra.Model.Sentinel;
using RedisInfra.Redis.Addresses;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Sentinel;

/// <summary>Converts replies of Sentinels and servers to records.</summary>
internal static class SentinelReplies
{
    private const int DefaultPriority = 100;

    private static readonly string[] s_options =
        ["quorum", "down-after-milliseconds", "failover-timeout", "parallel-syncs"];

    public static string Endpoint(IReadOnlyDictionary<string, string> fields) =>
        Endpoint(fields.GetValueOrDefault("ip", ""), fields.GetValueOrDefault("port", ""));

    public static string Endpoint(string host, string port) =>
        int.TryParse(port, out var number) ? new ServerAddress(host, number).ToString() : $"{host}:{port}";

    public static ImmutableArray<string> Flags(IReadOnlyDictionary<string, string> fields) =>
        [.. fields.GetValueOrDefault("flags", "").Split(',', StringSplitOptions.RemoveEmptyEntries)];

    /// <summary>The options of a master that SENTINEL SET can change and that Sentinel reports.</summary>
    public static ImmutableDictionary<string, string> Settings(IReadOnlyDictionary<string, string> fields) =>
        fields.Where(field => s_options.Contains(field.Key)).ToImmutableDictionary();

    public static bool IsDenied(Exception exception) =>
        exception is RedisErrorException { Code: "WRONGPASS" or "NOAUTH" or "NOPERM" };

    /// <summary>Reads a reply to SENTINEL REPLICAS or SENTINEL SENTINELS.</summary>
    public static ImmutableArray<KnownInstance> Known(RespValue reply) => [.. reply.Items.Select(ReadInstance)];

    public static ObservedServer Server(string endpoint, InfoText info)
    {
        var isMaster = info.Text("role") == "master";
        return new ObservedServer(endpoint)
        {
            RunId = info.Text("run_id"),
            IsMaster = isMaster,
            Follows = isMaster ? "" : Endpoint(info.Text("master_host"), info.Text("master_port")),
            ReplicationId = info.Text("master_replid"),
            IsLinkUp = info.Text("master_link_status") == "up",
            Offset = info.Number(isMaster ? "master_repl_offset" : "slave_repl_offset"),
            Priority = isMaster ? DefaultPriority : (int)info.Number("slave_priority"),
            IsLoading = info.IsLoading,
            Keys = info.KeyCount,
        };
    }

    private static KnownInstance ReadInstance(RespValue entry)
    {
        var fields = entry.ToFields();
        var hasPriority = int.TryParse(fields.GetValueOrDefault("slave-priority"), out var priority);
        var hasSilence = long.TryParse(fields.GetValueOrDefault("last-ok-ping-reply"), out var silenceMs);
        return new KnownInstance(Endpoint(fields), fields.GetValueOrDefault("runid", ""), Flags(fields))
        {
            Priority = hasPriority ? priority : DefaultPriority,
            Silence = TimeSpan.FromMilliseconds(hasSilence ? silenceMs : 0),
        };
    }
}
