using RedisInfra.Model.Agents;
using RedisInfra.Model.Diagnostics;

namespace RedisInfra.Components;

/// <summary>The rules for <see cref="TwemproxyPoolArgs"/>.</summary>
internal static class TwemproxyValidation
{
    public static string Where(string name) => $"TwemproxyPool \"{name}\"";

    /// <summary>Checks the arguments.</summary>
    public static Violations Check(string name, TwemproxyPoolArgs args)
    {
        var found = new Violations(Where(name));
        CheckName(name, args, found);
        if (args.Pools.Count == 0)
            found.Add("RI2101", "Pools is empty", "the proxies need at least one pool", "Add one");
        foreach (var pool in args.Pools)
            RingValidation.Check(pool, found);
        foreach (var twice in args.Pools.GroupBy(pool => pool.Name).Where(group => group.Count() > 1))
        {
            found.Add(
                "RI2103", $"Pools has \"{twice.Key}\" {twice.Count()} times", "each pool needs a different name",
                "Rename one of them");
        }

        CheckPorts(args, found);
        CheckProxy(args.Proxy, found);
        PodRules.Check(args, found);
        BindingRules.Check(name, args.Pod, found);
        Engines.CheckImage(args, found);
        var passwords = new PasswordRules(args.AllowWeakPasswords, found);
        passwords.OfDefaultUser("Password", args.Password);
        passwords.OfPrevious(args.Password, args.PreviousPassword);
        TlsRules.Check(args.Tls, found);
        ServiceRules.Check("Service", args.Service, found);
        if (args.Service.NodePort is not null && args.Pools.Count > 1)
        {
            found.Add(
                "RI2109", $"Service.NodePort is set and there are {args.Pools.Count} pools",
                "a node port only leads to one pool", "Remove it, and Kubernetes chooses a port for each pool");
        }

        MonitoringRules.Check(args.Monitoring, found);
        BackupRules.Check(args.Backups, name, found, args.Pools.Select(pool => ((string?)pool.Name, pool.Config)));
        foreach (var pool in args.Pools)
            RestoreRules.Check(pool.Restore, name, pool.Name, found);
        TakeOverRules.Check(args, name, args.Pools, found);
        return found;
    }

    /// <summary>Warns about allowed arguments that are probably mistakes.</summary>
    public static Violations Warn(string name, TwemproxyPoolArgs args)
    {
        var found = new Violations(Where(name), Severity.Warning);
        foreach (var pool in args.Pools)
        {
            RingValidation.Warn(pool, found);
            // Shards with replicas are components that warn themselves.
            if (pool.ReplicasPerShard == 0)
                SecurityWarnings.OfConfig($"Pools[\"{pool.Name}\"].", pool, found);
        }

        new PasswordRules(args.AllowWeakPasswords, found).WarnOfServers(args.Password, args.PreviousPassword);
        SecurityWarnings.OfImage("Image", args.Image, found);
        SecurityWarnings.OfImage("Proxy.Image", args.Proxy.Image, found);
        if (args.Tls is not null)
        {
            found.Add(
                "RI2156", "Tls encrypts connections from clients to proxies",
                "twemproxy doesn't support TLS, so connections from proxies to shards aren't encrypted",
                "Use a RedisCluster if all connections must be encrypted");
        }

        return found;
    }

    private static void CheckName(string name, TwemproxyPoolArgs args, Violations found)
    {
        var longest = args.Pools.Select(pool => LongestName(name, pool)).MaxBy(workload => workload.Length) ?? "";
        ValueRules.ComponentName(name, longest, found);
    }

    private static string LongestName(string name, TwemproxyRingArgs pool)
    {
        var workload = TwemproxyLayout.WorkloadName(name, pool.Name);
        return pool.ReplicasPerShard == 0 ? workload
            : RedisSentinelLayout.SentinelWorkload($"{workload}-{Math.Max(0, pool.Shards - 1)}");
    }

    private static void CheckPorts(TwemproxyPoolArgs args, Violations found)
    {
        var ports = args.Pools.Select(pool => (Who: RingValidation.Prefix(pool.Name) + "Port", pool.Port))
            .Append((Who: "Proxy.StatsPort", Port: args.Proxy.StatsPort))
            .Append((Who: "the port of the kubelet's probes", Port: PodLayout.ProbePort))
            .Append((Who: "the port of the agent", Port: PodLayout.CallPort)).ToList();
        foreach (var (who, port) in ports)
        {
            if (port is < TwemproxyDefaults.MinPort or > TwemproxyDefaults.MaxPort)
            {
                found.Add(
                    "RI2104", $"{who} = {port}",
                    $"only root can use ports below {TwemproxyDefaults.MinPort}, and the proxies don't run as root",
                    $"Set it to {TwemproxyDefaults.MinPort} to {TwemproxyDefaults.MaxPort}");
            }
        }

        foreach (var same in ports.GroupBy(entry => entry.Port).Where(group => group.Count() > 1))
        {
            found.Add(
                "RI2105", $"{string.Join(" and ", same.Select(entry => entry.Who))} are {same.Key}",
                "each needs its own port", "Change one of them");
        }
    }

    private static void CheckProxy(TwemproxyProxyArgs proxy, Violations found)
    {
        if (proxy.Replicas is < TwemproxyDefaults.MinProxies or > TwemproxyDefaults.MaxProxies)
        {
            found.Add(
                "RI2110", $"Proxy.Replicas = {proxy.Replicas}",
                "a single proxy is a single point of failure for all shards",
                $"Set it to {TwemproxyDefaults.MinProxies} to {TwemproxyDefaults.MaxProxies}");
        }

        ValueRules.Image("Proxy.Image", proxy.Image, found);
        ValueRules.Memory(
            "Proxy.Resources.Memory", "nutcracker", TwemproxyDefaults.MinProxyMebibytes, proxy.Resources.Memory, found);
        if (proxy.Image is null)
        {
            found.Add(
                "RI2115", "Proxy.Image isn't set", "no suitable image of twemproxy is published",
                "Build one from infra/images/twemproxy/Dockerfile, and set it here");
        }

        if (proxy.MbufBytes is < TwemproxyDefaults.MinMbufBytes or > TwemproxyDefaults.MaxMbufBytes)
        {
            found.Add(
                "RI2111", $"Proxy.MbufBytes = {proxy.MbufBytes}", "nutcracker doesn't start with this size",
                $"Set it to {TwemproxyDefaults.MinMbufBytes} to {TwemproxyDefaults.MaxMbufBytes}");
        }
    }
}
