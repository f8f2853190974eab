using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Sentinel;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Health.Rules;

/// <summary>
/// The servers on other nodes can connect to each server. A tunnel enters a pod through its kubelet, so it also works
/// behind a firewall that keeps all clients out. And Redis regards a member as alive for as long as that member sends.
/// </summary>
internal static class ReachabilityRules
{
    private const string Repair = "Check the node's firewall and network plugin, and the NetworkPolicies.";

    /// <summary>The peers of a new pod may still wait for a connection to the address of its predecessor.</summary>
    private static readonly TimeSpan s_reconnectTime = TimeSpan.FromSeconds(30);

    /// <summary>The findings become <see cref="HealthContext.NetworkFaults"/>, so they can't depend on those.</summary>
    public static IEnumerable<Finding> Find(HealthContext context)
    {
        var faulty = context.PodFaults.SelectMany(fault => fault.Subjects);
        var pods = context.Roster.Declared.ExceptBy(faulty, pod => pod.Name).ToList();
        var settled = pods.Where(pod => context.Observation.Time - pod.CreatedAt > s_reconnectTime);
        var network = new Network(
            context.Observation.Pods.ToDictionary(pod => pod.Name, pod => pod.Node),
            [.. settled.Select(pod => pod.Name)]);
        var ofServers = context.Observation.Topologies.SelectMany(topology => topology switch
        {
            ObservedTopology.RedisCluster cluster => CheckCluster(network, cluster.Name, cluster.Views),
            ObservedTopology.SentinelSet set => CheckSet(network, set),
            _ => [],
        });
        return [.. ofServers, .. CheckProxies(network, pods)];
    }

    /// <summary>One proxy is enough, because its clients get errors.</summary>
    private static IEnumerable<Finding> CheckProxies(Network network, IEnumerable<ObservedPod> pods) =>
        from proxy in pods
        from server in proxy.Agent?.Health?.UnreachablePods ?? []
        where network.SettledPods.Contains(server)
        group $"{proxy.Name} on {proxy.Node}" by server into proxies
        let message = ServerErrors.Unreachable.At(
            $"node {network.NodeOf(proxies.Key)}",
            $"The server runs, but requests for its keys fail, because {Amounts.List(proxies, Amounts.MaxNamed)} "
            + "can't connect to it.",
            remedy: Repair)
        select new Finding(HealthLevel.Failing, message) { Subjects = [proxies.Key] };

    private static IEnumerable<Finding> CheckCluster(Network network, string name, ObservedCluster views)
    {
        var waiting = views.Live.ToDictionary(view => view.Member.Name, OverduePeersOf);
        foreach (var member in views.Live)
        {
            var opinions = waiting.Select(viewer => (viewer.Key, viewer.Value.Contains(member.Self.Id.Value)));
            if (!IsUnreachable(network, member.Member.Name, opinions))
                continue;
            if (!member.Self.HasSlots)
            {
                yield return Describe(network, member.Member.Name);
                continue;
            }

            var replica = views.ReplicasOf(member.Self.Id)
                .Where(view => view.KeyCount > 0 || member.KeyCount == 0)
                .FirstOrDefault(view => network.NodeOf(view.Member.Name) != network.NodeOf(member.Member.Name));
            var advice = replica is null
                ? null
                : DestructiveAdvice.ForceFailover(name, member.Member.Name, replica.Member.Name);
            yield return Describe(network, member.Member.Name, HealthLevel.Failing, advice);
        }
    }

    /// <summary>
    /// The ids of the members that leave a ping unanswered, although this member doesn't regard them as failed. The
    /// latest answer stands for the member's own clock.
    /// </summary>
    private static HashSet<string> OverduePeersOf(NodeView.Live view)
    {
        var deadlineMs = view.Records.Max(record => record.PongReceivedMs) - (view.NodeTimeoutMs / 2);
        var overdue = view.Peers.Where(peer => peer is { IsFailing: false, PingSentMs: > 0 })
            .Where(peer => peer.PingSentMs < deadlineMs);
        return [.. overdue.Select(peer => peer.Id.Value)];
    }

    /// <summary>The Sentinels replace a master that they can't reach, so it is one of the replicas by now.</summary>
    private static IEnumerable<Finding> CheckSet(Network network, ObservedTopology.SentinelSet set)
    {
        return set.Declared.AllPods
            .Where(pod => IsUnreachable(network, pod, OpinionsAbout(pod)))
            .Select(pod => Describe(network, pod));

        IEnumerable<(string, bool)> OpinionsAbout(string pod) =>
            set.Views.Watching.Select(sentinel => OpinionOf(sentinel, pod));

        (string, bool) OpinionOf(ObservedSentinel sentinel, string pod) => (
            set.NameOf(sentinel.Endpoint),
            sentinel.Replicas.Concat(sentinel.Sentinels).Any(peer => peer.IsDown && set.NameOf(peer.Endpoint) == pod));
    }

    /// <summary>Whether a pod works, but most of its peers on other nodes miss it.</summary>
    private static bool IsUnreachable(Network network, string name, IEnumerable<(string Peer, bool MissesIt)> opinions)
    {
        var elsewhere = opinions.Where(opinion => network.NodeOf(opinion.Peer) != network.NodeOf(name)).ToList();
        var isMissedByMost = 2 * elsewhere.Count(opinion => opinion.MissesIt) > elsewhere.Count;
        return network.SettledPods.Contains(name) && isMissedByMost;
    }

    private static Finding Describe(
        Network network, string pod, HealthLevel level = HealthLevel.AtRisk, string? advice = null)
    {
        var message = ServerErrors.Unreachable.At(
            $"node {network.NodeOf(pod)}", "The server runs, but the servers on other nodes can't connect to it.",
            remedy: advice is null ? Repair : $"{Repair} {advice}.");
        return new(level, message) { Subjects = [pod] };
    }

    /// <summary>Where the pods run, and which of them can be judged.</summary>
    /// <param name="SettledPods">The pods that work, and to which their peers have had time to connect.</param>
    private sealed record Network(Dictionary<string, string?> NodeByPod, HashSet<string> SettledPods)
    {
        public string? NodeOf(string pod) => NodeByPod.GetValueOrDefault(pod);
    }
}
