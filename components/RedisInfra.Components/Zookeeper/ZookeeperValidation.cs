using System.Collections.Immutable;
using RedisInfra.Model.Diagnostics;

namespace RedisInfra.Components;

/// <summary>The rules for <see cref="ZookeeperEnsembleArgs"/>.</summary>
internal static class ZookeeperValidation
{
    private const string Server = "server.";

    private static readonly ManagedDirectives s_managed = new(
        (Server, "the running ensemble manages the list of servers", "Use Servers"),
        ("dataDir dataLogDir", "the volumes are mounted at /data and /log", ManagedDirectives.LeaveOut),
        ("clientPort clientPortAddress", "Services, probes and other pods use port 2181",
            ManagedDirectives.LeaveOut),
        ("dynamicConfigFile configFileBackup", "start.sh sets the file that the ensemble manages",
            ManagedDirectives.LeaveOut),
        ("reconfigEnabled standaloneEnabled peerType", "votes are changed in the running ensemble",
            ManagedDirectives.LeaveOut),
        ("localSessionsEnabled", "votes are changed through global sessions",
            ManagedDirectives.LeaveOut),
        ("skipACL", "everyone could change the voting servers", ManagedDirectives.LeaveOut),
        ("quorumListenOnAllIPs", "the name of a pod resolves only some time after its start",
            ManagedDirectives.LeaveOut),
        ("4lw.commands.whitelist", "probes and scripts need srvr, mntr and ruok", ManagedDirectives.LeaveOut),
        ("admin.enableServer", "everyone could use it without a password", ManagedDirectives.LeaveOut),
        ("db.autocreate", "a server that has lost its disk would vote without the data", ManagedDirectives.LeaveOut),
        ("forceSync", "a crash of the machine would lose acknowledged writes", ManagedDirectives.LeaveOut),
        ("metricsProvider.className metricsProvider.httpPort", "there is an argument for it", "Use Metrics"),
        ("secureClientPort serverCnxnFactory sslQuorum portUnification", "there is an argument for it", "Use Tls"),
        ("DigestAuthenticationProvider.superDigest", "it would be in previews and in the state as plain text",
            "Use Password"));

    public static string Where(string name) => $"ZookeeperEnsemble \"{name}\"";

    /// <summary>Checks the arguments.</summary>
    public static Violations Check(string name, ZookeeperEnsembleArgs args)
    {
        var found = new Violations(Where(name));
        ValueRules.ComponentName(name, name, found);
        if (args.Servers is < 1 or > ZookeeperDefaults.MaxServers || args.Servers % 2 == 0)
        {
            found.Add(
                "RI2401", $"Servers = {args.Servers}",
                "an even number tolerates no more failures than one less, and more than 9 make writes slow",
                $"Set it to 1, 3, 5, 7 or {ZookeeperDefaults.MaxServers}");
        }

        if ((args.Storage, args.LogStorage) is (RedisStorage.Claims data, RedisStorage.Claims log)
            && data.RetentionPolicy != log.RetentionPolicy)
        {
            found.Add(
                "RI2402",
                $"Storage.RetentionPolicy = {data.RetentionPolicy} and "
                + $"LogStorage.RetentionPolicy = {log.RetentionPolicy}",
                "a server can only use both of its volumes together", "Set both to Retain or both to Delete");
        }

        CheckServerServices(args, found);
        ServiceRules.Check("Service", args.Service, found);
        PodRules.Check(args, found);
        ValueRules.Image("Image", args.Image, found);
        ValueRules.AllowDataLoss("AllowDataLoss", args.AllowDataLoss, found);
        ValueRules.Memory(
            "Resources.Memory", "ZooKeeper", ZookeeperDefaults.MinMemoryMebibytes, args.Resources.Memory, found);
        found.Check(args.HeapPercent, percent =>
        {
            if (percent is < ZookeeperDefaults.MinHeapPercent or > ZookeeperDefaults.MaxHeapPercent)
            {
                found.Add(
                    "RI2407", $"HeapPercent = {percent}",
                    "the heap contains all nodes, and Java also needs other memory",
                    $"Set it to {ZookeeperDefaults.MinHeapPercent} to {ZookeeperDefaults.MaxHeapPercent}");
            }
        });
        new PasswordRules(allowsWeak: null, found).Check("Password", args.Password);
        TlsRules.Check(args.Tls, found);
        found.Check(args.Config, config => CheckConfig(config, found));
        StorageRules.Check("", args.Storage, found);
        if (args.LogStorage is not null)
            StorageRules.Check("Log", args.LogStorage, found);
        MonitoringRules.Check(args.Monitoring, found);
        return found;
    }

    /// <summary>Warns about allowed arguments that are probably mistakes.</summary>
    public static Violations Warn(ZookeeperSpec spec)
    {
        var found = new Violations(Where(spec.Name), Severity.Warning);
        if (spec.Servers == 1)
        {
            found.Add(
                "RI2405", "Servers = 1", "ZooKeeper is unavailable while its only server restarts",
                "Set it to 3 to tolerate a failure");
        }

        if (spec.Storage is RedisStorage.Ephemeral || spec.LogStorage is RedisStorage.Ephemeral)
        {
            found.Add(
                "RI2406", "Storage or LogStorage is ephemeral",
                "data is deleted with its pod, and all of it is lost if a majority of the pods is deleted",
                "Use claims or NFS");
        }

        return found;
    }

    private static void CheckServerServices(ZookeeperEnsembleArgs args, Violations found)
    {
        var ports = args.ServerNodePorts;
        if (ports.Count == 0)
            return;
        if (args.ServerServices is null or RedisServiceType.ClusterIP)
        {
            found.Add(
                "RI2403", $"ServerNodePorts has {ports.Count} ports and ServerServices isn't NodePort",
                "only such Services have node ports", "Set ServerServices to NodePort, or remove ServerNodePorts");
        }

        if (ports.Count != args.Servers || ports.Distinct().Count() != ports.Count
            || !ports.All(ServiceRules.IsNodePort))
        {
            found.Add(
                "RI2404", $"ServerNodePorts = {string.Join(", ", ports)}",
                $"each of the {args.Servers} servers needs its own port from 30000 to 32767",
                $"Set {args.Servers} different ports, or none to let Kubernetes choose them");
        }
    }

    private static void CheckConfig(ImmutableDictionary<string, string> config, Violations found)
    {
        foreach (var (key, value) in config.OrderBy(pair => pair.Key, StringComparer.Ordinal))
        {
            if (key.Length == 0 || !key.All(c => char.IsAsciiLetterOrDigit(c) || c is '.' or '_' or '-'))
            {
                found.Add(
                    "RI2408", $"Config has \"{key}\"", "a key of zoo.cfg is one word of letters, digits and dots",
                    "Use the name from ZooKeeper's administrator's guide");
            }
            else if (s_managed.Find(key.StartsWith(Server, StringComparison.OrdinalIgnoreCase) ? Server : key)
                is var (why, fix))
            {
                found.Add("RI2409", $"Config sets \"{key}\"", why, fix);
            }
            else if (value.Length == 0 || value.AsSpan().IndexOfAny('\r', '\n', '\\') >= 0)
            {
                found.Add(
                    "RI2410", $"Config[\"{key}\"] is empty, has a backslash or several lines",
                    "a setting in zoo.cfg has only one line", "Write its value on one line");
            }
        }
    }
}
