using System.Collections.Immutable;

namespace RedisInfra.Cli.Status;

/// <summary>All deployments in a stack's state.</summary>
internal sealed record StackRecords(
    ImmutableArray<TopologyRecord> Clusters, ImmutableArray<ServerRecord> Servers, ImmutableArray<PoolRecord> Pools,
    ImmutableArray<SentinelRecord> Sentinels, ImmutableArray<EnsembleRecord> Ensembles)
{
    /// <summary>The resource that each kind of deployment has once its first update has succeeded.</summary>
    private static readonly Dictionary<string, string> s_topologies = new()
    {
        ["redisinfra:index:RedisCluster"] = TopologyRecord.ResourceType,
        ["redisinfra:index:RedisSentinel"] = SentinelRecord.ResourceType,
        ["redisinfra:index:TwemproxyPool"] = PoolRecord.ResourceType,
        ["redisinfra:index:ZookeeperEnsemble"] = EnsembleRecord.ResourceType,
    };

    /// <summary>The names of deployments whose servers the state doesn't name yet.</summary>
    public ImmutableArray<string> Unfinished { get; init; } = [];

    /// <summary>The pods of all deployments with Redis.</summary>
    public ImmutableArray<PodGroup> Groups { get; init; } = [];

    public ImmutableArray<BackupRecord> Backups { get; init; } = [];

    /// <summary>Where each deployment is, by its name.</summary>
    public IEnumerable<(string Name, PodPlace Place)> Places { get; init; } = [];

    /// <summary>Whether some of them are in the user's current cluster.</summary>
    public bool UseCurrentContext => Clusters.Select(cluster => cluster.Pods)
        .Concat(Servers.Select(server => server.Pods)).Concat(Pools.Select(pool => pool.Pods))
        .Concat(Sentinels.Select(set => set.Pods)).Concat(Ensembles.Select(ensemble => ensemble.Pods))
        .Any(place => place is { Kubeconfig: null, Context: null });

    /// <summary>Finds them among a state's resources.</summary>
    public static StackRecords Of(IReadOnlyCollection<StateResource> resources) => new(
        [
            .. resources.Where(one => one.Type == TopologyRecord.ResourceType)
                .Select(one => TopologyRecord.Parse(one.Inputs)),
        ],
        [
            .. resources.Where(one => one.Type == ServerRecord.ComponentType)
                .Select(one => ServerRecord.Of(one, resources)).OfType<ServerRecord>(),
        ],
        [
            .. resources.Where(one => one.Type == PoolRecord.ResourceType)
                .Select(one => PoolRecord.Parse(one.Inputs)).OfType<PoolRecord>(),
        ],
        [
            .. resources.Where(one => one.Type == SentinelRecord.ResourceType)
                .Select(one => SentinelRecord.Parse(one.Inputs)),
        ],
        [
            .. resources.Where(one => one.Type == EnsembleRecord.ResourceType)
                .Select(one => EnsembleRecord.Parse(one.Inputs)).OfType<EnsembleRecord>(),
        ])
    {
        Groups = [.. resources.Select(PodGroup.Of).OfType<PodGroup>()],
        Places =
            from one in resources
            let place = PodPlace.Read(one.Inputs["kubernetes"])
            where place is not null
            let name = (string?)one.Inputs["kubernetes"]!["deployment"]
            where name is not null
            group place by (name, place.Namespace, place.Context, place.Kubeconfig) into same
            select (same.Key.name, same.MaxBy(place => place.Identity is not null)!),
        Backups = [.. resources.Select(BackupRecord.Of).OfType<BackupRecord>()],
        Unfinished = [.. resources.Where(one => IsUnfinished(one, resources)).Select(one => one.Name)],
    };

    private static bool IsUnfinished(StateResource component, IReadOnlyCollection<StateResource> resources) =>
        component.Type == ServerRecord.ComponentType ? ServerRecord.Of(component, resources) is null
            : s_topologies.TryGetValue(component.Type, out var type)
                && !resources.Any(one => one.Parent == component.Urn && one.Type == type);
}
