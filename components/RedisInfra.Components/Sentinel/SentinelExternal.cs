using System.Collections.Immutable;
using Pulumi;
using Pulumi.Kubernetes.Core.V1;

namespace RedisInfra.Components;

/// <summary>
/// The Service for clients outside of the Kubernetes cluster. It leads to the master through the proxies. It exists
/// before the pods, so that their certificate contains its address.
/// </summary>
/// <param name="Hosts">The Service's host name or address for external clients; empty without such a Service.</param>
/// <param name="Port">The Service's port for external clients; 0 without such a Service.</param>
internal sealed record SentinelExternal(Output<ImmutableArray<string>> Hosts, int Port)
{
    /// <summary>"host:port"; "" without such a Service.</summary>
    public Output<string> Endpoint => Hosts.Apply(hosts => string.Join(',', hosts.Select(host => $"{host}:{Port}")));

    public static SentinelExternal Create(RedisSentinelScope scope)
    {
        if (scope.Args.External is not { } args)
            return new SentinelExternal(Output.Create(ImmutableArray<string>.Empty), 0);

        var name = scope.ExternalName;
        var openPorts = ServerPorts.With(scope.Args.Tls);
        var plainPort = args.FirstNodePort ?? ServerDefaults.Port;
        var ports = openPorts.ServicePorts(
            number: plainPort, plain: ServerDefaults.Port, secure: SentinelDefaults.WriteTlsPort);
        var serviceArgs = ServiceBuilder.Client(
            args.ServiceWith(scope.Args.Proxy!.WriteService.IpFamilyPolicy),
            scope.Meta(name, Labels.ForPods(scope.ProxySelector)), Labels.WithoutName(scope.ProxySelector),
            args.WithNodePorts(ports));
        var service = new Service(scope.ChildName("external"), serviceArgs, scope.Child());

        var clientPort = openPorts.ClientPort(plainPort);
        if (args.Host is { } declaredHost)
        {
            var host = scope.Namespace.Apply(_ => declaredHost.ToOutput());
            return new SentinelExternal(host.Apply(known => ImmutableArray.Create(known)), clientPort);
        }

        var hosts = LoadBalancerAddresses.Create(scope, new() { [name] = service })
            .Apply(addresses => addresses.Select(address => address.Host).ToImmutableArray());
        return new SentinelExternal(hosts, clientPort);
    }
}
