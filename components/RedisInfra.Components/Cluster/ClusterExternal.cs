using System.Collections.Immutable;
using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Contract.Cluster;

namespace RedisInfra.Components;

/// <summary>
/// The Services for clients outside of the Kubernetes cluster, one for each member, and the addresses that the members
/// announce. The Services exist before the pods, so that a new member has its address before it owns slots.
/// </summary>
/// <param name="File">The file for the pods, with an <see cref="ExternalAddress"/> for each member.</param>
/// <param name="Hosts">The names and addresses of the members for these clients.</param>
/// <param name="Endpoints">"host:port" of each member for these clients, without members that leave.</param>
internal sealed record ClusterExternal(
    Output<string> File, Output<ImmutableArray<string>> Hosts, Output<ImmutableArray<string>> Endpoints)
{
    /// <summary>The number of node ports of a member: without TLS and with TLS.</summary>
    private const int PortsPerMember = 2;

    /// <summary>
    /// The maximum number of members of a shard. Node ports are reserved for all of them, so adding replicas doesn't
    /// change the ports of other shards.
    /// </summary>
    private const int MaxMembersPerShard = 1 + RedisClusterDefaults.MaxReplicasPerShard;

    /// <summary>A cluster without external clients.</summary>
    private static readonly ClusterExternal s_none = new(
        Output.Create(""), Output.Create(ImmutableArray<string>.Empty), Output.Create(ImmutableArray<string>.Empty));

    public static ClusterExternal Create(ClusterScope scope)
    {
        if (scope.Args.External is not { } args)
            return s_none;
        return args.Type == RedisServiceType.NodePort ? WithNodePorts(scope, args) : WithLoadBalancers(scope, args);
    }

    /// <summary>The node port of a member without TLS. Its TLS port is one higher.</summary>
    public static int NodePortOf(RedisClusterArgs args, int firstPort, ClusterMember member)
    {
        var membersPerShard = args.Workload == RedisWorkload.Single ? args.MembersPerShard : MaxMembersPerShard;
        var position = (member.Shard * membersPerShard) + member.Index;
        return firstPort + (PortsPerMember * position);
    }

    private static ClusterExternal WithLoadBalancers(ClusterScope scope, RedisExternalArgs args)
    {
        var services = scope.Layout.Members.ToDictionary(
            member => member.Pod, member => Client(scope, args, member, PortsOf(scope).ServicePorts()));
        var addresses = LoadBalancerAddresses.Create(scope, services);
        var port = PortsOf(scope).ClientPort(ServerDefaults.Port);

        var file = addresses.Apply(
            known => MemberLists.Write(known.Select(address => new ExternalAddress(address.Service, address.Host))));
        var hosts = addresses.Apply(known => known.Select(address => address.Host).ToImmutableArray());
        var endpoints = addresses.Apply(known => known
            .Where(address => services.ContainsKey(address.Service))
            .Select(address => $"{address.Host}:{port}")
            .ToImmutableArray());
        return new ClusterExternal(file, hosts, endpoints);
    }

    private static ClusterExternal WithNodePorts(ClusterScope scope, RedisExternalArgs args)
    {
        var host = scope.Namespace.Apply(_ => args.Host!.ToOutput());
        var addresses = new List<Output<ExternalAddress>>();
        var clientPorts = new List<int>();
        foreach (var member in scope.Layout.Members)
        {
            var port = NodePortOf(scope.Args, args.FirstNodePort!.Value, member);
            Client(scope, args, member, args.WithNodePorts(Ports(scope, port)));
            var inner = DeclareInternalService(scope, member, Ports(scope, port));
            addresses.Add(Output.Tuple(host, inner.Spec).Apply(
                pair => new ExternalAddress(member.Pod, pair.Item1, pair.Item2?.ClusterIP, port, port + 1)));
            clientPorts.Add(PortsOf(scope).ClientPort(port));
        }

        var file = Output.All(addresses).Apply(known => MemberLists.Write(known));
        var hosts = host.Apply(name => ImmutableArray.Create(name));
        var endpoints = host.Apply(name => clientPorts.Select(port => $"{name}:{port}").ToImmutableArray());
        return new ClusterExternal(file, hosts, endpoints);
    }

    private static IEnumerable<ServicePortArgs> Ports(ClusterScope scope, int number) =>
        PortsOf(scope).ServicePorts(number: number, plain: ServerDefaults.Port, secure: ServerDefaults.TlsPort);

    private static ServerPorts PortsOf(ClusterScope scope) => ServerPorts.With(scope.Args.Tls);

    private static Service Client(
        ClusterScope scope, RedisExternalArgs args, ClusterMember member, IEnumerable<ServicePortArgs> ports)
    {
        var service = ServiceBuilder.Client(
            args.ServiceWith(scope.Args.Service.IpFamilyPolicy), scope.Meta(member.Pod, scope.LabelsOf("external")),
            SelectorOf(scope, member), ports);
        return Declare(scope, "external", member, service);
    }

    /// <summary>
    /// A Service for the other members. Replicas connect to the port that their master announces, which is its node
    /// port here. The cluster bus isn't reachable from outside.
    /// </summary>
    private static Service DeclareInternalService(
        ClusterScope scope, ClusterMember member, IEnumerable<ServicePortArgs> ports)
    {
        var args = new RedisServiceArgs { IpFamilyPolicy = scope.Args.Service.IpFamilyPolicy, IsEarly = true };
        var busPorts = ClusterIps.BusPorts.Select(
            port => ServiceBuilder.Port($"bus-{port}", port, RedisClusterDefaults.BusPort));
        var service = ServiceBuilder.Client(
            args, scope.Meta($"{member.Pod}-inner", scope.LabelsOf("inner")),
            Labels.WithoutName(SelectorOf(scope, member)), ports.Concat(busPorts));
        return Declare(scope, "inner", member, service);
    }

    private static Dictionary<string, string> SelectorOf(ClusterScope scope, ClusterMember member) =>
        ServiceBuilder.SelectPod(scope.Selector, member.Pod);

    private static Service Declare(ClusterScope scope, string role, ClusterMember member, ServiceArgs service)
    {
        var podNumber = member.Pod[(scope.Name.Length + 1)..];
        return new Service(scope.ChildName($"{role}-{podNumber}"), service, scope.Child());
    }
}
