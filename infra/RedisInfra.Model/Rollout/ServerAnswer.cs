using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Rollout;

/// <summary>A Redis server that has loaded its files and has said what it holds.</summary>
internal sealed record ServerAnswer(RunningServer Server, ServerData.RedisServer Data)
{
    public DataSummary Summary => Data.Summary;

    /// <summary>The answers among these servers. The other servers are left out.</summary>
    public static IEnumerable<ServerAnswer> From(IEnumerable<RunningServer> servers)
    {
        foreach (var server in servers)
        {
            if (server.Pod.Server is ServerData.RedisServer { IsLoading: false } data)
                yield return new ServerAnswer(server, data);
        }
    }
}
