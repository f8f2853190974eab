using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Zookeeper;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Placement.Recovery;

/// <summary>Decides what becomes of the pods and PVCs of one deployment if a node is gone for good. Pure.</summary>
public static class NodeReplacement
{
    /// <summary>The pods that are stuck on the node, or wait for a volume of the node.</summary>
    /// <param name="name">The deployment in messages.</param>
    /// <param name="pods">The pods of the deployment.</param>
    /// <exception cref="DiagnosticException">A replica must be promoted first, or a copy can't be checked.</exception>
    public static IReadOnlyList<ReplacedPod> Plan(
        string name, string node, IEnumerable<ObservedPod> pods, Observation observation, NodeCensus census)
    {
        List<ReplacedPod> replaced = [];
        List<Diagnostic> refusals = [];
        foreach (var pod in pods.Where(pod => pod.Node is null || pod.Node == node))
        {
            var step = new ReplacedPod(pod, [.. census.PvcsPinnedTo(node, pod)]);
            var waitsForSomethingElse = pod.Node is null && step.Pvcs.IsEmpty;
            if (waitsForSomethingElse)
                continue;

            if (step.LosesFiles)
            {
                var peers = PeersOf(pod.Name, observation);
                step = step with { Copy = peers.Find(peer => peer.Serves)?.Pod };
                if (step.MayBeLastCopy)
                    refusals.AddRange(CheckPeers(name, pod.Name, peers, observation, census));
            }

            replaced.Add(step);
        }

        if (refusals.Count > 0)
            throw new DiagnosticException([.. refusals.Distinct()]);
        return replaced;
    }

    /// <summary>The user is only asked to give data up if no other pod that runs may still have the data.</summary>
    private static IEnumerable<Diagnostic> CheckPeers(
        string name, string pod, List<Peer> peers, Observation observation, NodeCensus census)
    {
        if (peers.Any(peer => peer.AwaitsPromotion))
        {
            yield return PlacementErrors.MasterIsLost.At(
                name, remedy: $"Run `redisinfra failover {name} --lost` first, and then this command again.");
            yield break;
        }

        var unanswered = peers.Where(peer => !peer.HasAnswered).Select(peer => peer.Pod).ToList();
        foreach (var peer in unanswered.Except(census.FindLost(unanswered, observation).Keys))
            yield return PlacementErrors.SurvivorUnchecked.At(peer, $"The pod may have a copy of the data of {pod}.");
    }

    /// <summary>The other servers that should have the data of a pod.</summary>
    private static List<Peer> PeersOf(string pod, Observation observation)
    {
        var peers = observation.Topologies.SelectMany(topology => topology switch
        {
            ObservedTopology.RedisCluster cluster => PeersInCluster(pod, cluster.Views),
            ObservedTopology.SentinelSet set when set.Declared.Pods.Contains(pod) => PeersInSet(set, observation),
            ObservedTopology.Ensemble ensemble when ensemble.Declared.Pods.Contains(pod) => PeersInEnsemble(ensemble),
            _ => Enumerable.Empty<Peer>(),
        });
        return [.. peers.Where(peer => peer.Pod != pod)];
    }

    private static IEnumerable<Peer> PeersInCluster(string pod, ObservedCluster views)
    {
        if (views.Views.FirstOrDefault(view => view.Member.Name == pod)?.Member is not { } member)
            yield break;

        // A member may have changed its shard. Its slots are only served elsewhere if every slot is, or if the others
        // know that it has none.
        var records = views.Live.SelectMany(view => view.Peers).Where(peer => peer.Hostname == member.Host).ToList();
        var isKnownWithoutSlots = records.Count > 0 && !records.Any(record => record.HasSlots);
        var isReplaced = isKnownWithoutSlots || views.ClaimedSlots.Equals(SlotSet.All);
        foreach (var view in views.Views)
        {
            var live = view as NodeView.Live;
            var isItsReplica = records.Any(record => record.Id == live?.Self.Master);
            if (view.Member.Shard != member.Shard && !isItsReplica)
                continue;
            yield return new Peer(view.Member.Name, HasAnswered: live is not null)
            {
                Serves = isReplaced && live is { KeyCount: > 0, Self.HasSlots: true },
                AwaitsPromotion = live is { KeyCount: > 0, Self.IsReplica: true },
            };
        }
    }

    private static IEnumerable<Peer> PeersInSet(ObservedTopology.SentinelSet set, Observation observation)
    {
        foreach (var name in set.Declared.Pods)
        {
            var pod = observation.Pods.FirstOrDefault(found => found.Name == name);
            var info = pod?.ReadInfo();
            var hasKeys = info is { KeyCount: > 0, IsLoading: false };
            var serves = hasKeys && pod is { IsReady: true } && info?.Text("role") == "master";
            yield return new Peer(name, HasAnswered: info is { IsLoading: false })
            {
                Serves = serves,
                AwaitsPromotion = hasKeys && !serves,
            };
        }
    }

    /// <summary>A leader has a majority, which has every confirmed change.</summary>
    private static IEnumerable<Peer> PeersInEnsemble(ObservedTopology.Ensemble ensemble) => ensemble.Servers.Select(
        answer => new Peer(answer.Server.Pod, HasAnswered: answer.Text.Length > 0)
        {
            Serves = answer.Role == ZookeeperRole.Leader && ensemble.Split is null,
        });

    private sealed record Peer(string Pod, bool HasAnswered)
    {
        /// <summary>Whether the peer is the master or the leader, and has data.</summary>
        public bool Serves { get; init; }

        /// <summary>Whether the peer has keys, but isn't a master that serves them.</summary>
        public bool AwaitsPromotion { get; init; }
    }
}
