using System.Collections.Immutable;
using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Model.Cluster.Members;

namespace RedisInfra.Components;

/// <summary>
/// The Services for clients outside of the Kubernetes cluster, one for each member, and what members report of them.
/// They exist before the pods, so that a new member has its address before it owns slots.
/// </summary>
/// <param name="File">The file for the pods, with an <see cref="ExternalAddress"/> for each member.</param>
/// <param name="Hosts">The names and addresses of the members for these clients.</param>
/// <param name="Endpoints">The same with ports, without members that leave.</param>
internal sealed record ClusterExternal(
    Output<string> File, Output<ImmutableArray<string>> Hosts, Output<ImmutableArray<string>> Endpoints)
{
    /// <summary>The number of node ports of a member: without TLS and with TLS.</summary>
    private const int PortsPerMember = 2;

    /// <summary>The maximum number of members of a shard, so that more replicas don't change other ports.</summary>
    private const int MembersPerShard = 1 + RedisClusterDefaults.MaxReplicasPerShard;

    /// <summary>A cluster without external clients.</summary>
    private static readonly ClusterExternal s_none = new(
        Output.Create(""), Output.Create(ImmutableArray<string>.Empty), Output.Create(ImmutableArray<string>.Empty));

    public static ClusterExternal Create(ClusterScope scope) => scope.Args.External switch
    {
        null => s_none,
        { Type: RedisServiceType.NodePort } args => OnNodes(scope, args),
        var args => Balanced(scope, args),
    };

    /// <summary>The node port of a member without TLS. With TLS, it is the next one.</summary>
    public static int NodePortOf(RedisClusterSpec spec, int first, ClusterMember member) => first + PortsPerMember
        * (member.Shard * (spec.Workload == RedisWorkload.Single ? spec.MembersPerShard : MembersPerShard)
            + member.Index);

    private static ClusterExternal Balanced(ClusterScope scope, RedisExternalArgs args)
    {
        var services = scope.Layout.Members.ToDictionary(
            member => member.Pod, member => Client(scope, args, member, PortsOf(scope).OfService()));
        var addresses = LoadBalancerAddresses.Create(scope, services);
        var port = PortsOf(scope).ForService(ServerDefaults.Port);
        return new ClusterExternal(
            addresses.Apply(
                all => MemberLists.Write(all.Select(found => new ExternalAddress(found.Service, found.Host)))),
            addresses.Apply(all => all.Select(one => one.Host).ToImmutableArray()),
            addresses.Apply(all => all.Where(one => services.ContainsKey(one.Service))
                .Select(one => $"{one.Host}:{port}").ToImmutableArray()));
    }

    private static ClusterExternal OnNodes(ClusterScope scope, RedisExternalArgs args)
    {
        var host = scope.Namespace.Apply(_ => args.Host!.ToOutput());
        var members = scope.Layout.Members.Select(
            member => (Member: member, Port: NodePortOf(scope.Spec, args.FirstNodePort!.Value, member))).ToList();
        var addresses = new List<Output<ExternalAddress>>();
        foreach (var (member, port) in members)
        {
            Client(scope, args, member, args.Published(Ports(scope, port)));
            var service = Inner(scope, member, Ports(scope, port));
            addresses.Add(Output.Tuple(host, service.Spec).Apply(
                pair => new ExternalAddress(member.Pod, pair.Item1, pair.Item2?.ClusterIP, port, port + 1)));
        }

        return new ClusterExternal(
            Output.All(addresses).Apply(all => MemberLists.Write(all)),
            host.Apply(name => ImmutableArray.Create(name)),
            host.Apply(name => members.Select(one => $"{name}:{PortsOf(scope).ForService(one.Port)}")
                .ToImmutableArray()));
    }

    private static IEnumerable<ServicePortArgs> Ports(ClusterScope scope, int number) => PortsOf(scope).OfService(
        number: number, plain: ServerDefaults.Port, secure: ServerDefaults.Port + 1);

    private static ServerPorts PortsOf(ClusterScope scope) => ServerPorts.With(scope.Args.Tls);

    private static Service Client(
        ClusterScope scope, RedisExternalArgs args, ClusterMember member, IEnumerable<ServicePortArgs> ports) =>
        Declare(scope, "external", member, member.Pod, args.ServiceWith(scope.Args.Service.IpFamilyPolicy), ports);

    /// <summary>
    /// A Service for the other members. Replicas connect to the port that their master reports, which is its node port
    /// here. The cluster bus isn't reachable from outside.
    /// </summary>
    private static Service Inner(ClusterScope scope, ClusterMember member, IEnumerable<ServicePortArgs> ports) =>
        Declare(
            scope, "inner", member, $"{member.Pod}-inner",
            new RedisServiceArgs { IpFamilyPolicy = scope.Args.Service.IpFamilyPolicy, IsEarly = true },
            ports.Concat(ClusterIps.BusPorts.Select(
                port => ServiceBuilder.Port($"bus-{port}", port, RedisClusterDefaults.BusPort))));

    private static Service Declare(
        ClusterScope scope, string role, ClusterMember member, string name, RedisServiceArgs args,
        IEnumerable<ServicePortArgs> ports) => new(
        scope.ChildName($"{role}-{member.Pod[(scope.Name.Length + 1)..]}"),
        ServiceBuilder.Client(
            args, scope.Meta(name, role), ServiceBuilder.SelectPod(Labels.Selector(scope.Name), member.Pod), ports),
        scope.Child());
}
