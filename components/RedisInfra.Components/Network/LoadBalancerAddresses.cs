using System.Collections.Immutable;
using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using RedisInfra.Model.Network;

namespace RedisInfra.Components;

/// <summary>
/// Waits until load balancers have given an address to each of the given Services, whether or not their pods exist.
/// </summary>
internal sealed class LoadBalancerAddresses(
    string name, SpecArgs<LoadBalancerAddressesSpec> args, CustomResourceOptions options)
    : RedisInfraResource<LoadBalancerAddresses, SpecArgs<LoadBalancerAddressesSpec>>(name, args, options)
{
    /// <summary>
    /// The addresses of all Services. A Service that is no longer declared is included until it is deleted, because its
    /// pods still use its address.
    /// </summary>
    [Output("addresses")]
    public Output<ImmutableArray<ServiceAddress>> Addresses { get; private set; } = null!;

    /// <summary>Declares the addresses of a component's Services, which are given by their names.</summary>
    internal static Output<ImmutableArray<ServiceAddress>> Create(
        ComponentScope scope, Dictionary<string, Service> services)
    {
        var uids = Output.All(services.Select(service =>
            service.Value.Metadata.Apply(metadata => KeyValuePair.Create(service.Key, metadata?.Uid ?? ""))));
        var spec = uids.Apply(pairs => new LoadBalancerAddressesSpec(pairs.ToDictionary()));
        var resource = new LoadBalancerAddresses(
            scope.ChildName("addresses"), new(spec) { Kubernetes = scope.Kubernetes },
            scope.Child([.. services.Values]));
        // In unit tests of a program, there are no addresses.
        return resource.Addresses.Apply(addresses => addresses.IsDefault ? [] : addresses);
    }
}

/// <summary>The address that a load balancer has given to a Service.</summary>
[OutputType]
internal sealed class ServiceAddress
{
    [OutputConstructor]
    private ServiceAddress(string service, string host)
    {
        Service = service;
        Host = host;
    }

    /// <summary>The name of the Service.</summary>
    public string Service { get; }

    /// <summary>An IP address, or the DNS name of the load balancer.</summary>
    public string Host { get; }
}
