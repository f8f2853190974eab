using RedisInfra.Contract.Pods;

namespace RedisInfra.Agent.Sentinel.Planning;

/// <summary>
/// The pods that count for the majorities of a member's agent. The roster survives restarts of the agent and of its
/// server, but not of the pod.
/// </summary>
/// <param name="Existing">
/// The hosts of the members and Sentinels that were declared when this pod started, or have answered since. A scale-out
/// declares pods before they exist, and these pods must not look as if they were cut off.
/// </param>
/// <param name="Lost">The hosts that a person has confirmed to be off, and that haven't answered since.</param>
/// <param name="LostAt">The Unix time of the latest confirmation, in seconds.</param>
/// <param name="DownAfterMs">The down-after-milliseconds that the Sentinels have last reported.</param>
public sealed record SetRoster(IReadOnlyList<string> Existing, IReadOnlyList<string> Lost, long LostAt, int DownAfterMs)
{
    /// <summary>The roster of a pod that has just started.</summary>
    public static SetRoster From(IReadOnlyList<string> declared) =>
        new(declared, [], 0, AgentTimeouts.DefaultDownAfterMs);

    /// <summary>Whether a pod counts for majorities.</summary>
    public bool Counts(string host) => Existing.Contains(host) && !Lost.Contains(host);

    /// <summary>The roster after an observation; the same instance if nothing has changed.</summary>
    public SetRoster After(SentinelObservation set)
    {
        List<string> existing = [.. set.DeclaredHosts.Where(host => Existing.Contains(host) || set.Reaches(host))];
        List<string> lost = [.. Lost.Where(host => existing.Contains(host) && !set.Reaches(host))];
        var reported = set.Sentinels.FirstOrDefault(sentinel => sentinel.DownAfterMs > 0);
        var downAfterMs = reported?.DownAfterMs ?? DownAfterMs;
        var isSame = existing.SequenceEqual(Existing) && lost.Count == Lost.Count && downAfterMs == DownAfterMs;
        return isSame ? this : new(existing, lost, LostAt, downAfterMs);
    }

    /// <summary>The roster after a person has confirmed that these hosts are off.</summary>
    public SetRoster WithLost(IReadOnlyList<string> hosts, DateTimeOffset now)
    {
        if (hosts.All(Lost.Contains))
            return this;
        return new([.. Existing.Union(hosts)], [.. Lost.Union(hosts)], now.ToUnixTimeSeconds(), DownAfterMs);
    }
}
