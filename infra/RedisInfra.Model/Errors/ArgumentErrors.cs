using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Errors;

/// <summary>
/// Errors in the arguments of components. The names of arguments and of their choices are in backticks, so that they
/// can be replaced with the words of a stack file.
/// </summary>
public static class ArgumentErrors
{
    public static readonly DiagnosticDescriptor InvalidValue = new(
        "RI2003",
        Text: "A name or a value isn't allowed: it is out of range, has the wrong form, isn't one of the choices, is "
            + "reserved, or isn't safe.",
        Cause: "",
        Remedy: "Correct the value as the message says.");

    public static readonly DiagnosticDescriptor WeakPassword = new(
        "RI2011",
        Text: "A password is empty, or has fewer than 16 characters and isn't an output of another resource.",
        Cause: "Redis answers a million guesses a second.",
        Remedy: "Use a longer password, or leave it out to generate one. To keep a password that clients already use, "
            + "see docs/how-to/secure.md#short-or-empty-passwords.");

    public static readonly DiagnosticDescriptor UnsupportedSetting = new(
        "RI2015",
        Text: "A setting, a resource option or a directive in `Config` can't work with this component, or the "
            + "component sets it itself. `Config` also refuses directives that aren't tested.",
        Cause: "",
        Remedy: "Remove the setting. If there is an alternative, the message names it.");

    public static readonly DiagnosticDescriptor Conflict = new(
        "RI2020",
        Text: "Two arguments contradict each other, or an argument has no effect because of another.",
        Cause: "",
        Remedy: "Change or remove one of the two arguments.");

    public static readonly DiagnosticDescriptor Missing = new(
        "RI2021",
        Text: "A required value is missing or empty.",
        Cause: "",
        Remedy: "Add the value.");

    public static readonly DiagnosticDescriptor Duplicate = new(
        "RI2026",
        Text: "A name, a path or a port that must be unique is used more than once, or two components create the "
            + "same Kubernetes object.",
        Cause: "",
        Remedy: "Change or remove the duplicate that isn't deployed yet.");

    public static readonly DiagnosticDescriptor ClientsBlocked = new(
        "RI2052",
        Text: "The NetworkPolicy blocks the clients of a node port, of a load balancer, or of the metrics.",
        Cause: "",
        Remedy: "Add these clients to `Clients` or `MetricsClients`.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor OutdatedOrUntestedImage = new(
        "RI2070",
        Text: "The version in the tag of an image lacks patches, or is newer than all tested versions.",
        Cause: "",
        Remedy: "Use the newest patch, and try a new version first. See docs/reference/images.md#other-versions.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor PodNeedsOwnBinding = new(
        "RI2079",
        Text: "A container or a volume in `Pod` uses a binding Secret of the same deployment.",
        Cause: "That Secret is only written when the pods are ready, so they would never start.",
        Remedy: "Connect to localhost, with a password from the Secret NAME-auth or NAME-users.");

    public static readonly DiagnosticDescriptor PoolWithoutTimeout = new(
        "RI2151",
        Text: "The pool has no timeout.",
        Cause: "An unreachable shard blocks its clients forever.",
        Remedy: "Set a timeout, or leave the argument out for the default.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor EjectionLosesWrites = new(
        "RI2152",
        Text: "The pool keeps data, and ejects shards that fail (auto_eject_hosts).",
        Cause: "While a shard is ejected, its writes go to another shard, where they aren't found afterwards. The "
            + "next change of the ring needs your consent to the loss of these keys.",
        Remedy: "Remove `EjectAfterFailures`, or use ephemeral storage if the pool is a cache.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor PoorDistribution = new(
        "RI2153",
        Text: "The pool uses `Crc32` with `Ketama`.",
        Cause: "The values of this hash cover only a small part of the ring, so nearly all keys are on one shard.",
        Remedy: "For a new pool, use `Murmur` or `Crc32a`.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor ShardsWithoutTls = new(
        "RI2156",
        Text: "Connections from clients to the proxies are encrypted, but connections to the shards aren't.",
        Cause: "The proxies run twemproxy, which doesn't support TLS.",
        Remedy: "Use a RedisCluster if all connections must be encrypted.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor SmallVolume = new(
        "RI2253",
        Text: "The files of a full server may not fit on its volume.",
        Cause: "A server with a full PVC refuses writes, and a pod that exceeds its ephemeral storage is evicted.",
        Remedy: "Declare a larger volume, or less memory. With persistence, a volume needs four times maxmemory plus "
            + "64Mi.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor NoFailureTolerated = new(
        "RI2341",
        Text: "A Sentinel set tolerates no failure.",
        Cause: "Writes stop while any member is unavailable, for example during an update.",
        Remedy: "Add members, or decrease `MinReplicasToWrite`.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor DataOnlyInPods = new(
        "RI2342",
        Text: "A deployment doesn't save its data on persistent volumes.",
        Cause: "Data is lost when the pods that have it are unavailable at once.",
        Remedy: "Use persistence on PVCs or NFS, unless the deployment is a cache.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor ProtectionDisabled = new(
        "RI2390",
        Text: "`Config` turns a protection of Redis off.",
        Cause: "",
        Remedy: "Remove the directive, unless you need it.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor UnprotectedPorts = new(
        "RI2391",
        Text: "Any pod can reach ports that need neither a password nor a certificate.",
        Cause: "The cluster bus has no password, and ZooKeeper keeps accepting plain text when it has TLS.",
        Remedy: "Set `NetworkPolicy` to true. For a Redis Cluster, `Tls` also protects the cluster bus.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor SharedCa = new(
        "RI2393",
        Text: "The certificates come from a ClusterIssuer.",
        Cause: "Servers don't check one another's names, so they trust every certificate of its CA.",
        Remedy: "Keep the NetworkPolicies, or use a CA that only signs for this deployment.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor ShortPassword = new(
        "RI2395",
        Text: "A password is empty, or has fewer than 16 characters.",
        Cause: "Redis answers a million guesses a second.",
        Remedy: "Use 16 or more characters as soon as everything that uses the password can change it: see "
            + "docs/how-to/secure.md#short-or-empty-passwords.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor NoTransactions = new(
        "RI2396",
        Text: "The rules allow writes, but not MULTI and EXEC.",
        Cause: "Redis then applies a transaction's commands one by one, while the client reports it as discarded.",
        Remedy: "Add +@transaction, or leave `Rules` out to get the default for applications.",
        Severity.Warning);
}
