using Pulumi;
using RedisInfra.Contract.Pods;

namespace RedisInfra.Components;

/// <summary>Creates the files for members, Sentinels and proxies.</summary>
internal static class SentinelConfigs
{
    /// <summary>The scripts of a Sentinel's pod, by file name.</summary>
    public static IReadOnlyDictionary<string, string> SentinelScripts { get; } =
        PodScripts.Load("Pods/scripts/cli.sh", "Sentinel/scripts/sentinel");

    /// <summary>The directives of a member. They don't name a master: the agent finds the master.</summary>
    public static void AddReplication(RedisConf conf)
    {
        conf.Section("Replication. Replicas copy without a delay.");
        conf.Line("repl-diskless-sync-delay", "0");
        conf.Section("The lag up to which a replica counts for min-replicas-to-write, which is a live setting.");
        conf.Line("min-replicas-max-lag", SentinelDefaults.MaxLagSeconds);
    }

    /// <summary>The template of sentinel.conf. The agent adds the current master and the passwords.</summary>
    public static string Sentinel(string master, int quorum, TimeSpan downAfter, TimeSpan failoverTimeout)
    {
        var conf = new RedisConf();
        conf.Section("Network. Protected mode isn't necessary, because every client needs the password.");
        conf.Line("bind", "* -::*");
        conf.Line("protected-mode", "no");
        conf.Line("dir", PodLayout.RunFolder);
        conf.Section("Names instead of addresses, because the address of a pod changes with every start.");
        conf.Line("sentinel resolve-hostnames", "yes");
        conf.Line("sentinel announce-hostnames", "yes");
        conf.Section("The master. The agent inserts its address.");
        conf.Line($"sentinel monitor {master} 0.0.0.0 {ServerDefaults.Port}", quorum);
        conf.Line($"sentinel down-after-milliseconds {master}", (long)downAfter.TotalMilliseconds);
        conf.Line($"sentinel failover-timeout {master}", (long)failoverTimeout.TotalMilliseconds);
        conf.Line($"sentinel parallel-syncs {master}", 1);
        conf.Section("A master that has restarted and loads its data counts as down.");
        conf.Line($"sentinel master-reboot-down-after-period {master}", (long)downAfter.TotalMilliseconds);
        conf.Section("Applications can publish in the Sentinels' channel. Messages for a pattern are ignored.");
        conf.Line($"sentinel rename-command {master}", "SUBSCRIBE PSUBSCRIBE");
        return conf.ToString();
    }

    public static VersionedConfig OfSentinels(RedisSentinelScope scope) => VersionedConfig.Create(
        scope, scope.SentinelName, scope.SentinelSelector, "sentinel.conf",
        scope.Namespace.Apply(_ => Sentinel(
            scope.MasterName, scope.Args.EffectiveQuorum, scope.Args.DownAfter, scope.Args.FailoverTimeout)),
        SentinelScripts);

    public static VersionedConfig OfProxies(RedisSentinelScope scope) => VersionedConfig.Create(
        scope, scope.ProxyName, scope.ProxySelector, "haproxy.cfg",
        scope.Domain.Apply(domain => HaProxyConfig.Render(
            scope.MemberPods, domain, scope.Credentials.Ports, scope.Args.DownAfter)),
        HaProxyConfig.Scripts);

    /// <summary>
    /// Declares the lists of members and Sentinels, for <see cref="AgentPod.Set"/>. They wait for the drain,
    /// because an agent keeps a pod out of the set if the pod isn't listed.
    /// </summary>
    public static PodFiles DeclareMemberLists(RedisSentinelScope scope, Drain drain)
    {
        var files = new InputMap<string>
        {
            [PodLayout.Members] = scope.Domain.Apply(domain => Lines(scope.MemberPods, domain)),
            [PodLayout.Sentinels] = scope.SentinelDomain.Apply(domain => Lines(scope.SentinelPods, domain)),
        };
        return PodFiles.DeclareMutable(
            scope, "set", new(scope.SetName, scope.LabelsOf("set")), files, drain);
    }

    private static string Lines(IEnumerable<string> pods, string domain) =>
        string.Concat(pods.Select(pod => $"{pod}.{domain}\n"));
}
