using RedisInfra.Agent.Memory.Planning;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Servers;

namespace RedisInfra.Agent.Servers.Planning;

/// <summary>
/// The users and settings that a server reports. The server writes them differently from the declaration, so manual
/// changes are found by comparing two reports.
/// </summary>
/// <param name="Users">The lines of ACL LIST by name.</param>
/// <param name="Settings">The values of CONFIG GET by name.</param>
public sealed record ServerSetup(
    IReadOnlyDictionary<string, string> Users, IReadOnlyDictionary<string, string> Settings)
{
    /// <summary>The end of the process title of a cluster's member whose pod stops.</summary>
    internal const string StoppingMark = "redisinfra:stopping";

    /// <summary>The setting with the addresses at which the server listens.</summary>
    internal const string Bind = "bind";

    private const string NoFailover = "cluster-replica-no-failover";

    /// <summary>
    /// Parts of the names of settings that don't count as drift: old aliases, the password of the default user, and
    /// settings that RedisInfra changes while it works.
    /// </summary>
    private static readonly string[] s_ignored =
    [
        "slave", "ziplist", "lua-time-limit", "requirepass", "replicaof", "replica-priority", "min-replicas-",
        "repl-diskless-sync-delay", "proc-title-template", "cluster-node-timeout", "cluster-allow-replica-migration",
    ];

    private string Title => Settings.GetValueOrDefault("proc-title-template", "");

    private bool IsMarked => Title.Contains(StoppingMark, StringComparison.Ordinal) || ElectionMark.IsIn(Settings);

    private bool IsFenced => WriteFence.IsAnyIn(Settings);

    private bool IsClusterMember => Settings.GetValueOrDefault("cluster-enabled") == "yes";

    /// <summary>The settings of this report that have other values <paramref name="now"/>.</summary>
    public Dictionary<string, string> ChangedIn(ServerSetup now) => Settings
        .Where(setting => now.Settings.GetValueOrDefault(setting.Key) != setting.Value)
        .Where(setting => !IsIgnored(setting.Key, now)).ToDictionary();

    /// <summary>What is different <paramref name="now"/>.</summary>
    public IReadOnlyList<ManualChange> Drift(ServerSetup now)
    {
        var users = Users.Keys.Union(now.Users.Keys)
            .Where(name => ComparableRulesOf(name) != now.ComparableRulesOf(name))
            .Select(name => new ManualChange(IsUser: true, name));
        var settings = ChangedIn(now).Select(setting =>
            new ManualChange(IsUser: false, setting.Key, IsSafe(setting) ? null : setting.Value)
            {
                ClosesClientPort = now.HasClosedClientPort(setting),
            });
        return [.. users, .. settings];
    }

    /// <summary>
    /// Whether a running server can safely be given this value. An unsafe value could evict keys, or leave an outdated
    /// AOF that the next start would load.
    /// </summary>
    public static bool IsSafe(KeyValuePair<string, string> setting) => setting.Key switch
    {
        "maxmemory" => false,
        "maxmemory-policy" => setting.Value == "noeviction",
        "appendonly" => setting.Value != "no",
        _ => true,
    };

    /// <summary>Describes the setup without any password.</summary>
    public override string ToString() => $"{Users.Count} users, {Settings.Count} settings";

    /// <summary>
    /// The line of a user, with its last grants sorted; null if there is no such user. Their order has no meaning, and
    /// Redis 7.0 may list them in another order after the agent has created its own user again.
    /// </summary>
    private string? ComparableRulesOf(string user)
    {
        if (!Users.TryGetValue(user, out var line))
            return null;

        var words = line.Split(' ');
        var firstGrant = Array.FindLastIndex(words, word => !word.StartsWith('+')) + 1;
        return string.Join(' ', words.Take(firstGrant).Concat(words.Skip(firstGrant).Order(StringComparer.Ordinal)));
    }

    /// <param name="expected">A setting that has another value in this report.</param>
    private bool HasClosedClientPort(KeyValuePair<string, string> expected) => expected.Key switch
    {
        "port" or "tls-port" => expected.Value != "0",
        Bind => !Settings[Bind].Split(' ').Any(address => address.TrimStart('-') is "*" or "0.0.0.0"),
        _ => false,
    };

    private bool IsIgnored(string setting, ServerSetup now) => setting switch
    {
        // The agent sets it together with the process title.
        NoFailover => IsMarked || now.IsMarked,
        // In a cluster, only fences set it. In a Sentinel set, drains and updates do, too.
        WriteFence.ReplicasSetting => !now.IsClusterMember || IsFenced || now.IsFenced,
        _ when Defragmentation.Settings.ContainsKey(setting) =>
            Defragmentation.IsIn(Settings) || Defragmentation.IsIn(now.Settings),
        _ => s_ignored.Any(setting.Contains),
    };
}
