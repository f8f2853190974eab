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
        var spec = PodParts.Spec(
            scope, scope.Args, SentinelDefaults.ProxyGraceSeconds, scope.PlacementOf(selector), config,
            Container(scope, proxy));
        return Workloads.Proxies(
            scope, scope.Layout.ProxyName, labels, selector, scope.Spec.Proxies,
            PodParts.Template(scope.Args.Pod, labels, config.Annotations(), spec),
            [config.Files, .. dependsOn]);
    }

    private static ContainerArgs Container(RedisSentinelScope scope, RedisSentinelProxyArgs proxy) => new()
    {
        Name = "haproxy",
        Image = proxy.Image,
        ImagePullPolicy = scope.Args.ImagePullPolicy,
        Command = { "sh", $"{ContainerParts.Folder}/start.sh" },
        Ports =
        {
            ContainerParts.Port("write", ServerDefaults.Port),
            ContainerParts.Port("read", SentinelDefaults.ReadPort),
            ContainerParts.Port("live", SentinelDefaults.LivePort),
            ContainerParts.Port("ready", SentinelDefaults.ReadyPort),
        },
        Resources = ContainerParts.Resources(proxy.Resources),
        VolumeMounts = PodParts.Mounts(),
        SecurityContext = ContainerParts.Restricted(),
        StartupProbe = ContainerParts.Probe("/live", 1, 60, SentinelDefaults.LivePort),
        LivenessProbe = ContainerParts.Probe("/live", 10, 6, SentinelDefaults.LivePort),
        // Longer than the longest DownAfter and a failover: clients would only be refused meanwhile.
        ReadinessProbe = ContainerParts.Probe("/ready", 2, 40, SentinelDefaults.ReadyPort),
        Lifecycle = new LifecycleArgs
        {
            PreStop = new LifecycleHandlerArgs
            {
                Exec = ContainerParts.Script("stop.sh", SentinelDefaults.ProxyDrainSeconds),
            },
        },
    };
}
