using System.Globalization;
using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;

namespace RedisInfra.Components;

/// <summary>Declares the proxies and their PodDisruptionBudget.</summary>
internal static class ProxyWorkload
{
    /// <summary>
    /// The file with the masters of shards with replicas. nutcracker resolves the name of a server for each new
    /// connection, and the C library first looks up names without dots in this file. follow.pl writes it.
    /// </summary>
    private const string Aliases = "/run/redisinfra/masters";

    public static Resource Workload(
        TwemproxyScope scope, VersionedConfig config, params IEnumerable<Resource> dependsOn)
    {
        var (labels, selector) = (Labels.OfProxy(scope.Name), Labels.ProxySelector(scope.Name));
        Workloads.Budget(scope, "proxy-budget", scope.Layout.ProxyName, labels, selector);
        var spec = PodParts.Spec(
            scope, scope.Args, TwemproxyDefaults.ProxyGraceSeconds, scope.PlacementOf(selector), config, volumes: [],
            [Proxy(scope)]);
        spec.Volumes.Add(scope.Logins.OfProxies());
        spec.InitContainers.Add(Container(scope, "check", "sh", $"{ContainerParts.Folder}/check.sh"));
        // nutcracker blocks all requests while it resolves a name. By default, an unavailable DNS server would block it
        // for 10 s.
        spec.DnsConfig = new PodDNSConfigArgs
        {
            Options = { DnsOption("timeout", "1"), DnsOption("attempts", "2") },
        };
        return Workloads.Proxies(
            scope, scope.Layout.ProxyName, labels, selector, scope.Spec.Proxies,
            PodParts.Template(scope.Args.Pod, labels, config.Annotations(), spec),
            [config.Files, .. dependsOn]);
    }

    private static ContainerArgs Proxy(TwemproxyScope scope)
    {
        var container = Container(
            scope, "nutcracker", "perl", $"{ContainerParts.Folder}/health.pl", "sh",
            $"{ContainerParts.Folder}/start.sh");
        foreach (var ring in scope.Spec.Rings)
            container.Ports.Add(ContainerParts.Port(ring.Name, ring.Port));
        container.Ports.Add(ContainerParts.Port(ProxyServices.StatsPortName, scope.Spec.StatsPort));
        container.Env.Add(Variable("PROXY_STATS_PORT", scope.Spec.StatsPort.ToString(CultureInfo.InvariantCulture)));
        container.Env.Add(Variable("PROXY_MBUF_BYTES", scope.Spec.MbufBytes.ToString(CultureInfo.InvariantCulture)));
        container.Env.Add(ContainerParts.FromField("POD_IPS", "status.podIPs"));
        if (scope.Layout.Rings.Any(ring => ring.HasReplicas))
        {
            container.Env.Add(Variable("HOSTALIASES", Aliases));
            container.Env.Add(Variable(
                "PROXY_SENTINELS", ReplicatedShards.Sentinels.ToString(CultureInfo.InvariantCulture)));
            container.Env.Add(new EnvVarArgs { Name = "PROXY_DOMAIN", Value = scope.NamespaceDomain });
        }

        container.StartupProbe = ContainerParts.Probe("/live", periodSeconds: 1, failureThreshold: 60);
        container.LivenessProbe = ContainerParts.Probe("/live", periodSeconds: 10, failureThreshold: 6);
        container.ReadinessProbe = ContainerParts.Probe("/ready", periodSeconds: 5, failureThreshold: 2);
        container.Lifecycle = new LifecycleArgs
        {
            // The proxy continues to serve until no node sends new connections to it.
            PreStop = new LifecycleHandlerArgs
            {
                Exec = new ExecActionArgs { Command = { "sleep", $"{TwemproxyDefaults.DrainSeconds}" } },
            },
        };
        return container;
    }

    private static ContainerArgs Container(TwemproxyScope scope, string name, params string[] command) => new()
    {
        Name = name,
        Image = scope.Args.Proxy.Image!,
        ImagePullPolicy = scope.Args.ImagePullPolicy,
        Command = command,
        Resources = ContainerParts.Resources(scope.Args.Proxy.Resources),
        VolumeMounts = PodParts.Mounts(Logins.Mount()),
        SecurityContext = ContainerParts.Restricted(),
    };

    private static EnvVarArgs Variable(string name, string value) => new() { Name = name, Value = value };

    private static PodDNSConfigOptionArgs DnsOption(string name, string value) => new() { Name = name, Value = value };
}
