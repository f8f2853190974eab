using RedisInfra.Contract.Pods;
using RedisInfra.Model.Errors;

namespace RedisInfra.Components;

/// <summary>The rules for <see cref="TwemproxyPoolArgs"/>.</summary>
internal static class TwemproxyPoolRules
{
    public static string Where(string name) => $"TwemproxyPool \"{name}\"";

    public static Violations Check(string resourceName, TwemproxyPoolArgs args)
    {
        var name = args.Name ?? resourceName;
        var violations = new Violations(Where(resourceName));
        CheckName(name, args, violations);
        if (args.Pools.Count == 0)
            violations.AddMissing("Pools", "The proxies need at least one pool.", "Add a pool.");
        foreach (var pool in args.Pools)
            RingRules.Check(pool, args.Image, violations);
        violations.RequireUnique("Pools", args.Pools.Select(pool => pool.Name));
        CheckPorts(args, violations);
        CheckProxy(args.Proxy, violations);
        RedisServerRules.CheckPodsAndPasswords(args, name, violations);
        foreach (var user in RedisUsers.Named(args.Users))
        {
            violations.Add(
                ArgumentErrors.InvalidValue, $"Users[\"{user.Name}\"]", "twemproxy only knows the user default.",
                remedy: "Remove this user. An application that needs its own password needs its own deployment.");
        }

        TlsRules.Check(args.Tls, violations);
        ServiceRules.Check("Service", args.Service, violations);
        if (args.Service.NodePort is not null && args.Pools.Count > 1)
        {
            violations.AddConflict(
                "Service.NodePort", $"there are {args.Pools.Count} pools", "A node port only leads to one pool.",
                "Remove `Service.NodePort`, and Kubernetes chooses a port for each pool.");
        }

        RedisServerRules.CheckFeatures(args, name, violations);
        return violations;
    }

    /// <summary>Warns about allowed arguments that are probably mistakes.</summary>
    public static Violations Warn(string name, TwemproxyPoolArgs args)
    {
        var violations = new Violations(Where(name));
        foreach (var pool in args.Pools)
        {
            RingRules.Warn(pool, violations);
            // Shards with replicas are components that show their own warnings.
            if (pool.ReplicasPerShard == 0)
                SecurityWarnings.OfConfig(pool, violations);
        }

        new PasswordRules(args.AllowWeakPasswords, violations).WarnOfServers(args.Password, args.PreviousPassword);
        SecurityWarnings.OfImage("Image", args.Image, violations);
        SecurityWarnings.OfImage("Proxy.Image", args.Proxy.Image, violations);
        if (args.Tls is not null)
            violations.Add(ArgumentErrors.ShardsWithoutTls, "Tls");

        return violations;
    }

    private static void CheckName(string name, TwemproxyPoolArgs args, Violations violations)
    {
        var longest = args.Pools.Select(pool => LongestName(name, pool)).MaxBy(workload => workload.Length) ?? "";
        ValueRules.ComponentName(name, longest, violations);
    }

    private static string LongestName(string name, TwemproxyServerPoolArgs pool)
    {
        var workload = $"{name}-{pool.Name}";
        if (pool.ReplicasPerShard == 0)
            return workload;

        var lastShard = Math.Max(0, pool.Shards - 1);
        return RedisSentinelScope.SentinelWorkload($"{workload}-{lastShard}");
    }

    private static void CheckPorts(TwemproxyPoolArgs args, Violations violations)
    {
        var owners = new Dictionary<int, string>();
        foreach (var pool in args.Pools)
        {
            var argument = $"{IRedisServer.PoolPrefix(pool.Name)}Port";
            if (!owners.TryAdd(pool.Port, argument))
                ReportDuplicate(argument, pool.Port, $"`{owners[pool.Port]}`", violations);
        }
    }

    private static void ReportDuplicate(string argument, int port, string owner, Violations violations) =>
        violations.Add(
            ArgumentErrors.Duplicate, argument, $"The port {port} is already used by {owner}.",
            remedy: "Choose another port.");

    public static void CheckProxy(TwemproxyProxyArgs proxy, Violations violations)
    {
        violations.RequireRange(
            "Proxy.StatsPort", proxy.StatsPort, TwemproxyDefaults.MinPodPort, TwemproxyDefaults.MaxPort,
            $"Only root can use ports below {TwemproxyDefaults.MinPodPort}, and the proxies don't run as root.");
        if (proxy.StatsPort is PodLayout.ProbePort or PodLayout.CallPort)
            ReportDuplicate("Proxy.StatsPort", proxy.StatsPort, "the agent", violations);
        violations.RequireRange(
            "Proxy.Replicas", proxy.Replicas, 1, TwemproxyDefaults.MaxProxies,
            "Clients only reach the shards through a proxy.");
        ValueRules.Image("Proxy.Image", proxy.Image, violations);
        ValueRules.Resources(
            "Proxy.Resources", "nutcracker", TwemproxyDefaults.MinProxyMebibytes, proxy.Resources,
            violations);
        if (proxy.EffectiveImage is null)
        {
            violations.AddMissing(
                "Proxy.Image", "This RedisInfra was built from source, and only releases have an image of twemproxy.",
                remedy: "Build the image: see docs/reference/images.md#twemproxy. Set it here, or in "
                + "redis-infra:images for all deployments of a stack file.");
        }

        violations.RequireRange(
            "Proxy.MbufBytes", proxy.MbufBytes, TwemproxyDefaults.MinMbufBytes, TwemproxyDefaults.MaxMbufBytes);
    }
}
