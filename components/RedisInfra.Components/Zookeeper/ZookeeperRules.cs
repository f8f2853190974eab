using System.Collections.Immutable;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Components;

/// <summary>The rules for <see cref="ZookeeperEnsembleArgs"/>.</summary>
internal static class ZookeeperRules
{
    private const string Server = "server.";

    private static readonly DirectiveRefusal[] s_refusals =
    [
        new(Server, "the running ensemble manages the list of servers", "Use `Servers`."),
        new("dataDir dataLogDir", "the volumes are mounted at /data and /log"),
        new("clientPort clientPortAddress", "Services, probes and other pods use port 2181"),
        new("dynamicConfigFile configFileBackup", "start.sh sets the file that the ensemble manages"),
        new("reconfigEnabled standaloneEnabled peerType", "votes are changed in the running ensemble"),
        new("localSessionsEnabled", "votes are changed through global sessions"),
        new("skipACL", "everyone could change the voting servers"),
        new("quorumListenOnAllIPs", "the name of a pod resolves only some time after its start"),
        new("4lw.commands.whitelist", "probes and scripts need srvr, mntr and ruok"),
        new("admin.enableServer", "everyone could use it without a password"),
        new("db.autocreate", "a server that has lost its disk would vote without the data"),
        new("forceSync", "a crash of the machine would lose acknowledged writes"),
        new("jute.maxbuffer", "ZooKeeper only reads it as a property of Java",
            "Set the variable JVMFLAGS to -Djute.maxbuffer=BYTES in `Pod.Env`."),
        new("metricsProvider.className metricsProvider.httpPort", "there is an argument for it", "Use `Metrics`."),
        new("secureClientPort serverCnxnFactory sslQuorum portUnification", "there is an argument for it",
            "Use `Tls`."),
        new("DigestAuthenticationProvider.superDigest", "it would be in previews and in the state as plain text",
            "Use `Password`."),
    ];

    public static string Where(string name) => $"ZookeeperEnsemble \"{name}\"";

    public static Violations Check(string resourceName, ZookeeperEnsembleArgs args)
    {
        var name = args.Name ?? resourceName;
        var violations = new Violations(Where(resourceName));
        ValueRules.ComponentName(name, name, violations);
        violations.RequireOdd(
            "Servers", args.Servers, 1, ZookeeperDefaults.MaxServers,
            "An even number tolerates no more failures than the odd number below it, and more than "
            + $"{ZookeeperDefaults.MaxServers} servers make writes slow.");
        if (args is { Storage: RedisStorage.Claims data, LogStorage: RedisStorage.Claims log }
            && data.RetentionPolicy != log.RetentionPolicy)
        {
            violations.Add(
                ArgumentErrors.Conflict, "LogStorage.RetentionPolicy",
                $"The policy is {log.RetentionPolicy}, but `Storage.RetentionPolicy` is {data.RetentionPolicy}.",
                "A server can only use both of its volumes together.", "Use the same policy for both.");
        }

        RedisStorage[] volumes = [args.Storage, args.LogStorage ?? args.Storage];
        if (args.Stopped && volumes.Count(volume => volume is RedisStorage.Ephemeral) == 1)
        {
            violations.AddConflict(
                "Stopped", "only one of the two volumes is ephemeral",
                "Every server would lose some of its files, and couldn't start again.", "Leave the ensemble running.");
        }

        CheckServerServices(args, violations);
        ServiceRules.Check("Service", args.Service, violations);
        RedisPodRules.Check(args, violations);
        ValueRules.Image("Image", args.Image, violations);
        ValueRules.AllowDataLoss("AllowDataLoss", args.AllowDataLoss, violations);
        ValueRules.Resources(
            "Resources", "ZooKeeper", ZookeeperDefaults.MinMemoryMebibytes, args.Resources, violations);
        violations.RequireRange(
            "HeapPercent", args.HeapPercent, ZookeeperDefaults.MinHeapPercent, ZookeeperDefaults.MaxHeapPercent,
            "The heap contains all znodes, and Java also needs other memory.");
        new PasswordRules(allowsWeak: null, violations).Check("Password", args.Password);
        TlsRules.Check(args.Tls, violations);
        violations.Check(args.Config, config => CheckConfig(config, violations));
        StorageRules.Check("Storage.", args.Storage, violations);
        if (args.LogStorage is not null)
            StorageRules.Check("LogStorage.", args.LogStorage, violations);
        MonitoringRules.Check(args.Monitoring, violations);
        return violations;
    }

    /// <summary>Warns about allowed arguments that are probably mistakes.</summary>
    public static Violations Warn(string resourceName, ZookeeperEnsembleArgs args)
    {
        var violations = new Violations(Where(resourceName));
        if (args.Storage is RedisStorage.Ephemeral || args.LogStorage is RedisStorage.Ephemeral)
        {
            violations.Add(
                ArgumentErrors.DataOnlyInPods, args.Storage is RedisStorage.Ephemeral ? "Storage" : "LogStorage",
                "The storage is ephemeral.", "All data is lost if a majority of the pods is deleted.",
                "Use PVCs or NFS.");
        }

        return WarnOfAttacks(args, violations);
    }

    /// <summary>Warns about arguments that open the ensemble to attacks: docs/explanation/security.md.</summary>
    public static Violations WarnOfAttacks(ZookeeperEnsembleArgs args, Violations violations)
    {
        if (args is { NetworkPolicy: false, Tls.PlainText: false })
        {
            violations.Add(
                ArgumentErrors.UnprotectedPorts, "NetworkPolicy", "Any pod can reach the ports 2181, 2888 and 3888.",
                "ZooKeeper keeps accepting plain text on these ports, without a certificate.",
                "Set `NetworkPolicy` to true, or close these ports to other pods in another way.");
        }

        SecurityWarnings.OfIssuer(args.Tls, violations);
        SecurityWarnings.OfImage("Image", args.Image, violations);
        return violations;
    }

    private static void CheckServerServices(ZookeeperEnsembleArgs args, Violations violations)
    {
        var ports = args.ServerNodePorts;
        if (ports.Count == 0)
            return;
        if (args.ServerServices is null or RedisServiceType.ClusterIP)
        {
            violations.AddConflict(
                "ServerNodePorts", "`ServerServices` is neither NodePort nor LoadBalancer",
                "Only such Services have node ports.",
                "Set `ServerServices` to NodePort, or remove `ServerNodePorts`.");
        }

        if (ports.Count != args.Servers)
        {
            violations.Add(
                ArgumentErrors.Conflict, "ServerNodePorts",
                $"The list has {Amounts.Count(ports.Count, "port")}, but `Servers` is {args.Servers}.",
                remedy: "List one port for each server, or none to let Kubernetes choose them.");
        }

        violations.RequireUnique("ServerNodePorts", ports.Select(port => $"{port}"));
        foreach (var port in ports)
            ServiceRules.RequireNodePort("ServerNodePorts", port, violations);
    }

    private static void CheckConfig(ImmutableDictionary<string, string> config, Violations violations)
    {
        foreach (var (key, value) in config.OrderBy(pair => pair.Key, StringComparer.Ordinal))
        {
            var managedName = key.StartsWith(Server, StringComparison.OrdinalIgnoreCase) ? Server : key;
            if (key.Length == 0 || !key.All(c => char.IsAsciiLetterOrDigit(c) || c is '.' or '_' or '-'))
            {
                violations.AddInvalidName(
                    "Config", key, "A directive of zoo.cfg is one word of letters, digits and dots.",
                    "Use the name from ZooKeeper's administrator's guide.");
            }
            else if (Array.Find(s_refusals, refusal => refusal.Covers(managedName)) is { } refusal)
            {
                refusal.Report("Config", key, violations);
            }
            else if (value.Length == 0 || value.AsSpan().IndexOfAny('\r', '\n', '\\') >= 0)
            {
                violations.Add(
                    ArgumentErrors.InvalidValue, $"Config[\"{key}\"]",
                    "The value is empty, or has a backslash or several lines.",
                    remedy: "Write the value on one line, without a backslash.");
            }
        }
    }
}
