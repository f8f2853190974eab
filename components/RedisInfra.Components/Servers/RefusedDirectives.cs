using RedisInfra.Contract.Backups.Format;

namespace RedisInfra.Components;

/// <summary>
/// The directives and values that neither Config nor UnsupportedConfig takes, by <see cref="DeclaredDirective.Name"/>.
/// </summary>
internal static class RefusedDirectives
{
    private static readonly DirectiveRefusal[] s_always =
    [
        new("port", "Services, probes and other pods use the default"),
        new("bind", "Services, probes and other pods use the default", "To limit who can connect, use `Clients`."),
        new("tls-port", "there is an argument for TLS", "Use `Tls`."),
        new("unixsocket", "only the pod's agent can use one"),
        new("protected-mode", "every client needs the password anyway"),
        new("daemonize supervised", "the container must end when the server ends"),
        new("include", "the file could contain directives that are refused here", "Declare its directives."),
        new("dir", "the volume is mounted at /data", "To choose the volume, use `Server.Storage`."),
        new("dbfilename appenddirname appendfilename", "the agent finds the data by its default name"),
        new("logfile", "kubectl logs only shows the server's output"),
        new("pidfile", "nothing reads it, and the container's file system is read-only"),
        new("requirepass", "it would be in previews and in the state as plain text", "Use `Password`."),
        new("masterauth masteruser", "replicas use the component's password", "Use `Password`."),
        new("user", "its password would be in previews and in the state as plain text", "Use `Users`."),
        new("aclfile", "there is an argument for ACL users", "Use `Users`."),
        new("rename-command", "the agent uses the original names",
            "To forbid a command, declare `Users` with rules such as \"+@all ~* &* -flushall\", and set `DefaultUser` "
                + "to false."),
        new("replicaof", "the component decides which server is the master"),
        new("loadmodule", "there is an argument for it", "Use `Server.Modules`."),
        new("maxmemory", "it is a percentage of the memory limit", "Use `Server.MaxMemoryPercent`."),
        new("maxmemory-policy", "there is an argument for it", "Use `Server.MaxMemoryPolicy`."),
        new("appendonly appendfsync save", "existing data must be converted when it changes",
            "Use `Server.Persistence`."),
        new("shutdown-timeout", "the pod's grace period fits the default"),
        new("shutdown-on-sigterm", "a pod must save its data when it stops"),
        new("cluster-databases", "a Redis Cluster would lose the keys of other databases than 0 when slots move",
            "Use prefixes for the keys, or a topology that takes the directive \"databases\"."),
        new("cluster-announce-client-ipv4 cluster-announce-client-ipv6 cluster-announce-client-port "
            + "cluster-announce-client-tls-port", "all members would announce the same address or port"),
    ];

    private static readonly DirectiveRefusal[] s_outsideClusters =
    [
        new("cluster-enabled cluster-config-file cluster-port cluster-node-timeout cluster-announce-ip "
            + "cluster-announce-hostname cluster-announce-port cluster-announce-tls-port cluster-announce-bus-port "
            + "cluster-preferred-endpoint-type cluster-allow-replica-migration", "only a Redis Cluster uses it"),
        new("min-replicas-to-write", "without these replicas, all writes would be refused"),
    ];

    /// <summary>The first refusal that covers a name gives the reason.</summary>
    private static readonly Dictionary<BackupTopology, DirectiveRefusal[]> s_byTopology = new()
    {
        [BackupTopology.Standalone] =
        [
            new("replicaof masterauth masteruser", "there is only one server"),
            .. s_outsideClusters,
        ],
        [BackupTopology.Twemproxy] =
        [
            new("databases", "twemproxy only supports database 0"),
            .. s_outsideClusters,
        ],
        [BackupTopology.Sentinel] =
        [
            new("replicaof", "members and Sentinels choose the master"),
            new("replica-announce-ip replica-announce-port replica-announced", "each pod announces its own name"),
            new("replica-priority", "members set it when their data is complete and they can become the master"),
            new("replica-read-only", "writes to a replica are lost"),
            new("replica-serve-stale-data", "members must compare their data while there is no master"),
            new("min-replicas-to-write", "there is an argument for it", "Use `MinReplicasToWrite`."),
            new("min-replicas-max-lag", "the component uses the default"),
            .. s_outsideClusters,
        ],
        [BackupTopology.Cluster] =
        [
            new("databases", "a Redis Cluster only has database 0"),
            new("cluster-enabled", "a Redis Cluster needs it"),
            new("cluster-config-file", "the agent finds the file by its default name"),
            new("cluster-port", "other pods use the default"),
            new("cluster-node-timeout", "there is an argument for it", "Use `NodeTimeout`."),
            new("cluster-announce-ip cluster-announce-hostname cluster-announce-port cluster-announce-tls-port "
                + "cluster-announce-bus-port", "each pod announces its own address when it starts"),
            new("cluster-preferred-endpoint-type", "there is an argument for it", "Use `EndpointType`."),
            new("cluster-allow-replica-migration", "a master without slots must not become a replica"),
        ],
    };

    /// <summary>The safe values are listed, because an unsafe value can have several names.</summary>
    private static readonly Dictionary<string, SafeValues> s_safeValues = new()
    {
        ["repl-diskless-load"] = SafeValues.OneOf(
            ["disabled", "on-empty-db", "swapdb"],
            "Otherwise a full sync that breaks off leaves an empty replica, which could be promoted."),
        ["cluster-replica-validity-factor"] = SafeValues.Between(
            1, 100_000,
            "Without a limit, a replica that has never copied its master could be promoted, which deletes the keys of "
                + "the shard."),
        ["min-replicas-max-lag"] = SafeValues.Between(
            1, 100_000, "With 0, the agent couldn't stop the writes of a master that may have been replaced."),
        ["replica-read-only"] = SafeValues.OneOf(["yes"], "Writes to a replica are lost."),
        ["replica-ignore-maxmemory"] = SafeValues.OneOf(
            ["yes"], "Otherwise a replica evicts keys that its master has, and a failover loses them."),
        ["stop-writes-on-bgsave-error"] = SafeValues.OneOf(
            ["yes"], "Otherwise a master that can't save keeps its role, and takes writes that a restart loses."),
        ["no-appendfsync-on-rewrite"] = SafeValues.OneOf(
            ["no"], "Otherwise a crash during an AOF rewrite loses more writes than `Server.Persistence` allows."),
        ["auto-aof-rewrite-percentage"] = SafeValues.Between(
            1, 1000, "An AOF that isn't rewritten grows until the volume is full."),
        ["aof-load-corrupt-tail-max-size"] = SafeValues.OneOf(
            ["0"], "Otherwise the server cuts writes off a damaged AOF before anybody has copied the file."),
        ["cluster-config-save-behavior"] = SafeValues.OneOf(
            ["sync"], "Otherwise a member could start with an outdated role and outdated slots."),
        ["acl-pubsub-default"] = SafeValues.OneOf(
            ["resetchannels"], "Otherwise no server starts, because the ACL rules of the agent name a channel."),
        ["import-mode"] = SafeValues.OneOf(["no"], "Otherwise the server neither expires nor evicts keys."),
    };

    /// <summary>The names that every topology refuses.</summary>
    public static IEnumerable<string> CommonNames => s_always.SelectMany(refusal => refusal.Names.Split(' '));

    /// <summary>Why a topology doesn't take a directive with any value; null if it does.</summary>
    public static DirectiveRefusal? Find(string name, BackupTopology topology) =>
        s_byTopology[topology].Concat(s_always).FirstOrDefault(refusal => refusal.Covers(name));

    /// <summary>Null if no value of the directive is known to do harm.</summary>
    public static SafeValues? SafeValuesOf(string name) => s_safeValues.GetValueOrDefault(name);
}

/// <summary>The values of a directive that are not known to do harm.</summary>
/// <param name="Allows">Whether an entry has such a value.</param>
/// <param name="Text">The values in messages.</param>
/// <param name="Cause">What other values would do, as a sentence.</param>
internal sealed record SafeValues(Func<DeclaredDirective, bool> Allows, string Text, string Cause)
{
    public static SafeValues OneOf(string[] words, string cause) => new(
        directive => words.Any(word => word == directive.PlainValue),
        string.Join(" or ", words.Select(word => $"\"{word}\"")), cause);

    public static SafeValues Between(int min, int max, string cause) =>
        new(directive => directive.Number >= min && directive.Number <= max, $"a number from {min} to {max}", cause);
}
