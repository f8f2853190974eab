using System.Collections;
using System.Reflection;
using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;

namespace RedisInfra.Components.Tests.Harness;

/// <summary>What the tests of all components' arguments have in common.</summary>
internal static class ArgsChanges
{
    private static readonly Dictionary<string, Action<RedisResourcesArgs>> s_resources = new()
    {
        ["Memory"] = resources => resources.Memory = "2Gi",
        ["Cpu"] = resources => resources.Cpu = "700m",
        ["CpuLimit"] = resources => resources.CpuLimit = "2",
    };

    private static readonly Dictionary<string, Action<RedisServiceArgs>> s_services = new()
    {
        ["Type"] = service => service.Type = RedisServiceType.LoadBalancer,
        ["Annotations"] = service => service.Annotations = new InputMap<string> { ["a"] = "b" },
        ["NodePort"] = service => (service.Type, service.NodePort) = (RedisServiceType.NodePort, 30379),
        ["InternalLoadBalancer"] = service => (service.Type, service.InternalLoadBalancer) =
            (RedisServiceType.LoadBalancer, RedisInternalLoadBalancer.Azure),
        ["LoadBalancerClass"] = service =>
            (service.Type, service.LoadBalancerClass) = (RedisServiceType.LoadBalancer, "example.org/nlb"),
        ["IpFamilyPolicy"] = service => service.IpFamilyPolicy = RedisIpFamilyPolicy.RequireDualStack,
        ["ClientAffinity"] = service => service.ClientAffinity = TimeSpan.FromHours(3),
    };

    private static readonly Dictionary<string, Action<RedisPodArgs>> s_pods = new()
    {
        ["Labels"] = pod => pod.Labels = new InputMap<string> { ["a"] = "b" },
        ["Annotations"] = pod => pod.Annotations = new InputMap<string> { ["a"] = "b" },
        ["NodeSelector"] = pod => pod.NodeSelector = new InputMap<string> { ["a"] = "b" },
        ["Tolerations"] = pod => pod.Tolerations = [new() { Key = "dedicated", Operator = "Exists" }],
        ["PriorityClass"] = pod => pod.PriorityClass = "high",
        ["UserId"] = pod => pod.UserId = 1001,
        ["GroupId"] = pod => pod.GroupId = 1001,
        ["Affinity"] = pod => pod.Affinity = new() { NodeAffinity = new NodeAffinityArgs() },
        ["RuntimeClass"] = pod => pod.RuntimeClass = "gvisor",
        ["ServiceAccount"] = pod => pod.ServiceAccount = "own",
        ["ServiceAccountAnnotations"] = pod => pod.ServiceAccountAnnotations = new() { ["a"] = "b" },
        ["StartTimeout"] = pod => pod.StartTimeout = TimeSpan.FromMinutes(30),
        ["GracePeriod"] = pod => pod.GracePeriod = TimeSpan.FromMinutes(9),
        ["Sidecars"] = pod => pod.Sidecars = [new() { Name = "logs", Image = "logs:1" }],
        ["InitContainers"] = pod => pod.InitContainers = [new() { Name = "fetch", Image = "fetch:1" }],
        ["Env"] = pod => pod.Env = [new() { Name = "TZ", Value = "UTC" }],
        ["Volumes"] = pod => pod.Volumes = [new() { Name = "more", EmptyDir = new EmptyDirVolumeSourceArgs() }],
        ["VolumeMounts"] = pod => pod.VolumeMounts = [new() { Name = "tmp", MountPath = "/mnt" }],
    };

    private static Dictionary<string, RedisTlsArgs> Tls => new()
    {
        ["SecretName"] = new() { SecretName = "certificates" },
        ["PlainText"] = new() { PlainText = true },
        ["ClientCertificates"] = new() { SecretName = "certificates", ClientCertificates = true },
        ["Issuer"] = new() { Issuer = "company" },
        ["IssuerKind"] = new() { Issuer = "company", IssuerKind = "ClusterIssuer" },
        ["IssuerGroup"] = new() { Issuer = "company", IssuerGroup = "issuers.example" },
        ["Names"] = new() { Names = { "cache.example.com" } },
        ["Validity"] = new() { Validity = TimeSpan.FromDays(90) },
        ["Revision"] = new() { Revision = "2" },
        ["NextRevision"] = new() { NextRevision = "2" },
    };

    private static readonly Dictionary<string, Action<RedisInfraArgs>> s_components = new()
    {
        ["Clients"] = args => args.Clients = [new RedisClientArgs { Cidr = "10.0.0.0/8" }],
        ["NetworkPolicy"] = args => args.NetworkPolicy = false,
        ["CreateNamespace"] = args => args.CreateNamespace = true,
        ["Placement.TopologySpread"] = args => args.Placement.TopologySpread = [new() { TopologyKey = "zone" }],
        ["Stopped"] = args => args.Stopped = true,
        ["Name"] = args => args.Name = "other",
        ["PasswordSecret"] = args => args.PasswordSecret = new() { Name = "shop", Key = "redis" },
        ["Labels"] = args => args.Labels.Add("team", "shop"),
        ["Namespace"] = args => args.Namespace = "data",
        ["ImagePullPolicy"] = args => args.ImagePullPolicy = RedisImagePullPolicy.Always,
        ["ImagePullSecrets"] = args => args.ImagePullSecrets = "registry",
    };

    private static readonly Dictionary<string, Action<RedisServerTopologyArgs>> s_servers = new()
    {
        ["MetricsClients"] = args => (args.Monitoring, args.MetricsClients) =
            (new RedisMonitoringArgs(), [new RedisClientArgs { Namespace = "monitoring" }]),
        ["Image"] = args => args.Image = "redis:7.2.5",
        ["Engine"] = args => args.Engine = RedisEngine.Valkey,
        ["Server.MemoryGuard"] = args => args.Server.MemoryGuard = false,
        ["Server.MaxMemoryPercent"] = args => args.Server.MaxMemoryPercent = 70,
        ["Server.MaxMemoryPolicy"] = args => args.Server.MaxMemoryPolicy = RedisMaxMemoryPolicy.AllKeysLru,
        ["Server.Cache"] = args => args.Server.Cache = true,
        ["Server.AllowDataLoss"] = args => args.Server.AllowDataLoss = ["change-0123abcd"],
        ["Password"] = args => args.Password = "another-password",
        ["PreviousPassword"] = args => args.PreviousPassword = "another-password",
        ["AllowWeakPasswords"] = args => (args.AllowWeakPasswords, args.Password) = (true, "another-password"),
        ["DefaultUser"] = args => (args.DefaultUser, args.Users) =
            (false, [new RedisUserArgs { Name = "app", Rules = "~* +@read" }]),
        ["Users"] = args => args.Users = [new RedisUserArgs { Name = "app", Rules = "~* +@read" }],
        ["BindingAnnotations"] = args => args.BindingAnnotations.Add("example.org/copy", "shop"),
        ["SystemUsersRevision"] = args => args.SystemUsersRevision = "2",
        ["Server.Config"] = args => args.Server.Config = new InputMap<string> { ["slowlog-max-len"] = "1" },
        ["Server.UnsupportedConfig"] = args =>
            args.Server.UnsupportedConfig = new InputMap<string> { ["search-timeout"] = "1" },
        ["Server.Modules"] = args => args.Server.Modules = [new RedisModule("/modules/a.so")],
        ["Monitoring"] = args => args.Monitoring = new RedisMonitoringArgs(),
        ["Backups"] = args => args.Backups = Backups.ArgsTests.Usual(),
        ["Server.Restore"] = args => args.Server.Restore = Backups.RestoreTests.Usual(),
    };

    /// <summary>A change of each argument that all components have, by its path.</summary>
    public static IEnumerable<KeyValuePair<string, Action<T>>> OfComponents<T>()
        where T : RedisInfraArgs =>
        s_components.Select(change => new KeyValuePair<string, Action<T>>(change.Key, change.Value));

    /// <summary>The same, and a change of each argument that all servers have.</summary>
    public static IEnumerable<KeyValuePair<string, Action<T>>> OfServers<T>()
        where T : RedisServerTopologyArgs =>
        s_servers.Select(change => new KeyValuePair<string, Action<T>>(change.Key, change.Value))
            .Concat(OfTls<T>((args, tls) => args.Tls = tls)).Concat(OfComponents<T>()).Concat(OfTakeover<T>());

    /// <summary>A change of each argument for takeovers.</summary>
    public static IEnumerable<KeyValuePair<string, Action<T>>> OfTakeover<T>() where T : RedisTopologyArgs =>
    [
        new("Takeover", args => args.Takeover = new() { Service = "old" }),
        new("ServiceAliases", args => args.ServiceAliases = ["old"]),
        new("KeepServices", args => (args.KeepServices, args.ServiceAliases) = (true, ["older"])),
    ];

    /// <summary>A change of each TLS setting, by its path.</summary>
    public static IEnumerable<KeyValuePair<string, Action<T>>> OfTls<T>(Action<T, RedisTlsArgs> set) =>
        Tls.Keys.Select(key => new KeyValuePair<string, Action<T>>($"Tls.{key}", args => set(args, Tls[key])));

    /// <summary>A change of each argument of a group that several components have, by its path.</summary>
    public static IEnumerable<KeyValuePair<string, Action<T>>> Of<T>(string path, Func<T, RedisResourcesArgs> group) =>
        Of(path, group, s_resources);

    /// <inheritdoc cref="Of{T}(string,Func{T,RedisResourcesArgs})"/>
    public static IEnumerable<KeyValuePair<string, Action<T>>> Of<T>(string path, Func<T, RedisServiceArgs> group) =>
        Of(path, group, s_services);

    /// <inheritdoc cref="Of{T}(string,Func{T,RedisResourcesArgs})"/>
    public static IEnumerable<KeyValuePair<string, Action<T>>> Of<T>(string path, Func<T, RedisPodArgs> group) =>
        Of(path, group, s_pods);

    /// <summary>A change of each argument of the agent.</summary>
    public static IEnumerable<KeyValuePair<string, Action<T>>> OfAgent<T>(Func<T, RedisAgentArgs> agent) =>
    [
        .. Of("Agent.Resources", (T args) => agent(args).Resources),
        new("Agent.Image", args => agent(args).Image = "mirror.example/dotnet:10.0.1"),
        new("Agent.HangTimeout", args => agent(args).HangTimeout = TimeSpan.FromMinutes(5)),
    ];

    /// <summary>Every argument by its path: "Pod.Labels".</summary>
    public static IEnumerable<string> Paths(Type type, string prefix = "") => type
        .GetProperties(BindingFlags.Public | BindingFlags.Instance)
        .Where(property => property.DeclaringType!.IsSubclassOf(typeof(ResourceArgs)))
        .SelectMany(property => property.PropertyType.IsSubclassOf(typeof(ResourceArgs))
            // These have tests of their own.
            && property.PropertyType != typeof(RedisMonitoringArgs) && property.PropertyType != typeof(AffinityArgs)
            && property.PropertyType != typeof(RedisTakeoverArgs)
            && property.PropertyType != typeof(RedisSecretKeyArgs)
            && !property.PropertyType.IsSubclassOf(typeof(RedisJobArgs))
            ? Paths(property.PropertyType, $"{prefix}{property.Name}.")
            : [prefix + property.Name])
        .Where(path => path != "Placement.SpreadMasters" || type == typeof(RedisClusterArgs) || prefix != "")
        // A single server has nothing to spread.
        .Where(path => type != typeof(RedisStandaloneArgs)
            || path is not ("Placement.Spread" or "Placement.TopologyKey" or "Placement.FaultTolerance"));

    /// <summary>All that a program declared.</summary>
    public static string Declared(ClusterRun run) => string.Join("---\n", run.Mocks.Requests
        .OrderBy(request => request.Name, StringComparer.Ordinal)
        .ThenBy(request => request.Type, StringComparer.Ordinal)
        .Select(request => $"{request.Type} {request.Name}\n{ManifestYaml.Write(request.Inputs)}"));

    /// <summary>Fails unless the two programs declare different things.</summary>
    public static void AssertDiffer(ClusterRun before, ClusterRun after)
    {
        Assert.NotEqual(Resources(before), Resources(after));

        static List<string> Resources(ClusterRun run) =>
        [
            .. run.Mocks.Requests
                .Select(request => $"{request.Type} {request.Name} {ManifestYaml.WriteJson(request.Inputs)}")
                .Order(StringComparer.Ordinal),
        ];
    }

    /// <summary>
    /// Each StatefulSet has a digest at one topology resource, and that is another one just when its pods roll.
    /// </summary>
    public static void CheckDigests(ClusterRun before, ClusterRun after)
    {
        var (old, changed) = (Digests(before), Digests(after));
        Assert.Equal(Templates(before).Keys.Order(), old.Keys.Order());
        Assert.Equal(Templates(after).Keys.Order(), changed.Keys.Order());
        foreach (var (name, template) in Templates(after))
        {
            if (Templates(before).TryGetValue(name, out var former))
                Assert.Equal(former == template, old[name] == changed[name]);
        }
    }

    private static IEnumerable<KeyValuePair<string, Action<T>>> Of<T, TGroup>(
        string path, Func<T, TGroup> group, Dictionary<string, Action<TGroup>> changes) =>
        changes.Select(change => new KeyValuePair<string, Action<T>>(
            $"{path}.{change.Key}", args => change.Value(group(args))));

    private static Dictionary<string, string> Templates(ClusterRun run) => run.Mocks.Requests
        .Where(request => request.Type == "kubernetes:apps/v1:StatefulSet")
        .ToDictionary(
            request => (string)((IDictionary)request.Inputs["metadata"])["name"]!,
            request => ManifestYaml.WriteJson(((IDictionary)request.Inputs["spec"])["template"]!));

    /// <summary>The digests of the pod templates that a topology gets, by the names of their StatefulSets.</summary>
    private static Dictionary<string, string> Digests(ClusterRun run) => run.Mocks.Requests
        .Where(request => request.Type == "redisinfra:index:Topology" && request.Inputs.ContainsKey("workloads"))
        .SelectMany(request => (IReadOnlyDictionary<string, object>)request.Inputs["workloads"])
        .ToDictionary(digest => digest.Key, digest => (string)digest.Value);

    /// <summary>The changes of the access from outside of the Kubernetes cluster.</summary>
    public static Dictionary<string, Action<T>> OfExternal<T>(Action<T, RedisExternalArgs> set) => new()
    {
        ["External.Type"] = args => set(args, new()),
        ["External.Annotations"] = args => set(args, new() { Annotations = { ["a"] = "b" } }),
        ["External.InternalLoadBalancer"] = args =>
            set(args, new() { InternalLoadBalancer = RedisInternalLoadBalancer.Gcp }),
        ["External.LoadBalancerClass"] = args => set(args, new() { LoadBalancerClass = "example.org/nlb" }),
        ["External.Host"] = args => set(args, OnNodes(30400)),
        ["External.FirstNodePort"] = args => set(args, OnNodes(30500)),
    };

    private static RedisExternalArgs OnNodes(int first) =>
        new() { Type = RedisServiceType.NodePort, Host = "nodes.example", FirstNodePort = first };
}
