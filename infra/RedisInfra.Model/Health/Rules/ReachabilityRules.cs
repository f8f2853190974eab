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
/// <param name="pods">The declared pods that work.</param>
internal sealed class ReachabilityRules(Observation observation, IReadOnlyList<ObservedPod> pods)
{
    private const string Repair = "Check the node's firewall and network plugin, and the NetworkPolicies.";

    /// <summary>The peers of a new pod may still wait for a connection to the address of its predecessor.</summary>
    private static readonly TimeSpan s_reconnectTime = TimeSpan.FromSeconds(30);

    private readonly Dictionary<string, string?> _nodeOf =
        observation.Pods.ToDictionary(pod => pod.Name, pod => pod.Node);

    private readonly HashSet<string> _settledPods =
        [.. pods.Where(pod => observation.Time - pod.CreatedAt > s_reconnectTime).Select(pod => pod.Name)];

    public IEnumerable<Finding> Check(ObservedTopology topology) => topology switch
    {
        ObservedTopology.RedisCluster cluster => CheckCluster(cluster.Name, cluster.Views),
        ObservedTopology.SentinelSet set => CheckSet(set),
        _ => [],
    };

    /// <summary>One proxy is enough, because its clients get errors.</summary>
    public IEnumerable<Finding> CheckProxies() =>
        from proxy in pods
        from server in proxy.Agent?.Health?.UnreachablePods ?? []
        where _settledPods.Contains(server)
        group $"{proxy.Name} on {proxy.Node}" by server into proxies
        let message = ServerErrors.Unreachable.At(
            $"node {NodeOf(proxies.Key)}",
            $"The server runs, but requests for its keys fail, because {Amounts.List(proxies, Amounts.MaxNamed)} "
            + "can't connect to it.",
            remedy: Repair)
        select new Finding(HealthLevel.Failing, message) { Subjects = [proxies.Key] };

    private IEnumerable<Finding> CheckCluster(string name, ObservedCluster views)
    {
        var waiting = views.Live.ToDictionary(view => view.Member.Name, OverduePeersOf);
        foreach (var member in views.Live)
        {
            var opinions = waiting.Select(viewer => (viewer.Key, viewer.Value.Contains(member.Self.Id.Value)));
            if (!IsUnreachable(member.Member.Name, opinions))
                continue;
            if (!member.Self.HasSlots)
            {
                yield return Describe(member.Member.Name);
                continue;
            }

            var replica = views.ReplicasOf(member.Self.Id)
                .Where(view => view.KeyCount > 0 || member.KeyCount == 0)
                .FirstOrDefault(view => NodeOf(view.Member.Name) != NodeOf(member.Member.Name));
            var advice = replica is null
                ? null
                : DestructiveAdvice.ForceFailover(name, member.Member.Name, replica.Member.Name);
            yield return Describe(member.Member.Name, HealthLevel.Failing, advice);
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
    private IEnumerable<Finding> CheckSet(ObservedTopology.SentinelSet set)
    {
        return set.Declared.AllPods
            .Where(pod => IsUnreachable(pod, set.Views.Watching.Select(sentinel => OpinionOf(sentinel, pod))))
            .Select(pod => Describe(pod));

        (string, bool) OpinionOf(ObservedSentinel sentinel, string pod) => (
            set.NameOf(sentinel.Endpoint),
            sentinel.Replicas.Concat(sentinel.Sentinels).Any(peer => peer.IsDown && set.NameOf(peer.Endpoint) == pod));
    }

    /// <summary>Whether a pod works, but most of its peers on other nodes miss it.</summary>
    private bool IsUnreachable(string name, IEnumerable<(string Peer, bool MissesIt)> opinions)
    {
        var elsewhere = opinions.Where(opinion => NodeOf(opinion.Peer) != NodeOf(name)).ToList();
        return _settledPods.Contains(name) && 2 * elsewhere.Count(opinion => opinion.MissesIt) > elsewhere.Count;
    }

    private string? NodeOf(string pod) => _nodeOf.GetValueOrDefault(pod);

    private Finding Describe(string pod, HealthLevel level = HealthLevel.AtRisk, string? advice = null)
    {
        var message = ServerErrors.Unreachable.At(
            $"node {NodeOf(pod)}", "The server runs, but the servers on other nodes can't connect to it.",
            remedy: advice is null ? Repair : $"{Repair} {advice}.");
        return new(level, message) { Subjects = [pod] };
    }
}
