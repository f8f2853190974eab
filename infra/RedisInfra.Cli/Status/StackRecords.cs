using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Sentinel.Declared;
using RedisInfra.Model.Shared;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Model.Zookeeper;

namespace RedisInfra.Cli.Status;

/// <summary>All deployments in a stack's state.</summary>
internal sealed record StackRecords(
    ImmutableArray<DeployedTopology<ClusterSpec>> Clusters, ImmutableArray<DeployedServer> Servers,
    ImmutableArray<DeployedTopology<PoolSpec>> Pools, ImmutableArray<DeployedTopology<DeclaredSet>> Sentinels,
    ImmutableArray<DeployedTopology<EnsembleSpec>> Ensembles)
{
    public const string TopologyType = "redisinfra:index:Topology";

    /// <summary>The components that have a Topology once their first update has succeeded.</summary>
    private static readonly string[] s_componentsWithTopology =
    [
        "redisinfra:index:RedisCluster", "redisinfra:index:RedisSentinel", "redisinfra:index:TwemproxyPool",
        "redisinfra:index:ZookeeperEnsemble",
    ];

    /// <summary>The names of deployments whose servers the state doesn't name yet.</summary>
    public ImmutableArray<string> Unfinished { get; init; } = [];

    /// <summary>The pods of all deployments with Redis.</summary>
    public ImmutableArray<DeployedPods> Groups { get; init; } = [];

    public ImmutableArray<DeployedBackups> Backups { get; init; } = [];

    /// <summary>Where each deployment is, by its name.</summary>
    public IEnumerable<(string Name, PodLocation Location)> Locations { get; init; } = [];

    /// <summary>
    /// Whether any deployment names no kubeconfig and no context, and so uses the user's current context.
    /// </summary>
    public bool UseCurrentContext => Clusters.Select(cluster => cluster.Pods)
        .Concat(Servers.Select(server => server.Pods)).Concat(Pools.Select(pool => pool.Pods))
        .Concat(Sentinels.Select(set => set.Pods)).Concat(Ensembles.Select(ensemble => ensemble.Pods))
        .Any(location => location is { Kubeconfig: null, Context: null });

    /// <summary>Finds the deployments among a state's resources.</summary>
    public static StackRecords From(IReadOnlyCollection<StateResource> resources)
    {
        var servers = resources.Where(resource => resource.Type == DeployedServer.ComponentType)
            .Select(component => DeployedServer.From(component, resources))
            .OfType<DeployedServer>();
        var unfinished = resources.Where(resource => IsUnfinished(resource, resources));
        return new(
            Topologies<ClusterSpec>(resources), [.. servers], Topologies<PoolSpec>(resources),
            Topologies<DeclaredSet>(resources), Topologies<EnsembleSpec>(resources))
        {
            Groups = [.. resources.Select(DeployedPods.From).OfType<DeployedPods>()],
            Locations = LocationsIn(resources).GroupBy(WithoutDetails).Select(PreferWithIdentity),
            Backups = [.. resources.Select(DeployedBackups.From).OfType<DeployedBackups>()],
            Unfinished = [.. unfinished.Select(component => component.Name)],
        };

        static (string, PodLocation) WithoutDetails((string Name, PodLocation Location) entry) =>
            (entry.Name, entry.Location with { CaSecret = null, Identity = null });

        static (string, PodLocation) PreferWithIdentity(IEnumerable<(string Name, PodLocation Location)> entries) =>
            entries.MaxBy(entry => entry.Location.Identity is not null);
    }

    /// <summary>The deployment and the location of each resource. A deployment has many such resources.</summary>
    private static IEnumerable<(string Name, PodLocation Location)> LocationsIn(IEnumerable<StateResource> resources)
    {
        foreach (var kubernetes in resources.Select(resource => resource.Inputs["kubernetes"]))
        {
            if (PodLocation.Read(kubernetes) is { } location && (string?)kubernetes!["deployment"] is { } name)
                yield return (name, location);
        }
    }

    private static ImmutableArray<DeployedTopology<TSpec>> Topologies<TSpec>(IEnumerable<StateResource> resources)
        where TSpec : ITopologySpec<TSpec>
    {
        var topologies = resources
            .Where(resource => resource.Type == TopologyType && (string?)resource.Inputs["kind"] == TSpec.Kind);
        return [.. topologies.Select(topology => ReadTopology<TSpec>(topology.Inputs))];
    }

    private static DeployedTopology<TSpec> ReadTopology<TSpec>(JsonObject inputs) where TSpec : ITopologySpec<TSpec>
    {
        var spec = SpecJson.Read<TSpec>(inputs[SpecJson.InputName]).WithDomain(SpecJson.Read<string>(inputs["domain"]));
        var access = new ClusterAccess { User = (string?)inputs["username"], Password = (string?)inputs["password"] };
        return new DeployedTopology<TSpec>(spec, access, PodLocation.Read(inputs["kubernetes"])!);
    }

    private static bool IsUnfinished(StateResource component, IReadOnlyCollection<StateResource> resources)
    {
        if (component.Type == DeployedServer.ComponentType)
            return DeployedServer.From(component, resources) is null;
        return s_componentsWithTopology.Contains(component.Type)
            && !resources.Any(child => child.Parent == component.Urn && child.Type == TopologyType);
    }
}
