using RedisInfra.Model.Errors;
using RedisInfra.Model.Pods;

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
            found.AddMissing("Pools", "The proxies need at least one pool.", "Add a pool.");
        foreach (var pool in args.Pools)
            RingValidation.Check(pool, found);
        found.RequireUnique("Pools", args.Pools.Select(pool => pool.Name));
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
            found.AddConflict(
                "Service.NodePort", $"there are {args.Pools.Count} pools", "A node port only leads to one pool.",
                "Remove `Service.NodePort`, and Kubernetes chooses a port for each pool.");
        }

        MonitoringRules.Check(args.Monitoring, found);
        BackupRules.Check(args.Backups, name, found, args.Pools.Select(pool => ((string?)pool.Name, pool.Config)));
        foreach (var pool in args.Pools)
            RestoreRules.Check(RingValidation.Prefix(pool.Name), pool.Restore, name, pool.Name, found);
        TakeOverRules.Check(args, name, args.Pools, found);
        return found;
    }

    /// <summary>Warns about allowed arguments that are probably mistakes.</summary>
    public static Violations Warn(string name, TwemproxyPoolArgs args)
    {
        var found = new Violations(Where(name));
        foreach (var pool in args.Pools)
        {
            RingValidation.Warn(pool, found);
            // Shards with replicas are components that warn themselves.
            if (pool.ReplicasPerShard == 0)
                SecurityWarnings.OfConfig(RingValidation.Prefix(pool.Name), pool, found);
        }

        new PasswordRules(args.AllowWeakPasswords, found).WarnOfServers(args.Password, args.PreviousPassword);
        SecurityWarnings.OfImage("Image", args.Image, found);
        SecurityWarnings.OfImage("Proxy.Image", args.Proxy.Image, found);
        if (args.Tls is not null)
            found.Add(ArgumentErrors.ShardsWithoutTls, "Tls");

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
        if (pool.ReplicasPerShard == 0)
            return workload;

        var lastShard = Math.Max(0, pool.Shards - 1);
        return RedisSentinelLayout.SentinelWorkload($"{workload}-{lastShard}");
    }

    private static void CheckPorts(TwemproxyPoolArgs args, Violations found)
    {
        var owners = new Dictionary<int, string>
        {
            [PodLayout.ProbePort] = "the kubelet's probes",
            [PodLayout.CallPort] = "the agent",
        };
        foreach (var pool in args.Pools)
            CheckPort($"{RingValidation.Prefix(pool.Name)}Port", pool.Port);
        CheckPort("Proxy.StatsPort", args.Proxy.StatsPort);

        void CheckPort(string argument, int port)
        {
            found.RequireRange(
                argument, port, TwemproxyDefaults.MinPort, TwemproxyDefaults.MaxPort,
                $"Only root can use ports below {TwemproxyDefaults.MinPort}, and the proxies don't run as root.");
            if (owners.TryAdd(port, $"`{argument}`"))
                return;
            found.Add(
                ArgumentErrors.Duplicate, argument, $"The port {port} is already used by {owners[port]}.",
                remedy: "Choose another port.");
        }
    }

    private static void CheckProxy(TwemproxyProxyArgs proxy, Violations found)
    {
        found.RequireRange(
            "Proxy.Replicas", proxy.Replicas, TwemproxyDefaults.MinProxies, TwemproxyDefaults.MaxProxies,
            "A single proxy is a single point of failure for all shards.");
        ValueRules.Image("Proxy.Image", proxy.Image, found);
        ValueRules.Memory(
            "Proxy.Resources.Memory", "nutcracker", TwemproxyDefaults.MinProxyMebibytes, proxy.Resources.Memory, found);
        if (proxy.Image is null)
        {
            found.AddMissing(
                "Proxy.Image", "No suitable image of twemproxy is published.",
                "Build an image from infra/images/twemproxy/Dockerfile. Set it here, or in redis-infra:images for all "
                + "deployments of a stack file.");
        }

        found.RequireRange(
            "Proxy.MbufBytes", proxy.MbufBytes, TwemproxyDefaults.MinMbufBytes, TwemproxyDefaults.MaxMbufBytes);
    }
}
