using System.Globalization;
using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Info;

namespace RedisInfra.Components;

/// <summary>Declares the proxies and their PodDisruptionBudget.</summary>
internal static class ProxyWorkload
{
    /// <param name="scope">The component's scope.</param>
    /// <param name="text">The content of nutcracker.yml.</param>
    /// <param name="dependsOn">What must exist before the proxies.</param>
    public static Resource Declare(TwemproxyScope scope, Output<string> text, Resource[] dependsOn)
    {
        var selector = scope.ProxySelector;
        var config = VersionedConfig.Create(
            scope, scope.ProxyName, selector, "nutcracker.yml", text, NutcrackerConfig.Scripts);
        var pod = new AgentPod(scope, scope.Args.Proxy.EffectiveResources, ServerKind.Proxy)
        {
            Env = [.. AgentVariables(scope)],
        };
        var placement = scope.PlacementOf(selector) with { Surges = true };
        var spec = pod.Spec(TwemproxyDefaults.ProxyGraceSeconds, placement, config, Proxy(scope));
        spec.Volumes.Add(scope.Credentials.VolumeForProxy());
        // nutcracker blocks all requests while it resolves a name. By default, an unavailable DNS server would block it
        // for 10 s.
        spec.DnsConfig = new PodDNSConfigArgs
        {
            Options = { DnsOption("timeout", "1"), DnsOption("attempts", "2") },
        };
        return Workloads.Proxies(scope, selector, scope.Args.Proxy.Replicas, config, spec, dependsOn);
    }

    private static IEnumerable<EnvVarArgs> AgentVariables(TwemproxyScope scope)
    {
        yield return Variable(PodLayout.StatsPort, scope.Args.Proxy.StatsPort.ToString(CultureInfo.InvariantCulture));
        yield return Variable(PodLayout.MbufBytes, scope.Args.Proxy.MbufBytes.ToString(CultureInfo.InvariantCulture));
        yield return ContainerBuilder.FromField(PodLayout.PodIps, "status.podIPs");
        if (!scope.HasShards)
            yield return Variable(PodLayout.RingFromFile, "true");
        if (scope.Rings.Any(ring => ring.HasReplicas))
            yield return Variable(PodLayout.ShardSentinels, ReplicatedShards.SentinelsOfAny(scope));
    }

    private static ContainerArgs Proxy(TwemproxyScope scope)
    {
        var container = new ContainerArgs
        {
            Name = "nutcracker",
            Image = scope.Args.Proxy.EffectiveImage!,
            ImagePullPolicy = $"{scope.Args.ImagePullPolicy}",
            Command = { "sh", $"{ContainerBuilder.Folder}/start.sh" },
            Env = { Variable("HOSTALIASES", PodLayout.Masters) },
            Resources = ContainerBuilder.Resources(scope.Args.Proxy.EffectiveResources),
            VolumeMounts = PodBuilder.Mounts(),
            SecurityContext = ContainerBuilder.Restricted(),
            Lifecycle = new LifecycleArgs
            {
                // The proxy continues to serve until no node sends new connections to it.
                PreStop = new LifecycleHandlerArgs
                {
                    Exec = new ExecActionArgs { Command = { "sleep", $"{TwemproxyDefaults.DrainSeconds}" } },
                },
            },
        };
        foreach (var pool in scope.Pools)
            container.Ports.Add(ContainerBuilder.Port(pool.Name, pool.PodPort));
        container.Ports.Add(ContainerBuilder.Port(ProxyServices.StatsPortName, scope.Args.Proxy.StatsPort));
        return container;
    }

    private static EnvVarArgs Variable(string name, Input<string> value) => new() { Name = name, Value = value };

    private static PodDNSConfigOptionArgs DnsOption(string name, string value) => new() { Name = name, Value = value };
}
