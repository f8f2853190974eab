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

        var deployment = DeclareDeployment(scope, proxy, dependsOn);
        var writeService = SentinelServices.Write(scope, proxy.WriteService, deployment);
        var readService = SentinelServices.Read(scope, proxy.ReadService, deployment);
        return [writeService, readService];
    }

    private static Resource DeclareDeployment(
        RedisSentinelScope scope, RedisSentinelProxyArgs proxy, Resource[] dependsOn)
    {
        var labels = Labels.ForHaProxy(scope.Name);
        var selector = Labels.HaProxySelector(scope.Name);
        Workloads.Budget(scope, "proxy-budget", scope.Layout.ProxyName, labels, selector);
        var config = SentinelConfigs.OfProxies(scope);
        var placement = scope.PlacementOf(selector) with { Surges = true };
        var spec = PodBuilder.Spec(
            scope, SentinelDefaults.ProxyGraceSeconds, placement, config, Container(scope, proxy));
        return Workloads.Proxies(
            scope, scope.Layout.ProxyName, labels, selector, scope.Spec.Proxies,
            PodBuilder.Template(scope.Args, labels, config.Annotations(), spec),
            [config.Files, .. dependsOn]);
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
