using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Preflight;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Preflight;

/// <summary>
/// Checks that there are enough topology domains (nodes or zones, for example) for Spread = Required.
/// </summary>
internal static class SpreadRules
{
    /// <summary>Null if there are enough domains, or if the nodes aren't known.</summary>
    public static Diagnostic? Check(string subject, SpreadNeed needs, PreflightFacts facts)
    {
        if (facts.Nodes is not { } nodes)
            return null;
        var usable = nodes.Where(node => node.Accepts(needs)).ToList();
        var domains = DomainsOf(usable, needs.Key);
        var closed = needs.IsEven ? ClosedDomains(nodes, domains, needs) : [];
        // A topology domain that accepts no pods stays at 0 pods, so an even spread allows at most 1 pod in each other
        // domain.
        var canShareADomain = needs.IsEven && closed.Count == 0;
        if (domains.Count >= (canShareADomain ? 1 : needs.Count))
            return null;

        var unlabelled = usable.Count(node => !node.Labels.ContainsKey(needs.Key));
        List<string> causes = [$"The nodes that accept them have {PreflightRules.Listed(domains, "value", "values")}."];
        if (nodes.Count > usable.Count)
            causes.Add($"{nodes.Count - usable.Count} of {nodes.Count} nodes don't accept these pods.");
        if (unlabelled > 0)
            causes.Add($"That label is missing on {Amounts.Count(unlabelled, "node")}.");
        if (closed.Count > 0)
        {
            causes.Add(
                $"The scheduler also counts {string.Join(", ", closed)}, which stays empty, so no other may have two.");
        }

        var text = needs.IsEven
            ? $"Spread = Required spreads {needs.Count} {needs.Pods} evenly over {needs.Key}."
            : $"Spread = Required keeps {needs.Count} {needs.Pods} apart by {needs.Key}.";
        return KubernetesErrors.TooFewNodes.At(subject, text, cause: string.Join(' ', causes));
    }

    /// <summary>
    /// The topology domains whose nodes match the node selector but don't accept the pods. When the scheduler counts
    /// domains, it respects selectors but not taints (nodeTaintsPolicy is Ignore by default).
    /// </summary>
    private static List<string> ClosedDomains(IEnumerable<ObservedNode> nodes, List<string> open, SpreadNeed needs) =>
        [.. DomainsOf(nodes.Where(node => node.IsSelectedBy(needs)), needs.Key).Except(open)];

    private static List<string> DomainsOf(IEnumerable<ObservedNode> nodes, string key) =>
    [
        .. nodes.Select(node => node.Labels.GetValueOrDefault(key)).OfType<string>().Distinct(StringComparer.Ordinal)
            .Order(StringComparer.Ordinal),
    ];
}
