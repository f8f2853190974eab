using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;

namespace RedisInfra.Components;

/// <summary>Declares the proxies and their Services.</summary>
internal static class SentinelProxies
{
    /// <param name="scope">The component's scope.</param>
    /// <param name="dependsOn">
    /// Resources that must exist first. They include the servers, because a proxy is only ready when it finds a working
    /// member.
    /// </param>
    /// <returns>The Services for writes and for reads; none if no proxies are declared.</returns>
    public static Resource[] Declare(RedisSentinelScope scope, params Resource[] dependsOn)
    {
        if (scope.Args.Proxy is not { } proxy)
            return [];

        var config = SentinelConfigs.OfProxies(scope);
        var placement = scope.PlacementOf(scope.ProxySelector) with { Surges = true };
        var pod = PodBuilder.Spec(
            scope, SentinelDefaults.ProxyGraceSeconds, placement, config, Container(scope, proxy));
        var deployment = Workloads.Proxies(scope, scope.ProxySelector, proxy.Replicas, config, pod, dependsOn);
        var writeService = SentinelServices.Write(scope, proxy.WriteService, deployment);
        var readService = SentinelServices.Read(scope, proxy.ReadService, deployment);
        return [writeService, readService];
    }

    private static ContainerArgs Container(RedisSentinelScope scope, RedisSentinelProxyArgs proxy) => new()
    {
        Name = "haproxy",
        Image = proxy.Image,
        ImagePullPolicy = $"{scope.Args.ImagePullPolicy}",
        Command = { "sh", $"{ContainerBuilder.Folder}/start.sh" },
        Ports =
        {
            ContainerBuilder.Port("write", ServerDefaults.Port),
            ContainerBuilder.Port("read", SentinelDefaults.ReadPort),
            ContainerBuilder.Port("live", SentinelDefaults.LivePort),
            ContainerBuilder.Port("ready", SentinelDefaults.ReadyPort),
        },
        Resources = ContainerBuilder.Resources(proxy.EffectiveResources),
        VolumeMounts = PodBuilder.Mounts(),
        SecurityContext = ContainerBuilder.Restricted(),
        StartupProbe = ContainerBuilder.Probe(
            "/live", periodSeconds: 1, failureThreshold: 60, SentinelDefaults.LivePort),
        LivenessProbe = ContainerBuilder.Probe(
            "/live", periodSeconds: 10, failureThreshold: 6, SentinelDefaults.LivePort),
        // The probe fails only after more than the longest DownAfter plus a failover. Removing the proxy from its
        // Services earlier would only refuse clients.
        ReadinessProbe = ContainerBuilder.Probe(
            "/ready", periodSeconds: 2, failureThreshold: 40, SentinelDefaults.ReadyPort),
        Lifecycle = new LifecycleArgs
        {
            PreStop = new LifecycleHandlerArgs
            {
                Exec = ContainerBuilder.Script("stop.sh", SentinelDefaults.ProxyDrainSeconds),
            },
        },
    };
}
