using System.Collections.Frozen;
using RedisInfra.Model.Errors;

namespace RedisInfra.Components;

/// <summary>The directives that Config can't contain, each with the reason and what to do instead.</summary>
internal sealed class ManagedDirectives
{
    public const string LeaveOut = "Remove the directive.";

    public const string MinReplicas = "min-replicas-to-write min-slaves-to-write";

    /// <summary>Directives that only a Redis Cluster uses.</summary>
    private const string OfClusters = "cluster-enabled cluster-config-file cluster-port cluster-node-timeout "
        + "cluster-announce-ip cluster-announce-hostname cluster-announce-port cluster-announce-tls-port "
        + "cluster-announce-bus-port cluster-preferred-endpoint-type cluster-allow-replica-migration";

    private static readonly (string Names, string Why, string Fix)[] s_always =
    [
        ("port", "Services, probes and other pods use the default", LeaveOut),
        ("bind", "Services, probes and other pods use the default", "To limit who can connect, use `Clients`."),
        ("tls-port", "there is an argument for TLS", "Use `Tls`."),
        ("unixsocket", "only the pod's agent can use one", LeaveOut),
        ("protected-mode", "every client needs the password anyway", LeaveOut),
        ("daemonize supervised", "the container must end when the server ends", LeaveOut),
        ("include", "the file could contain directives that are refused here", "Declare its directives."),
        ("dir", "the volume is mounted at /data", "To choose the volume, use `Storage`."),
        ("dbfilename appenddirname appendfilename", "the agent finds the data by its default name", LeaveOut),
        ("logfile", "kubectl logs only shows the server's output", LeaveOut),
        ("pidfile", "nothing reads it, and the container's file system is read-only", LeaveOut),
        ("requirepass", "it would be in previews and in the state as plain text", "Use `Password`."),
        ("masterauth masteruser primaryauth primaryuser", "replicas use the component's password", "Use `Password`."),
        ("user", "its password would be in previews and in the state as plain text", "Use `Users`."),
        ("aclfile", "there is an argument for ACL users", "Use `Users`."),
        ("rename-command", "the agent uses the original names",
            "To forbid a command, declare `Users` with rules such as \"+@all ~* &* -flushall\", and set `DefaultUser` "
                + "to false."),
        ("replicaof slaveof", "the component decides which server is the master", LeaveOut),
        ("loadmodule", "there is an argument for it", "Use `Modules`."),
        ("maxmemory", "it is a percentage of the memory limit", "Use `MaxMemoryPercent`."),
        ("maxmemory-policy", "there is an argument for it", "Use `MaxMemoryPolicy`."),
        ("appendonly appendfsync save", "existing data must be converted when it changes", "Use `Persistence`."),
        ("shutdown-timeout", "the pod's grace period fits the default", LeaveOut),
        ("shutdown-on-sigterm", "a pod must save its data when it stops", LeaveOut),
    ];

    private readonly FrozenDictionary<string, (string Why, string Fix)> _reasons;

    /// <param name="groups">Names separated by spaces, with the reason and what to do. A later group overrides an
    /// earlier one.</param>
    public ManagedDirectives(params IEnumerable<(string Names, string Why, string Fix)> groups)
    {
        var reasons = new Dictionary<string, (string Why, string Fix)>(StringComparer.OrdinalIgnoreCase);
        foreach (var (names, why, fix) in groups)
        {
            foreach (var name in names.Split(' '))
                reasons[name] = (why, fix);
        }

        _reasons = reasons.ToFrozenDictionary(StringComparer.OrdinalIgnoreCase);
    }

    /// <summary>
    /// The managed directives for servers outside a Redis Cluster, plus the component's own managed directives.
    /// </summary>
    public static ManagedDirectives Create(params IEnumerable<(string Names, string Why, string Fix)> more) => new(
    [
        .. s_always, (OfClusters, "only a Redis Cluster uses it", LeaveOut),
        (MinReplicas, "without these replicas, all writes would be refused", LeaveOut), .. more,
    ]);

    /// <summary>The directives for a Redis Cluster.</summary>
    public static ManagedDirectives OfCluster { get; } = new(
    [
        .. s_always,
        ("databases", "a Redis Cluster only has database 0", LeaveOut),
        ("cluster-enabled", "a Redis Cluster needs it", LeaveOut),
        ("cluster-config-file", "the agent finds the file by its default name", LeaveOut),
        ("cluster-port", "other pods use the default", LeaveOut),
        ("cluster-node-timeout", "there is an argument for it", "Use `NodeTimeout`."),
        ("cluster-announce-ip cluster-announce-hostname cluster-announce-port cluster-announce-tls-port "
            + "cluster-announce-bus-port", "each pod announces its own address when it starts", LeaveOut),
        ("cluster-preferred-endpoint-type", "there is an argument for it", "Use `EndpointType`."),
        ("cluster-allow-replica-migration", "a master without slots must not become a replica",
            LeaveOut),
    ]);

    /// <summary>Refuses a directive for a reason that <see cref="Find"/> has returned.</summary>
    public static void Refuse(
        string argument, string directive, (string Why, string Fix) reason, Violations violations) =>
        violations.Add(
            ArgumentErrors.UnsupportedSetting, argument,
            $"The directive \"{directive}\" isn't allowed, because {reason.Why}.", remedy: reason.Fix);

    /// <summary>
    /// The reason why a directive can't be declared, and what to do; null if the directive is allowed.
    /// </summary>
    public (string Why, string Fix)? Find(string directive) =>
        _reasons.TryGetValue(directive, out var reason) ? reason : null;
}
