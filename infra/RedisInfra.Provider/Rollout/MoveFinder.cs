using System.Collections.Immutable;
using k8s.Models;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Placement;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Placement;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Rollout;

/// <summary>A planned move, with the pod and its group as they were observed.</summary>
internal sealed record FoundMove(PodMove Move, V1Pod Pod, ImmutableArray<V1Pod> Group);

/// <summary>Finds the pods of a Rollout that <see cref="PodMovePlan"/> would move.</summary>
internal sealed class MoveFinder(ProviderEnvironment environment, SpecInputs<RolloutSpec> inputs, RolloutPods pods)
{
    /// <summary>The first moves; none while a pod is missing or not ready, or if the nodes may not be read.</summary>
    /// <param name="limit">The most moves to return. The server of each of these pods is asked for its role.</param>
    /// <param name="pinned">The names of pods that must stay.</param>
    public async Task<IReadOnlyList<FoundMove>> FindAsync(
        RolloutObservation rollout, int limit, IEnumerable<string> pinned, CancellationToken cancellationToken)
    {
        if (inputs.Spec.Moves is null)
            return [];

        var client = await environment.OpenKubernetes(inputs.Kubernetes, cancellationToken);
        if (await client.ReadNodesAsync(cancellationToken) is not { All.Count: > 1 } nodes)
            return [];

        var observed = inputs.Spec.Moves == MovedPods.Proxies
            ? await GroupProxiesAsync(client, rollout, nodes, cancellationToken)
            : GroupServers(rollout, nodes);
        if (observed is null || observed.Plan().IsEmpty)
            return [];

        var volumes = await client.ReadVolumesAsync(cancellationToken);
        observed = observed with { Volumes = volumes, Pinned = observed.Pinned.Union(pinned) };
        return await PlanAsync(client, observed, limit, cancellationToken);
    }

    /// <summary>Asks only the planned pods for their roles, and plans again without the pods that must stay.</summary>
    private async Task<IReadOnlyList<FoundMove>> PlanAsync(
        IKubeClient client, MovablePods observed, int limit, CancellationToken cancellationToken)
    {
        var byName = observed.Pods.ToDictionary(pod => pod.Name());
        var asked = new HashSet<string>();
        while (true)
        {
            var moves = observed.Plan().Take(limit).ToList();
            var unasked = moves.Select(move => move.Pod.Name).Except(asked).ToList();
            if (unasked.Count == 0)
                return [.. moves.Select(WithPods)];

            asked.UnionWith(unasked);
            var mayMove = await Concurrently.SelectAsync(
                unasked, name => MayMoveAsync(byName[name], client, cancellationToken));
            observed = observed with { Pinned = observed.Pinned.Union(unasked.Where((_, index) => !mayMove[index])) };
        }

        FoundMove WithPods(PodMove move)
        {
            var pod = byName[move.Pod.Name];
            return new FoundMove(move, pod, observed.Groups.First(members => members.Contains(pod)));
        }
    }

    /// <summary>
    /// A master or a leader never moves. It shares its node or zone with a pod that can move in its place, without a
    /// switchover. A replica only moves while it is linked to its master, so it never has the last copy.
    /// </summary>
    private async Task<bool> MayMoveAsync(V1Pod pod, IKubeClient client, CancellationToken cancellationToken)
    {
        var server = pod.ServerContainer();
        if (inputs.Spec.Moves == MovedPods.Proxies || server == ServerContainers.Sentinel)
            return true;

        if (server == ServerContainers.Zookeeper)
        {
            var unknownRole = new RolloutPod(pod.Name(), Workload: 0, IsReady: true, IsMaster: true);
            return await pods.WithRolesAsync([unknownRole], [pod], cancellationToken) is [{ IsMaster: false }];
        }

        var data = await PodDeleter.ReadAsync(environment, client, pod, cancellationToken);
        return data.Server is ServerData.RedisServer { IsMaster: false, IsLinked: true, IsLoading: false };
    }

    /// <returns>Null if a StatefulSet or a pod is missing.</returns>
    private MovablePods? GroupServers(RolloutObservation rollout, NodeList nodes)
    {
        var sets = rollout.AllSets.ToDictionary(set => set.Name());
        var existing = rollout.AllPods.ToDictionary(pod => pod.Name());
        var groups = new List<ImmutableArray<V1Pod>>();
        var outdated = new List<string>();
        foreach (var workload in inputs.Spec.Workloads)
        {
            if (!sets.TryGetValue(workload, out var set) || !set.PodNames().All(existing.ContainsKey))
                return null;

            var members = set.PodNames().Select(name => existing[name]).ToImmutableArray();
            groups.Add(members);
            // A move must not give a pod another template, because the DataCheck hasn't checked that restart.
            outdated.AddRange(members.Where(pod => rollout.IsOutdated(pod, set)).Select(pod => pod.Name()));
        }

        return new MovablePods(nodes, [.. groups], AreShards: inputs.Spec.Moves == MovedPods.Shards)
        {
            Pinned = [.. outdated],
        };
    }

    /// <returns>Null unless the Deployment has exactly its number of pods, besides the pods that stop.</returns>
    private async Task<MovablePods?> GroupProxiesAsync(
        IKubeClient client, RolloutObservation rollout, NodeList nodes, CancellationToken cancellationToken)
    {
        var deployments = await client.ListAsync<V1Deployment>(inputs.Spec.Pods, cancellationToken);
        var proxies = rollout.AllPods.Where(pod => !pod.IsTerminating() && !pod.HasEnded()).ToImmutableArray();
        var isComplete = deployments.Count == 1 && deployments[0].Spec?.Replicas == proxies.Length;
        return isComplete ? new MovablePods(nodes, [proxies], AreShards: false) : null;
    }
}
