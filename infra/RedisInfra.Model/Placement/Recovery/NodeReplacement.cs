using System.Collections.Immutable;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Servers;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Sentinel;
using RedisInfra.Model.Zookeeper;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Placement.Recovery;

/// <summary>Decides what becomes of the pods and PVCs of one deployment if a node is gone for good. Pure.</summary>
public static class NodeReplacement
{
    /// <summary>The pods that are stuck on the node, or wait for a volume of the node.</summary>
    /// <param name="name">The deployment in messages.</param>
    /// <param name="pods">The pods of the deployment.</param>
    /// <exception cref="DiagnosticException">
    /// A server of the node still runs, a replica must be promoted first, or a copy can't be checked.
    /// </exception>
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

            if (observation.Topologies.Any(topology => Hears(topology, pod.Name)))
            {
                refusals.Add(PlacementErrors.StillHeard.At(pod.Name));
            }
            else if (step.LosesFiles)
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

    /// <summary>
    /// Whether other servers still hear the server of a pod. Its machine runs then, whatever was confirmed, and a
    /// second server would get the same name, and perhaps the same files.
    /// </summary>
    private static bool Hears(ObservedTopology topology, string pod) => topology switch
    {
        ObservedTopology.RedisCluster cluster => RecordsOf(pod, cluster.Views).Any(ClusterRecovery.IsHeard),
        ObservedTopology.SentinelSet set => set.Views.Watching.SelectMany(HeardBy).Select(set.NameOf).Contains(pod),
        _ => false,
    };

    private static IEnumerable<string> HeardBy(ObservedSentinel sentinel)
    {
        var others = sentinel.Replicas.Concat(sentinel.Sentinels).Where(instance => !instance.IsDown)
            .Select(instance => instance.Endpoint);
        return sentinel.MasterFlags.Contains("s_down") ? others : others.Append(sentinel.Master);
    }

    /// <summary>What the members know about a pod; nothing if the pod announces an external address.</summary>
    private static IEnumerable<NodeRecord> RecordsOf(string pod, ObservedCluster views)
    {
        var host = views.Views.FirstOrDefault(view => view.Member.Name == pod)?.Member.Host;
        return views.Live.SelectMany(view => view.Peers).Where(peer => host is not null && peer.Hostname == host);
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
            ObservedTopology.RedisCluster cluster => PeersInCluster(pod, cluster.Views, observation),
            ObservedTopology.SentinelSet set when set.Declared.Pods.Contains(pod) => PeersInSet(set, observation),
            ObservedTopology.Ensemble ensemble when ensemble.Declared.Pods.Contains(pod) =>
                PeersInEnsemble(ensemble, observation),
            _ => Enumerable.Empty<Peer>(),
        });
        return [.. peers.Where(peer => peer.Pod != pod)];
    }

    private static IEnumerable<Peer> PeersInCluster(string pod, ObservedCluster views, Observation observation)
    {
        if (views.Views.FirstOrDefault(view => view.Member.Name == pod)?.Member is not { } member)
            yield break;

        // A member may have changed its shard. Its data is only served elsewhere if every slot is, or if the others
        // know that neither the member nor a master of it that doesn't answer has slots.
        var records = RecordsOf(pod, views).ToList();
        var masters = records.Select(record => record.Master).ToHashSet();
        var silentMasters = views.Live.SelectMany(view => view.Peers)
            .Where(peer => masters.Contains(peer.Id) && views.ById(peer.Id) is null);
        var isKnownWithoutSlots = records.Count > 0 && !records.Concat(silentMasters).Any(record => record.HasSlots);
        var isReplaced = isKnownWithoutSlots || views.ClaimedSlots.Equals(SlotSet.All);
        foreach (var view in views.Views)
        {
            var live = view as NodeView.Live;
            var isItsReplica = records.Any(record => record.Id == live?.Self.Master);
            if (view.Member.Shard != member.Shard && !isItsReplica)
                continue;

            // A new pod waits without data for the rest of its shard, which may be on the node that is replaced next.
            var isEmpty = AgentOf(view.Member.Name, observation)?.Health is { IsStoppedWithoutData: true };
            var hasLostItsMaster = live?.Self.Master is { } master && views.ById(master) is null;
            yield return new Peer(view.Member.Name, HasAnswered: live is not null || isEmpty)
            {
                Serves = isReplaced && live is { KeyCount: > 0, Self.HasSlots: true } && ReachesMostMasters(live),
                AwaitsPromotion = hasLostItsMaster && live is { KeyCount: > 0 },
            };
        }
    }

    /// <summary>The other masters may have replaced a master in the minority with its replica on the node.</summary>
    private static bool ReachesMostMasters(NodeView.Live view)
    {
        var masters = view.Records.Where(record => record.HasSlots).ToList();
        return 2 * masters.Count(master => !master.IsFailing) > masters.Count;
    }

    private static IEnumerable<Peer> PeersInSet(ObservedTopology.SentinelSet set, Observation observation)
    {
        foreach (var name in set.Declared.Pods)
        {
            var pod = observation.Pods.FirstOrDefault(found => found.Name == name);
            var info = pod?.ReadInfo();
            var hasKeys = info is { KeyCount: > 0, IsLoading: false };
            var isMaster = pod is { IsReady: true } && info?.Text("role") == "master";

            // The Sentinels may have replaced a fenced master with the member on the node.
            var isFenced = pod?.Agent?.Health is { Fence: not null } or { MinReplicas: WriteFence.CutOff };
            var serves = hasKeys && isMaster && !isFenced;
            yield return new Peer(name, HasAnswered: info is { IsLoading: false })
            {
                Serves = serves,
                AwaitsPromotion = hasKeys && !serves,
            };
        }
    }

    /// <summary>
    /// A leader has a majority, which has every confirmed change. A server whose agent says that it isn't ready is no
    /// leader: a new pod, for example, waits until the ensemble has one.
    /// </summary>
    private static IEnumerable<Peer> PeersInEnsemble(ObservedTopology.Ensemble ensemble, Observation observation)
    {
        foreach (var answer in ensemble.Servers)
        {
            var isWaiting = AgentOf(answer.Server.Pod, observation)?.Status is { IsReady: false };
            yield return new Peer(answer.Server.Pod, HasAnswered: answer.Text.Length > 0 || isWaiting)
            {
                Serves = answer.Role == ZookeeperRole.Leader && ensemble.Split is null,
            };
        }
    }

    private static AgentReply? AgentOf(string pod, Observation observation) =>
        observation.Pods.FirstOrDefault(found => found.Name == pod)?.Agent;

    private sealed record Peer(string Pod, bool HasAnswered)
    {
        /// <summary>Whether the peer is the master or the leader, and has data.</summary>
        public bool Serves { get; init; }

        /// <summary>Whether the peer has keys, but no master that serves them.</summary>
        public bool AwaitsPromotion { get; init; }
    }
}

/// <summary>A pod that starts again on another node.</summary>
/// <param name="Pvcs">The PVCs that are deleted, because their volumes are a part of the lost node.</param>
public sealed record ReplacedPod(ObservedPod Pod, ImmutableArray<string> Pvcs)
{
    /// <summary>Whether files of the pod's server are lost with the node.</summary>
    public bool LosesFiles => Pod.IsDataServer && (!Pvcs.IsEmpty || Pod.IsEphemeral);

    /// <summary>The pod that was seen to serve the same data; null if there is none, or if no file is lost.</summary>
    public string? Copy { get; init; }

    /// <summary>Whether the lost files may be the last copy of some data, so that the user must consent.</summary>
    public bool MayBeLastCopy => LosesFiles && Copy is null;
}
