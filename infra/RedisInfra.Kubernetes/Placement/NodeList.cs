using System.Collections.Immutable;
using System.Globalization;
using k8s.Models;
using RedisInfra.Contract.Placement;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Preflight;
using RedisInfra.Model.Rollout;

namespace RedisInfra.Kubernetes.Placement;

/// <summary>All nodes of the Kubernetes cluster, and which of them a pod or a volume can use. Pure.</summary>
public sealed class NodeList(IEnumerable<V1Node> nodes)
{
    /// <summary>The only field of a Node that a node affinity can name.</summary>
    private const string NameField = "metadata.name";

    private readonly Dictionary<string, ObservedNode> _nodes =
        nodes.Select(NodeModels.ToObserved).ToDictionary(node => node.Name);

    public IReadOnlyCollection<ObservedNode> All => _nodes.Values;

    public ImmutableArray<Place> Places => [.. All.Select(node => node.Place)];

    /// <summary>The node; null if it doesn't exist.</summary>
    public ObservedNode? Find(string? name) => _nodes.GetValueOrDefault(name ?? "");

    /// <summary>The place of a pod; null if the pod has no node, or if its node doesn't exist.</summary>
    public Place? PlaceOf(V1Pod pod) => Find(pod.Spec?.NodeName)?.Place;

    /// <summary>Whether a node exists, is ready, and isn't cordoned.</summary>
    public bool IsAvailable(string node) => Find(node) is { IsReady: true, IsCordoned: false };

    /// <summary>
    /// Whether a node is deleted, cordoned, or no longer ready. A node that an autoscaler has just added isn't ready
    /// either, but is worth waiting for.
    /// </summary>
    public bool HasOutage(string node) => !IsAvailable(node) && Find(node) is not { IsStarting: true };

    /// <summary>The places of all nodes that match the node selector, whether they accept the pods or not.</summary>
    public ImmutableArray<Place> SelectedBy(SpreadNeed pods) =>
        [.. All.Where(node => node.IsSelectedBy(pods)).Select(node => node.Place)];

    /// <summary>The nodes that match the node selector, and whose lasting taints are tolerated.</summary>
    public ImmutableArray<UsableNode> UsableBy(SpreadNeed pods)
    {
        var usable = new List<UsableNode>();
        foreach (var node in All)
        {
            var untolerated = node.TaintsAgainst(pods).ToList();
            if (!node.IsSelectedBy(pods) || !untolerated.All(taint => taint.IsTemporary))
                continue;

            var hasProblem = untolerated.Any(taint => taint.Key != "node.kubernetes.io/unschedulable");
            usable.Add(new UsableNode(node.Place, node.IsReady && !hasProblem, node.IsCordoned));
        }

        return [.. usable];
    }

    /// <summary>The nodes that the node selector, the node affinity and the tolerations of a pod allow.</summary>
    public ImmutableArray<UsableNode> UsableBy(V1PodSpec pod) =>
        [.. UsableBy(NeedsOf(pod)).Where(node => MeetsAffinity(_nodes[node.Place.Node], pod))];

    /// <summary>The nodes that have an outage, and that would accept a pod after their return.</summary>
    public IEnumerable<string> AwaitedBy(V1PodSpec pod)
    {
        var needs = NeedsOf(pod);
        return All.Where(node => HasOutage(node.Name) && node.IsSelectedBy(needs) && MeetsAffinity(node, pod))
            .Where(node => node.TaintsAgainst(needs).All(EndsWithOutage)).Select(node => node.Name);

        static bool EndsWithOutage(NodeTaint taint) => taint.IsTemporary || taint.Key == NodeTaint.OutOfService;
    }

    /// <summary>Counts usable nodes. A node that is cordoned or not ready counts, because it should return.</summary>
    public NodeSupply SupplyOf(IEnumerable<UsableNode> usable) =>
        NodeSupply.From([.. usable.Select(node => node.Place)], Places);

    /// <summary>
    /// The nodes that can mount a volume; null if the volume has no node affinity. In doubt, a volume isn't pinned,
    /// because a pinned volume is given up with its node.
    /// </summary>
    public VolumeReach? ReachOf(V1PersistentVolume? volume)
    {
        if (volume?.Spec?.NodeAffinity?.Required?.NodeSelectorTerms is not { Count: > 0 } terms)
            return null;

        var singleValues = terms.Count == 1 ? RulesOf(terms[0]).Where(HasSingleValue).ToList() : [];
        // Storage drivers have labels of their own, such as topology.ebs.csi.aws.com/zone.
        var isZonal = singleValues.Any(rule => rule.Key.EndsWith("/zone", StringComparison.Ordinal));
        if (singleValues.Find(NamesAMachine) is { } pin)
        {
            // The label may differ from the name of the Node. Once the Node is deleted, only the label is left.
            var labelled = All.Where(node => Meets(node, pin)).Select(node => node.Name).ToList();
            if (labelled.Count <= 1)
                return new([labelled.FirstOrDefault() ?? pin.Values[0]], IsPinned: true) { IsZonal = isZonal };
        }

        var able = All.Where(node => MeetsAny(node, terms)).Select(node => node.Name);
        return new([.. able], IsPinned: false) { IsZonal = isZonal };
    }

    /// <summary>The places of the nodes that can mount all these volumes.</summary>
    public IEnumerable<Place> PlacesFor(IEnumerable<V1PersistentVolume> volumes)
    {
        var names = _nodes.Keys.AsEnumerable();
        foreach (var reach in volumes.Select(ReachOf).OfType<VolumeReach>())
            names = names.Intersect(reach.Nodes);
        return names.Select(name => _nodes[name].Place);
    }

    /// <summary>Whether its volumes keep a pod on its node or in its zone; null if the pod can leave both.</summary>
    public FailureDomainKind? BindingOf(V1Pod pod, IEnumerable<V1PersistentVolume> volumes)
    {
        var bound = volumes.Where(volume => volume.Spec?.NodeAffinity?.Required is not null).ToList();
        if (bound.Count == 0 || PlaceOf(pod) is not { } own)
            return null;

        var reachable = PlacesFor(bound).ToList();
        if (reachable.All(place => place.Node == own.Node))
            return FailureDomainKind.Node;
        return reachable.All(own.DomainOf(FailureDomainKind.Zone).Contains) ? FailureDomainKind.Zone : null;
    }

    /// <summary>The node selector and the tolerations of a pod.</summary>
    public static SpreadNeed NeedsOf(V1PodSpec pod) => new("", 1, "")
    {
        NodeSelector = pod.NodeSelector.OrEmpty().ToImmutableDictionary(),
        Tolerations = [.. (pod.Tolerations ?? []).Select(ToToleration)],
    };

    private static bool MeetsAffinity(ObservedNode node, V1PodSpec pod)
    {
        var terms = pod.Affinity?.NodeAffinity?.RequiredDuringSchedulingIgnoredDuringExecution?.NodeSelectorTerms;
        return terms is null || MeetsAny(node, terms);
    }

    private static PodToleration ToToleration(V1Toleration toleration)
    {
        var value = toleration.OperatorProperty == "Exists" ? null : toleration.Value ?? "";
        return new PodToleration(toleration.Key ?? "", value, toleration.Effect);
    }

    private static IEnumerable<V1NodeSelectorRequirement> RulesOf(V1NodeSelectorTerm term) =>
        (term.MatchExpressions ?? []).Concat(term.MatchFields ?? []);

    private static bool HasSingleValue(V1NodeSelectorRequirement rule) =>
        rule is { OperatorProperty: "In", Values: [_] };

    /// <summary>Drivers of local disks use kubernetes.io/hostname, or a key such as topology.topolvm.io/node.</summary>
    private static bool NamesAMachine(V1NodeSelectorRequirement rule) =>
        rule.Key.Split('/')[^1] is "hostname" or "node" or "nodename" or NameField;

    private static bool MeetsAny(ObservedNode node, IEnumerable<V1NodeSelectorTerm> terms) =>
        terms.Any(term => RulesOf(term).All(rule => Meets(node, rule)));

    private static bool Meets(ObservedNode node, V1NodeSelectorRequirement rule)
    {
        var labels = rule.Key == NameField ? node.Labels.SetItem(NameField, node.Name) : node.Labels;
        return rule.OperatorProperty switch
        {
            "Gt" => Number(labels.GetValueOrDefault(rule.Key)) > Number(rule.Values?.FirstOrDefault()),
            "Lt" => Number(labels.GetValueOrDefault(rule.Key)) < Number(rule.Values?.FirstOrDefault()),
            _ => new LabelRequirement(rule.Key, rule.OperatorProperty, [.. rule.Values ?? []]).IsMetBy(labels),
        };
    }

    private static long? Number(string? text) =>
        long.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : null;
}
