using RedisInfra.Model.Takeover;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Waiting;
using static RedisInfra.Redis.Resp.RespCommand;

namespace RedisInfra.Admin.Takeover;

/// <summary>Preserves what a rollback needs of a server: its keys, its role and its settings.</summary>
internal static class OldServerState
{
    private static readonly TimeSpan s_saveTimeout = TimeSpan.FromMinutes(30);
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>Makes sure that the files of a fenced server have all keys, also without persistence.</summary>
    public static async Task<bool> TrySaveAsync(
        KeyServer server, TimeProvider time, CancellationToken cancellationToken)
    {
        // A save that is running may have begun before the last write.
        var wait = new Wait($"{server.Name} to save its keys", s_saveTimeout, s_pollInterval, time);
        var info = await WaitUntilIdleAsync();
        if (info.Number("aof_enabled") == 1)
            return info.Text("aof_last_write_status") == "ok";

        await server.ExecuteAsync(Create("BGSAVE"), cancellationToken);
        return (await WaitUntilIdleAsync()).Text("rdb_last_bgsave_status") == "ok";

        async Task<InfoText> WaitUntilIdleAsync()
        {
            while (true)
            {
                var now = await server.InfoAsync("persistence", cancellationToken);
                if (now.Number("rdb_bgsave_in_progress") == 0 && now.Number("aof_rewrite_in_progress") == 0)
                    return now;
                await wait.PauseAsync(cancellationToken);
            }
        }
    }

    /// <summary>Reads the role and the settings. What a server blocks is left out.</summary>
    /// <returns>The given record with the current values.</returns>
    public static Task<OldServer> ReadAsync(KeyServer server, OldServer known, CancellationToken cancellationToken) =>
        known.Watches is { } name
            ? ReadSentinelAsync(server, known, name, cancellationToken)
            : ReadServerAsync(server, known, cancellationToken);

    private static async Task<OldServer> ReadSentinelAsync(
        KeyServer server, OldServer known, string name, CancellationToken cancellationToken)
    {
        var replies = await server.SendAsync([Create("SENTINEL", "MASTER", name)], cancellationToken);
        var master = replies[0];
        return known with
        {
            Master = master.IsError ? null : new(master.Field("ip").Text, (int)master.Field("port").Integer),
            Config = master.ToFields().IntersectBy(ServerRestorePlanner.SentinelSettings, field => field.Key)
                .ToDictionary(),
        };
    }

    private static async Task<OldServer> ReadServerAsync(
        KeyServer server, OldServer known, CancellationToken cancellationToken)
    {
        var info = await server.InfoAsync("default", cancellationToken);
        var replies = await server.SendAsync(
            [Create("CONFIG", "GET", "*"), Create("ACL", "LIST"), Create("CLUSTER", "NODES")], cancellationToken);
        var config = replies[0].ToFields();
        var members = replies[2].IsError ? [] : ClusterNodesText.Parse(replies[2].Text);
        var isReplica = info.Text("master_host") != "";
        return known with
        {
            Master = isReplica ? new(info.Text("master_host"), (int)info.Number("master_port")) : null,
            Slots = members.FirstOrDefault(member => member.IsMyself)?.Slots.ToString(),
            Folder = config.GetValueOrDefault("dir"),
            Config = config.IntersectBy(ServerRestorePlanner.ServerSettings, setting => setting.Key).ToDictionary(),
            Users = AclList.Parse(replies[1]),
        };
    }
}
