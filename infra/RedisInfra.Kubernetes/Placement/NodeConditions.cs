using k8s.Models;

namespace RedisInfra.Kubernetes.Placement;

/// <summary>Reads from Nodes and PersistentVolumes which nodes are down. Pure.</summary>
internal static class NodeConditions
{
    private const string HostnameLabel = "kubernetes.io/hostname";

    /// <param name="node">The Node; null if it was deleted.</param>
    public static bool IsDown(V1Node? node) =>
        node?.Status?.Conditions?.FirstOrDefault(condition => condition.Type == "Ready")?.Status != "True";

    /// <summary>The node for which a volume waits; null if a node that is ready can mount the volume.</summary>
    /// <param name="nodes">All nodes of the Kubernetes cluster.</param>
    public static string? FindAwaitedNode(V1PersistentVolume volume, IReadOnlyList<V1Node> nodes)
    {
        var terms = volume.Spec?.NodeAffinity?.Required?.NodeSelectorTerms;
        if (terms is null)
            return null;

        var candidates = nodes.Where(node => terms.Any(term => MaySelect(term, node))).ToList();
        if (candidates.Count > 0)
            return candidates.All(IsDown) ? candidates[0].Name() : null;

        // The Node was deleted, but a local volume still has the node's name.
        return terms.SelectMany(ValueLists).FirstOrDefault(list => list.Key == HostnameLabel)?.Values?.FirstOrDefault();
    }

    /// <summary>Other operators than "In" count as fulfilled, so that they never cause a false alarm.</summary>
    private static bool MaySelect(V1NodeSelectorTerm term, V1Node node) =>
        ValueLists(term).All(list => (list.Values ?? []).Contains(node.GetLabel(list.Key) ?? ""));

    private static IEnumerable<V1NodeSelectorRequirement> ValueLists(V1NodeSelectorTerm term) =>
        (term.MatchExpressions ?? []).Where(expression => expression.OperatorProperty == "In");
}
