using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Errors;

/// <summary>
/// Errors in the arguments of components. The names of arguments and of their choices are in backticks, so that they
/// can be replaced with the words of a stack file.
/// </summary>
public static class ArgumentErrors
{
    public static readonly DiagnosticDescriptor InvalidName = new(
        "RI2001",
        Text: "A name or a label isn't valid, or is reserved.",
        Cause: "",
        Remedy: "Choose another name.");

    public static readonly DiagnosticDescriptor NameTooLong = new(
        "RI2002",
        Text: "The name of a deployment or a pool is too long.",
        Cause: "The names of StatefulSets, Jobs and CronJobs are derived from it, and Kubernetes limits their length.",
        Remedy: "Shorten the name by as many characters as the message says.");

    public static readonly DiagnosticDescriptor OutOfRange = new(
        "RI2003",
        Text: "A number, an amount or a duration is out of range.",
        Cause: "",
        Remedy: "Use a value from the range that the message names.");

    public static readonly DiagnosticDescriptor UnpinnedImage = new(
        "RI2007",
        Text: "An image has no tag, or the tag \"latest\".",
        Cause: "Nodes could run different versions.",
        Remedy: "Use an exact tag or a digest.");

    public static readonly DiagnosticDescriptor UnknownChoice = new(
        "RI2010",
        Text: "A value isn't one of the choices.",
        Cause: "",
        Remedy: "Use one of the values that the message lists.");

    public static readonly DiagnosticDescriptor WeakPassword = new(
        "RI2011",
        Text: "A password is empty, or has fewer than 16 characters and isn't an output of another resource.",
        Cause: "Redis answers a million guesses a second.",
        Remedy: "Use a longer password, or leave it out to generate one. To keep a password that clients already use, "
            + "see docs/how-to/existing-passwords.md.");

    public static readonly DiagnosticDescriptor ManagedDirective = new(
        "RI2015",
        Text: "`Config` has a directive that the component sets itself, or that can't work in this topology.",
        Cause: "",
        Remedy: "Remove the directive. If there is an argument for the setting, the message names it.");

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

    public static readonly DiagnosticDescriptor Malformed = new(
        "RI2022",
        Text: "A value has the wrong form, for example an address, a path, a schedule, or an amount without its unit.",
        Cause: "",
        Remedy: "Write the value as the message shows.");

    public static readonly DiagnosticDescriptor Duplicate = new(
        "RI2026",
        Text: "A name, a path or a port that must be unique is used more than once.",
        Cause: "",
        Remedy: "Change or remove the duplicates.");

    public static readonly DiagnosticDescriptor SharedObject = new(
        "RI2030",
        Text: "Two components of a program create the same Kubernetes object.",
        Cause: "",
        Remedy: "Give the component that isn't deployed yet another name or another namespace.");

    public static readonly DiagnosticDescriptor OutsideClientsBlocked = new(
        "RI2052",
        Text: "A Service has a node port or a load balancer, but `Clients` only has pods.",
        Cause: "Clients outside of the Kubernetes cluster can't connect.",
        Remedy: "Add the addresses of these clients and of the nodes as entries with `Cidr`, or remove `Clients`.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor ProviderWithoutCluster = new(
        "RI2060",
        Text: "The component has its own Kubernetes provider, but `Kubernetes` isn't set.",
        Cause: "Passwords and commands could go to another Kubernetes cluster than the component's objects.",
        Remedy: "Set `Kubernetes` to the kubeconfig and the context of that provider. See "
            + "docs/how-to/csharp.md#the-kubernetes-cluster.");

    public static readonly DiagnosticDescriptor ClusterDiffersFromStack = new(
        "RI2061",
        Text: "`Kubernetes` differs from the stack's settings.",
        Cause: "The default Kubernetes provider follows the stack's settings, so the component would be split between "
            + "two Kubernetes clusters.",
        Remedy: "Remove `Kubernetes` and select the cluster in the stack's configuration, or pass a Kubernetes "
            + "provider with the same settings.");

    public static readonly DiagnosticDescriptor UnsupportedKubernetesSetting = new(
        "RI2062",
        Text: "The stack sets kubernetes:cluster or kubernetes:renderYamlToDirectory.",
        Cause: "The redisinfra provider can't follow this setting, so the component would be split between two "
            + "destinations.",
        Remedy: "Remove the setting, and select the cluster with kubernetes:context.");

    public static readonly DiagnosticDescriptor RetainOnDelete = new(
        "RI2063",
        Text: "The component has the option RetainOnDelete.",
        Cause: "Its resources would inherit the option, so removed shards would keep running.",
        Remedy: "Remove the option. Use Protect to prevent a deletion, and the retention policy Retain to keep the "
            + "PVCs after a deletion. See docs/how-to/production.md#protect-the-data.");

    public static readonly DiagnosticDescriptor VulnerableImage = new(
        "RI2070",
        Text: "The version in the tag of an image has a known vulnerability.",
        Cause: "",
        Remedy: "Use the version that the message names, or a newer one. See docs/reference/images.md#vulnerabilities.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor MountHidesData = new(
        "RI2073",
        Text: "A mount in `Pod.VolumeMounts` would hide the server's data or files.",
        Cause: "",
        Remedy: "Mount the volume in another folder, such as /mnt.");

    public static readonly DiagnosticDescriptor GracePeriodTooShort = new(
        "RI2074",
        Text: "`Pod.GracePeriod` is too short.",
        Cause: "A server loses writes if it is killed before it has finished its switchover and saved its data.",
        Remedy: "Use at least the time that the message names.");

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

    public static readonly DiagnosticDescriptor UnsupportedCommands = new(
        "RI2154",
        Text: "Clients use commands that twemproxy doesn't support.",
        Cause: "The proxy closes the connection when it receives such a command.",
        Remedy: "Avoid these commands, or use a RedisCluster.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor ShardsWithoutTls = new(
        "RI2156",
        Text: "Connections from clients to the proxies are encrypted, but connections to the shards aren't.",
        Cause: "The proxies run twemproxy, which doesn't support TLS.",
        Remedy: "Use a RedisCluster if all connections must be encrypted.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor UnusedVolume = new(
        "RI2252",
        Text: "The server has a volume, but no persistence.",
        Cause: "Nothing is written to the volume, and an old snapshot on the volume is loaded at every start.",
        Remedy: "Use ephemeral storage for a cache, or turn persistence on.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor SmallVolume = new(
        "RI2253",
        Text: "The files of a full server may not fit on its volume.",
        Cause: "A server with a full PVC refuses writes, and a pod that exceeds its ephemeral storage is evicted.",
        Remedy: "Declare a larger volume, or less memory.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor PasswordInAclRules = new(
        "RI2317",
        Text: "The ACL rules of a user contain a password, or make passwords unnecessary.",
        Cause: "Every user needs a password, and passwords are only stored in Secrets.",
        Remedy: "Remove these rules. Set the user's `Password`, or leave it out to generate one.");

    public static readonly DiagnosticDescriptor InvalidAclRules = new(
        "RI2318",
        Text: "The ACL rules of a user contain something that the server doesn't accept.",
        Cause: "",
        Remedy: "Write rules such as +ping, -@dangerous, +client|setname, ~key:*, %R~key:*, &channel:* or "
            + "(+@read ~other:*), on one line and without quotes.");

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

    public static readonly DiagnosticDescriptor MetricsClosed = new(
        "RI2380",
        Text: "The deployment has metrics, but no client may read them.",
        Cause: "The NetworkPolicy blocks Prometheus.",
        Remedy: "Name the namespace of Prometheus, in a stack file with "
            + "`metricsClients: [ { namespace: monitoring } ]`.",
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
        Text: "A password has fewer than 16 characters.",
        Cause: "Redis answers a million guesses a second.",
        Remedy: "Use 16 or more characters as soon as everything that uses the password can change it.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor NoPassword = new(
        "RI2396",
        Text: "Clients need no password.",
        Cause: "",
        Remedy: "Limit who can connect with `Clients`, and set a password as soon as the clients can log in. See "
            + "docs/how-to/existing-passwords.md#change-it-later.",
        Severity.Warning);

    public static readonly DiagnosticDescriptor ZookeeperBackups = new(
        "RI2708",
        Text: "Backups aren't supported for ZooKeeper.",
        Cause: "Its snapshots lack the latest changes, and a Job can't read its transaction log.",
        Remedy: "Remove `backups`, and take snapshots of the ensemble's volumes.");
}
