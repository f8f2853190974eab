using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Rollout;

/// <summary>A server before a change.</summary>
/// <param name="Pod">The server's pod, and what it has.</param>
/// <param name="Durability">What keeps its data now, as its workload says.</param>
/// <param name="Limit">The server's memory limit in bytes.</param>
/// <param name="MaxMemory">The maxmemory that was declared for it, in bytes; 0 if that isn't known.</param>
public sealed record RunningServer(PodData Pod, Durability Durability, long Limit, long MaxMemory)
{
    /// <summary>As <see cref="DeclaredServers.Folder"/>.</summary>
    public long? Folder { get; init; }

    /// <summary>
    /// Whether the change restarts this server. A server that doesn't restart only matters because its keys may move to
    /// other servers.
    /// </summary>
    public bool Restarts { get; init; } = true;

    /// <summary>Whether that restart may turn out to be needless, so that nobody has to consent to it yet.</summary>
    public bool MayStay { get; init; }
}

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
