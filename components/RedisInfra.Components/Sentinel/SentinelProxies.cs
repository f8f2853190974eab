using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;

namespace RedisInfra.Components;

/// <summary>Declares the Deployment of the proxies.</summary>
internal static class SentinelProxies
{
    public static Resource Workload(
        RedisSentinelScope scope, RedisSentinelProxyArgs proxy, params IEnumerable<Resource> dependsOn)
    {
        var (labels, selector) = (Labels.OfHaProxy(scope.Name), Labels.HaProxySelector(scope.Name));
        Workloads.Budget(scope, "proxy-budget", scope.Layout.ProxyName, labels, selector);
        var config = SentinelConfigs.OfProxies(scope);
        var spec = PodBuilder.Spec(
            scope, scope.Args, SentinelDefaults.ProxyGraceSeconds, scope.PlacementOf(selector), config,
            Container(scope, proxy));
        return Workloads.Proxies(
            scope, scope.Layout.ProxyName, labels, selector, scope.Spec.Proxies,
            PodBuilder.Template(scope.Args.Pod, labels, config.Annotations(), spec),
            [config.Files, .. dependsOn]);
    }

    private static ContainerArgs Container(RedisSentinelScope scope, RedisSentinelProxyArgs proxy) => new()
    {
        Name = "haproxy",
        Image = proxy.Image,
        ImagePullPolicy = scope.Args.ImagePullPolicy,
        Command = { "sh", $"{ContainerBuilder.Folder}/start.sh" },
        Ports =
        {
            ContainerBuilder.Port("write", ServerDefaults.Port),
            ContainerBuilder.Port("read", SentinelDefaults.ReadPort),
            ContainerBuilder.Port("live", SentinelDefaults.LivePort),
            ContainerBuilder.Port("ready", SentinelDefaults.ReadyPort),
        },
        Resources = ContainerBuilder.Resources(proxy.Resources),
        VolumeMounts = PodBuilder.Mounts(),
        SecurityContext = ContainerBuilder.Restricted(),
        StartupProbe = ContainerBuilder.Probe("/live", 1, 60, SentinelDefaults.LivePort),
        LivenessProbe = ContainerBuilder.Probe("/live", 10, 6, SentinelDefaults.LivePort),
        // Longer than the longest DownAfter and a failover: clients would only be refused meanwhile.
        ReadinessProbe = ContainerBuilder.Probe("/ready", 2, 40, SentinelDefaults.ReadyPort),
        Lifecycle = new LifecycleArgs
        {
            PreStop = new LifecycleHandlerArgs
            {
                Exec = ContainerBuilder.Script("stop.sh", SentinelDefaults.ProxyDrainSeconds),
            },
        },
    };
}
