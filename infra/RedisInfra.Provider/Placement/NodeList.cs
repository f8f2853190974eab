using System.Collections.Immutable;
using k8s.Models;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Preflight;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Placement;

/// <summary>The nodes of the Kubernetes cluster, and which of them pods may use.</summary>
internal sealed class NodeList(IEnumerable<V1Node> nodes)
{
    /// <summary>The node is shut down, and nobody knows whether it returns.</summary>
    private const string OutOfService = "node.kubernetes.io/out-of-service";

    /// <summary>Kubernetes and autoscalers set these taints while a node starts, fails, or is drained.</summary>
    private static readonly string[] s_temporaryTaints =
    [
        "node.kubernetes.io/", "node.cloudprovider.kubernetes.io/", "ToBeDeletedByClusterAutoscaler",
        "karpenter.sh/disrupt",
    ];

    private readonly Dictionary<string, (V1Node Node, NodeFact Fact)> _nodes =
        nodes.ToDictionary(node => node.Name(), node => (node, NodeFact.From(node)));

    public int Count => _nodes.Count;

    public ImmutableArray<Place> Places => [.. _nodes.Values.Select(found => PlaceOf(found.Fact))];

    /// <summary>Reads the nodes; null if the user lacks the RBAC permission, which is optional.</summary>
    public static async Task<NodeList?> ReadAsync(IKubernetesObjects objects, CancellationToken cancellationToken)
    {
        try
        {
            return new NodeList(await objects.ListAsync<V1Node>(null, cancellationToken));
        }
        catch (KubeException exception) when (exception.IsForbidden)
        {
            return null;
        }
    }

    /// <summary>The place of a pod; null if the pod has no node, or if its node doesn't exist.</summary>
    public Place? PlaceOf(V1Pod pod) =>
        _nodes.TryGetValue(pod.Spec?.NodeName ?? "", out var found) ? PlaceOf(found.Fact) : null;

    /// <summary>Whether a node exists, is ready, and isn't cordoned.</summary>
    public bool IsAvailable(string node) =>
        _nodes.TryGetValue(node, out var found) && IsReady(found.Node) && found.Fact.IsSchedulable;

    /// <summary>The places of all nodes that match the node selector, whether they accept the pods or not.</summary>
    public ImmutableArray<Place> SelectedBy(SpreadNeed pods) =>
        [.. _nodes.Values.Where(found => found.Fact.IsSelectedBy(pods)).Select(found => PlaceOf(found.Fact))];

    /// <summary>The nodes that match the node selector, and whose lasting taints are tolerated.</summary>
    public ImmutableArray<UsableNode> UsableBy(SpreadNeed pods)
    {
        var usable = new List<UsableNode>();
        foreach (var (node, fact) in _nodes.Values)
        {
            var untolerated = fact.Taints.Where(taint => !pods.Tolerations.Any(taint.IsToleratedBy)).ToList();
            if (!fact.IsSelectedBy(pods) || !untolerated.All(IsTemporary))
                continue;

            var hasProblem = untolerated.Any(taint => taint.Key != "node.kubernetes.io/unschedulable");
            usable.Add(new UsableNode(PlaceOf(fact), IsReady(node) && !hasProblem, IsCordoned: !fact.IsSchedulable));
        }

        return [.. usable];
    }

    /// <summary>The nodes that the node selector, the node affinity and the tolerations of a pod allow.</summary>
    public ImmutableArray<UsableNode> UsableBy(V1PodSpec pod)
    {
        var needs = new SpreadNeed("", 1, "")
        {
            NodeSelector = pod.NodeSelector.OrEmpty().ToImmutableDictionary(),
            Tolerations = [.. (pod.Tolerations ?? []).Select(ToToleration)],
        };
        var affinity = pod.Affinity?.NodeAffinity?.RequiredDuringSchedulingIgnoredDuringExecution;
        return [.. UsableBy(needs).Where(node => Matches(node.Place, affinity))];
    }

    /// <summary>Counts usable nodes. A node that is cordoned or not ready counts, because it should return.</summary>
    public NodeSupply SupplyOf(IEnumerable<UsableNode> usable) =>
        NodeSupply.From([.. usable.Select(node => node.Place)], _nodes.Values.Select(found => PlaceOf(found.Fact)));

    /// <summary>Whether its volumes keep a pod on its node or in its zone; null if the pod can leave both.</summary>
    public FailureDomainKind? BindingOf(V1Pod pod, IEnumerable<V1PersistentVolume> volumes)
    {
        var affinities = volumes.Select(volume => volume.Spec?.NodeAffinity?.Required).OfType<V1NodeSelector>()
            .ToList();
        if (affinities.Count == 0 || PlaceOf(pod) is not { } own)
            return null;

        var reachable = _nodes.Values.Select(found => PlaceOf(found.Fact))
            .Where(place => affinities.All(affinity => Matches(place, affinity))).ToList();
        if (reachable.All(place => place.Node == own.Node))
            return FailureDomainKind.Node;
        return reachable.All(own.DomainOf(FailureDomainKind.Zone).Contains) ? FailureDomainKind.Zone : null;
    }

    /// <summary>Whether a node meets the node affinity of a pod or a volume. Null allows every node.</summary>
    public bool Matches(Place place, V1NodeSelector? affinity)
    {
        if (affinity is null)
            return true;

        var labels = _nodes[place.Node].Fact.Labels;
        var fields = new Dictionary<string, string> { ["metadata.name"] = place.Node };
        return (affinity.NodeSelectorTerms ?? []).Any(term =>
            (term.MatchExpressions ?? []).All(rule => IsMet(rule, labels))
            && (term.MatchFields ?? []).All(rule => IsMet(rule, fields)));
    }

    /// <summary>How much "cpu" or "memory" a node has for all its pods.</summary>
    public decimal Allocatable(Place place, string resource) =>
        (_nodes[place.Node].Node.Status?.Allocatable).Find(resource)?.ToDecimal() ?? 0;

    private static Place PlaceOf(NodeFact node) => new(node.Name, node.Labels.GetValueOrDefault(Place.ZoneLabel));

    private static bool IsReady(V1Node node) =>
        node.Status?.Conditions?.Any(state => state is { Type: "Ready", Status: "True" }) == true;

    private static bool IsTemporary(TaintFact taint) => taint.Key != OutOfService
        && s_temporaryTaints.Any(prefix => taint.Key.StartsWith(prefix, StringComparison.Ordinal));

    private static PodToleration ToToleration(V1Toleration toleration)
    {
        var value = toleration.OperatorProperty == "Exists" ? null : toleration.Value ?? "";
        return new PodToleration(toleration.Key ?? "", value, toleration.Effect);
    }

    /// <summary>A comparison of numbers is never met, so no pod moves because of a rule that wasn't checked.</summary>
    private static bool IsMet(V1NodeSelectorRequirement rule, IReadOnlyDictionary<string, string> labels) =>
        rule.OperatorProperty is not ("Gt" or "Lt")
        && new LabelRequirement(rule.Key, rule.OperatorProperty, [.. rule.Values ?? []]).IsMetBy(labels);
}
