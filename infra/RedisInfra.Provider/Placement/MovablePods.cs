using System.Collections.Immutable;
using k8s.Models;
using RedisInfra.Contract.Placement;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Placement;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Placement;

namespace RedisInfra.Provider.Placement;

/// <summary>Pods as they were observed, and the nodes to which each of them could move. Pure.</summary>
/// <param name="Groups">The pods that replace one another: the pods of each workload.</param>
/// <param name="AreShards">Whether the groups are the shards of a Redis Cluster.</param>
internal sealed record MovablePods(NodeList Nodes, ImmutableArray<ImmutableArray<V1Pod>> Groups, bool AreShards)
{
    /// <summary>
    /// The annotation of a pod that was restarted in vain. Its value lists the nodes of the pod's group at that time.
    /// No pod of the group moves while the group is on these nodes.
    /// </summary>
    public const string FailedMoveAnnotation = "redisinfra.io/failed-move";

    private static readonly string[] s_resources = ["cpu", "memory"];

    /// <summary>
    /// The PersistentVolumes by the names of their PVCs. A pod stays if one of its volumes is missing here. Null
    /// assumes that every volume follows its pod, to find out whether the volumes have to be read at all.
    /// </summary>
    public IReadOnlyDictionary<string, V1PersistentVolume>? Volumes { get; init; }

    /// <summary>The names of further pods that must stay, such as masters.</summary>
    public ImmutableHashSet<string> Pinned { get; init; } = [];

    public IEnumerable<V1Pod> Pods => Groups.SelectMany(group => group);

    /// <summary>The value of <see cref="FailedMoveAnnotation"/> for a group.</summary>
    public static string NodesOf(IEnumerable<V1Pod> group) =>
        string.Join(',', group.Select(pod => pod.Spec?.NodeName).Distinct().Order(StringComparer.Ordinal));

    /// <summary>The moves; none unless all pods are ready and their nodes are known.</summary>
    public ImmutableArray<PodMove> Plan()
    {
        if (!Pods.All(pod => PodDiagnosis.IsServing(pod) && Nodes.PlaceOf(pod) is not null))
            return [];

        var failedGroups = Groups.Where(HasFailedMove).ToList();
        var pinned = Pinned.Union(failedGroups.SelectMany(group => group).Select(pod => pod.Name()));
        var byName = Pods.ToDictionary(pod => pod.Name());
        var byNode = Pods.ToLookup(pod => pod.Spec.NodeName);
        var placed = Groups.Select(
            group => group.Select(pod => new PlacedPod(pod.Name(), Nodes.PlaceOf(pod)!)).ToImmutableArray());

        // Any shard could make a safe choice of masters possible, so each shard would be tried in vain in turn.
        return PodMovePlan.Create(placed, AreShards && failedGroups.Count == 0, DestinationsOf);

        IEnumerable<Place> DestinationsOf(PlacedPod pod) =>
            pinned.Contains(pod.Name) ? [] : FindDestinations(byName[pod.Name], byNode);
    }

    private static bool HasFailedMove(ImmutableArray<V1Pod> group)
    {
        var nodes = NodesOf(group);
        return group.Any(pod => pod.GetAnnotation(FailedMoveAnnotation) == nodes);
    }

    private List<Place> FindDestinations(V1Pod pod, ILookup<string, V1Pod> byNode)
    {
        var available = Nodes.UsableBy(pod.Spec).Where(node => node.IsAvailable).Select(node => node.Place).ToList();

        // The pods of others may have filled every destination, so the pod must be able to return to its node.
        if (!available.Any(place => place.Node == pod.Spec.NodeName))
            return [];

        var reachable = available.Intersect(FindPlacesForVolumes(pod));
        return [.. reachable.Where(place => HasRoom(place, [pod, .. byNode[place.Node]]))];
    }

    private IEnumerable<Place> FindPlacesForVolumes(V1Pod pod)
    {
        if (pod.Volumes().Any(volume => volume.HostPath is not null))
            return [];
        if (Volumes is not { } byPvc)
            return Nodes.Places;

        var pvcs = pod.Pvcs().ToList();
        if (!pvcs.All(byPvc.ContainsKey))
            return [];

        // Kubernetes would start the pod on any node, but only one node has the files.
        var volumes = pvcs.ConvertAll(pvc => byPvc[pvc]);
        var hasUnlabelledLocalFolder = volumes.Any(
            volume => volume.Spec?.HostPath is not null && volume.Spec.NodeAffinity?.Required is null);
        return hasUnlabelledLocalFolder ? [] : Nodes.PlacesFor(volumes);
    }

    /// <summary>Only counts the observed pods, because few users may read the pods of all namespaces.</summary>
    private bool HasRoom(Place place, List<V1Pod> pods)
    {
        var requests = pods.SelectMany(pod => pod.Containers()).Select(container => container.Resources?.Requests);
        var allocatable = Nodes.Find(place.Node)!.Allocatable;
        return s_resources.All(name => Requested(name) <= allocatable.GetValueOrDefault(name));

        decimal Requested(string name) => requests.Sum(request => request.Find(name)?.ToDecimal() ?? 0);
    }
}
