using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Servers;

namespace RedisInfra.Components;

/// <summary>Builds a redis.conf. The same values always give the same text.</summary>
internal sealed class RedisConf
{
    private readonly StringBuilder _text = new();

    public void Section(string why) =>
        _text.Append(_text.Length == 0 ? "" : "\n").Append("# ").Append(why).Append('\n');

    public void Line(string directive, string value) =>
        _text.Append(directive).Append(' ').Append(value).Append('\n');

    public void Line(string directive, long value) => Line(directive, value.ToString(CultureInfo.InvariantCulture));

    public void Network()
    {
        Section("Network. Protected mode isn't necessary, because every client needs the password.");
        Line("bind", "* -::*");
        Line("port", ServerDefaults.Port);
        Line("protected-mode", "no");
    }

    /// <summary>Adds the directives that follow from the memory limit.</summary>
    public void Budget(ServerConfigValues values)
    {
        var budget = values.Budget;
        Line("maxmemory", budget.Data);
        Line("maxmemory-clients", budget.Clients);
        // One client's replies can exceed maxmemory-clients many times before Redis checks that limit.
        Line(
            "client-output-buffer-limit",
            $"normal {budget.Clients} 0 0 replica {budget.Replication} 0 0 pubsub {budget.Clients} 0 0");
        Line("proto-max-bulk-len", budget.LargestString);
        if (values.AmountOf("repl-backlog-size") is null)
            Line("repl-backlog-size", ServerLimits.DefaultBacklog(budget.Data));
    }

    public void Persistence(RedisStorage storage, RedisPersistence persistence)
    {
        Section("Persistence.");
        Line("dir", "/data");
        Line("appendonly", persistence.AppendOnly == RedisAofSync.Off ? "no" : "yes");
        Line("appendfsync", persistence.AppendOnly switch
        {
            RedisAofSync.Always => "always",
            RedisAofSync.BySystem => "no",
            _ => "everysec",
        });
        // On NFS, a sync during a rewrite blocks the main thread for seconds (redis.io, "Diagnosing latency issues").
        Line("no-appendfsync-on-rewrite", storage is RedisStorage.Nfs ? "yes" : "no");
        Line("save", persistence.Snapshots ? Rules(persistence.RulesOrDefaults) : "\"\"");
    }

    /// <summary>Adds the caller's modules and directives.</summary>
    public void AddModulesAndDirectives(ImmutableDictionary<string, string> extra, IReadOnlyList<RedisModule> modules)
    {
        if (!extra.IsEmpty || modules.Count > 0)
            Section("Declared modules and directives.");
        foreach (var module in modules)
            Line("loadmodule", $"{module.Path} {module.Args}".TrimEnd());
        foreach (var (directive, value) in extra.OrderBy(pair => pair.Key, StringComparer.Ordinal))
            Line(directive, value);
    }

    /// <summary>Ends the file of a server that has an agent.</summary>
    public void Gate()
    {
        Section("The server waits here until the agent has written the next file, with users and ports.");
        Line("include", PodLayout.Gate);
        Line("include", PodLayout.NodeConfig);
    }

    private static string Rules(IReadOnlyList<RedisSnapshotRule> rules) => string.Join(' ', rules.Select(rule =>
        string.Create(CultureInfo.InvariantCulture, $"{(long)rule.After.TotalSeconds} {rule.Changes}")));

    public override string ToString() => _text.ToString();
}
