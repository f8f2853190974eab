using System.Collections.Immutable;
using RedisInfra.Contract.Placement;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Rollout;
using RedisInfra.Redis.ClusterNodes;

namespace RedisInfra.Model.Health.Observed;

/// <summary>
/// Finds the places and roles of the declared groups of pods. The roles come from the agents' INFO, because a preview
/// doesn't read the servers' topology.
/// </summary>
internal sealed class ObservedGroups(Declaration declaration, Observation observation, PodRoster roster)
{
    private readonly Dictionary<string, string?> _zoneByNode = ReadZones(observation);

    /// <summary>Each group by its declaration; null if a place or a role isn't known, or isn't settled.</summary>
    public Dictionary<DeclaredGroup, PodGroup>? Read(IEnumerable<DeclaredGroup> declaredGroups)
    {
        Dictionary<DeclaredGroup, PodGroup> groups = [];
        foreach (var declared in declaredGroups)
        {
            var workloads = WorkloadsNamed(declared.Workload).ToList();
            var pods = PodsOf(workloads);
            if (pods.Count == 0 || Read(declared, pods) is not { } group)
                return null;
            var durability = observation.Find(workloads[0].Kind, workloads[0].Name)?.Durability;
            groups[declared] = group with { IsEphemeral = durability is Durability.None or Durability.Replicas };
        }

        return groups;
    }

    /// <summary>Since Kubernetes 1.35, pods have the zone of their node, also for users who can't get Nodes.</summary>
    private static Dictionary<string, string?> ReadZones(Observation observation)
    {
        var zones = observation.Nodes.ToDictionary(node => node.Name, node => node.Zone);
        foreach (var pod in observation.Pods)
        {
            if (pod.Node is { } node && pod.Labels.TryGetValue(Place.ZoneLabel, out var zone))
                zones.TryAdd(node, zone);
        }

        return zones;
    }

    private PodGroup? Read(DeclaredGroup declared, List<ObservedPod> pods) => declared.Kind switch
    {
        GroupKind.RedisCluster => ReadCluster(declared, pods),
        GroupKind.SentinelSet => ReadSet(declared, pods),
        GroupKind.Ensemble => new PodGroup.Ensemble(Placed(pods)),
        GroupKind.Proxies => new PodGroup.Proxies(Placed(pods)),
        _ => new PodGroup.SingleServers(Placed(pods)),
    };

    private PodGroup.RedisCluster? ReadCluster(DeclaredGroup declared, List<ObservedPod> members)
    {
        if (ReadShards(members, declared.Shards) is not { } shards)
            return null;
        var neverPromoted = observation.Topologies.OfType<ObservedTopology.RedisCluster>()
            .SelectMany(cluster => cluster.Views.Live)
            .Where(view => view.Self.Flags.HasFlag(NodeFlags.NoFailover))
            .Select(view => view.Member.Name);
        return new PodGroup.RedisCluster([.. shards])
        {
            NeverPromoted = [.. neverPromoted],
            MinReplicasToWrite = members.Max(member => member.Agent?.Health?.MinReplicas ?? 0),
        };
    }

    private PodGroup.SentinelSet? ReadSet(DeclaredGroup declared, List<ObservedPod> members)
    {
        var sentinels = PodsOf(WorkloadsNamed(declared.SentinelWorkload));
        if (ReadShards(members, count: 1) is not [var shard] || sentinels.Count != declared.Sentinels)
            return null;
        return new PodGroup.SentinelSet(shard, Placed(sentinels), declared.Quorum)
        {
            MinReplicasToWrite = declared.MinReplicasToWrite,
        };
    }

    /// <summary>A replica has the replication id of its master. Null unless each member is in a shard.</summary>
    private List<PlacedShard>? ReadShards(List<ObservedPod> members, int count)
    {
        List<(ObservedPod Pod, string ReplicationId)> masters = [];
        List<(ObservedPod Pod, string ReplicationId)> replicas = [];
        foreach (var member in members)
        {
            var info = member.ReadInfo();
            if (info?.Text("role") == "master")
                masters.Add((member, info.Text("master_replid")));
            else if (info?.Text("master_link_status") == "up")
                replicas.Add((member, info.Text("master_replid")));
        }

        var replicasById = replicas.ToLookup(replica => replica.ReplicationId, replica => replica.Pod);
        var shards = masters
            .Select(master => new PlacedShard(Placed(master.Pod), Placed(replicasById[master.ReplicationId]))).ToList();
        var hasAllMembers = shards.Sum(shard => 1 + shard.Replicas.Length) == members.Count;
        return hasAllMembers && shards.Count == count ? shards : null;
    }

    private IEnumerable<DeclaredObject> WorkloadsNamed(string? name) => name is null
        ? declaration.OfKind(Kinds.StatefulSet)
        : declaration.Workloads.Where(workload => workload.Name == name);

    /// <summary>A proxy that terminates has been replaced, and stands in for no other proxy.</summary>
    private List<ObservedPod> PodsOf(IEnumerable<DeclaredObject> workloads) =>
        [.. workloads.SelectMany(roster.PodsOf).Where(pod => pod is { Node: not null, IsTerminating: false })];

    private ImmutableArray<PlacedPod> Placed(IEnumerable<ObservedPod> pods) => [.. pods.Select(pod => Placed(pod))];

    private PlacedPod Placed(ObservedPod pod) =>
        new(pod.Name, new Place(pod.Node!, _zoneByNode.GetValueOrDefault(pod.Node!)));
}
