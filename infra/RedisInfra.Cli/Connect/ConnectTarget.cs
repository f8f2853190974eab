using k8s.Models;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Pods;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Connect;

/// <summary>What the user wants to connect to. Null means that the option isn't set.</summary>
internal sealed record ConnectTarget(string Name, string? Pod = null, string? User = null, string? Pool = null)
{
    /// <summary>Values of the label app.kubernetes.io/name.</summary>
    public const string Redis = "redis";
    public const string Sentinel = "redis-sentinel";
    public const string Twemproxy = "twemproxy";
    public const string Zookeeper = "zookeeper";

    private const string StatsPort = "stats";

    public static string KindOf(V1Pod pod) => Label(pod, "app.kubernetes.io/name");

    /// <summary>The pods that may get commands, all of one kind, and their port without TLS.</summary>
    /// <param name="namespace">The namespace that was searched.</param>
    /// <param name="all">All pods of RedisInfra there.</param>
    /// <exception cref="DiagnosticException">The target or an option is wrong.</exception>
    public (List<V1Pod> Pods, int Port) Among(string @namespace, IReadOnlyList<V1Pod> all)
    {
        var podsByKind = all.Where(pod => Label(pod, CommonLabels.Instance) == Name).ToLookup(KindOf);
        if (podsByKind[Zookeeper].FirstOrDefault() is { } server)
        {
            throw new DiagnosticException(CommandLineErrors.UnknownName.At(
                Name, "This is a ZooKeeper ensemble, and connect only speaks the protocol of Redis.",
                remedy: $"Run `kubectl port-forward --namespace {@namespace} {server.Name()} 2181`, and connect with "
                    + "zkCli.sh."));
        }

        var hasProxies = podsByKind.Contains(Twemproxy)
            || podsByKind[Redis].Any(pod => Label(pod, "redisinfra.io/pool") != "");
        List<V1Pod> pods = [.. podsByKind[hasProxies ? Twemproxy : Redis]];
        if (pods.Count == 0 && (Pod is null || podsByKind.Count == 0))
        {
            throw new DiagnosticException(CommandLineErrors.UnknownName.At(
                Name,
                $"The namespace {@namespace} has no servers or proxies of this deployment.",
                cause: "The deployment may be stopped.",
                remedy: "Correct the name, say where the deployment is with `redisinfra connect --stack` or "
                    + "`redisinfra connect --namespace`, or deploy or start it with `up`."));
        }

        if (Pod is not null)
        {
            // Each shard of twemproxy with replicas is an instance of its own.
            bool IsOfDeployment(string instance) =>
                instance == Name || (hasProxies && instance.StartsWith($"{Name}-", StringComparison.Ordinal));
            var servers = all.Where(pod => KindOf(pod) is Redis or Sentinel or Twemproxy)
                .Where(pod => IsOfDeployment(Label(pod, CommonLabels.Instance)));
            pods = [Choose("--pod", Pod, servers.ToDictionary(pod => pod.Name()))];
        }

        var kind = KindOf(pods[0]);
        if (kind != Twemproxy && Pool is not null)
            throw InvalidOption("--pool is set, but only twemproxy has pools.", "Remove the option.");
        if (kind != Redis && User is not null)
            throw InvalidOption("--user is set, but only Redis servers have these users.", "Remove the option.");
        return (pods, kind switch
        {
            Redis => PodLayout.ServerPort,
            Sentinel => PodLayout.SentinelPort,
            _ => Choose("--pool", Pool, PoolsOf(pods[0])),
        });
    }

    public DiagnosticException InvalidOption(string text, string remedy) =>
        new(CommandLineErrors.InvalidOption.At(Name, text, remedy: remedy));

    private static string Label(V1Pod pod, string key) => pod.GetLabel(key) ?? "";

    private static Dictionary<string, int> PoolsOf(V1Pod proxy) => proxy.Containers()
        .First(container => container.Name == "nutcracker").Ports
        .Where(port => port.Name != StatsPort)
        .ToDictionary(port => port.Name, port => port.ContainerPort);

    /// <summary>
    /// The value that an option names. If the option isn't set, there must be exactly one value, which is returned.
    /// </summary>
    private T Choose<T>(string option, string? name, Dictionary<string, T> known)
    {
        if (name is null && known.Count == 1)
            return known.Values.Single();
        if (known.TryGetValue(name ?? "", out var value))
            return value;

        var choices = string.Join(", ", known.Keys.Order(StringComparer.Ordinal));
        var text = name is null ? $"{option} isn't set." : $"The deployment has no {option} {name}.";
        throw InvalidOption(text, $"Set {option} to one of these: {choices}.");
    }
}
