using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Takeover;

/// <summary>
/// Plans the commands that make an old server what it was before the switch, apart from its fence. A server that starts
/// again has whatever role and settings its chart's scripts give it.
/// </summary>
/// <param name="user">The user with which Sentinels log in at their master; null for the default user.</param>
/// <param name="password">The password of that user; null for none.</param>
/// <param name="keepsRoles">Whether the servers have chosen another master by themselves, which then stays.</param>
public sealed class ServerRestorePlanner(string? user, string? password, bool keepsRoles)
{
    /// <summary>The settings that the switch changes, and those that people often change in a running server.</summary>
    public static IReadOnlyList<string> ServerSettings { get; } =
        ["bind", "maxmemory", "maxmemory-policy", "notify-keyspace-events", "save", "timeout"];

    /// <summary>The settings that a Sentinel forgets together with its master.</summary>
    public static IReadOnlyList<string> SentinelSettings { get; } =
        ["quorum", "down-after-milliseconds", "failover-timeout", "parallel-syncs"];

    /// <returns>No commands if the server is as it was.</returns>
    public IReadOnlyList<string[]> Plan(OldServer before, OldServer now) => before.Watches is { } name
        ? [.. PlanSentinel(name, before, now)]
        : [.. PlanSettings(before, now), .. PlanRole(before, now)];

    private static IEnumerable<string[]> PlanSettings(OldServer before, OldServer now)
    {
        foreach (var (name, value) in before.Config.Except(now.Config))
            yield return ["CONFIG", "SET", name, value];
        foreach (var (name, rules) in before.Users.Where(entry => !now.Users.ContainsKey(entry.Key)))
            yield return ["ACL", "SETUSER", name, .. rules.Split(' ')];
    }

    private IEnumerable<string[]> PlanRole(OldServer before, OldServer now)
    {
        if (before.Slots is { } slots)
        {
            // A member that starts only claims the slots in which it has keys.
            var missing = SlotSet.Parse(slots).Except(SlotSet.Parse(now.Slots ?? ""));
            if (before.IsMaster && !missing.IsEmpty && now.Master is null)
                yield return ["CLUSTER", "ADDSLOTS", .. missing.Select(slot => $"{slot}")];
        }
        else if (!keepsRoles && now.Master != before.Master)
        {
            if (before.Master is { } master)
                yield return ["REPLICAOF", master.Host, $"{master.Port}"];
            else if (before.IsMaster)
                yield return ["REPLICAOF", "NO", "ONE"];
        }
    }

    private IEnumerable<string[]> PlanSentinel(string name, OldServer before, OldServer now)
    {
        var watchesRightMaster = now.Master is not null && (keepsRoles || now.Master == before.Master);
        var hasAgent = user == PodLayout.AdminUser;
        if (!watchesRightMaster && hasAgent)
        {
            // The agent starts it again with its own user and all declared options, which no command can read.
            yield return ["SHUTDOWN"];
            yield break;
        }

        if (!watchesRightMaster && before.Master is { } master)
        {
            if (now.Master is not null)
                yield return ["SENTINEL", "REMOVE", name];
            yield return ["SENTINEL", "MONITOR", name, master.Host, $"{master.Port}", before.Config["quorum"]];
            if (user is not null)
                yield return ["SENTINEL", "SET", name, "auth-user", user];
            if (password is not null)
                yield return ["SENTINEL", "SET", name, "auth-pass", password];
        }

        var changed = watchesRightMaster ? before.Config.Except(now.Config) : before.Config;
        foreach (var (setting, value) in changed)
            yield return ["SENTINEL", "SET", name, setting, value];
    }
}
