using k8s.Models;
using RedisInfra.Contract.Placement;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Placement;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Preflight;
using RedisInfra.Provider.Placement;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Preflight;

/// <summary>
/// The inputs in which the check of a Preflight records the decisions of <see cref="EvenSpread"/>. Every run reads the
/// nodes again, so the Sentinels follow a Kubernetes cluster that has grown or shrunk. A change restarts the pods, so
/// servers with data only get their rule when they are created, and keep it for as long as they can.
/// </summary>
internal static class RequirableKeys
{
    private const string OfSentinels = "requirableKeys";
    private const string OfMembers = "memberKeys";

    /// <summary>The new inputs with the keys; unchanged if there are no such pods, or an input is unknown.</summary>
    public static async Task<PropertyBag> AddAsync(
        ProviderEnvironment environment, PropertyBag oldInputs, PropertyBag newInputs,
        CancellationToken cancellationToken)
    {
        var needs = DeploymentNeeds.From(newInputs);
        if (needs.Kubernetes is not { Namespace.Length: > 0 } settings || (needs.Sentinels ?? needs.Members) is null)
            return newInputs;

        // The rules stay without an answer, or users with different permissions would restart the pods in turn. They
        // also stay while a pod is absent, because every update that restarts pods would be refused.
        var ofSentinels = oldInputs.Read<string[]>(OfSentinels) ?? [];
        var ofMembers = oldInputs.Read<string[]>(OfMembers) ?? [];
        if (!await HasAbsentPodsAsync(environment, settings, oldInputs, cancellationToken)
            && await environment.AskAsync(settings, Timeouts.Read, ReadAsync, cancellationToken) is var (nodes, pods))
        {
            ofSentinels = KeysOfSentinels(needs.Sentinels, ofSentinels, nodes);
            ofMembers = KeysOfMembers(needs.Members, oldInputs, nodes, PodsThatStay(pods, needs));
        }

        return newInputs.SetItem(OfSentinels, PropertyValues.Texts(ofSentinels))
            .SetItem(OfMembers, PropertyValues.Texts(ofMembers));

        async Task<Placed?> ReadAsync(IKubeClient client, CancellationToken deadline) =>
            await client.ReadNodesAsync(deadline) is { } all
                ? new(all, await client.ListAsync<V1Pod>(needs.OwnPods, deadline))
                : null;
    }

    /// <summary>After a scale-in, the remaining pods may be spread less evenly than all pods were, or more.</summary>
    private static List<V1Pod> PodsThatStay(IEnumerable<V1Pod> pods, DeploymentNeeds needs)
    {
        var declared = needs.Sizes.SelectMany(set => StatefulSetPods.Names(set.Key, set.Value)).ToHashSet();
        return [.. pods.Where(pod => declared.Contains(pod.Name()))];
    }

    private static string[] KeysOfSentinels(SpreadNeed? need, string[] required, NodeList nodes) =>
        need is null ? [] : [.. SpreadOf(need, nodes).RequirableKeys(required)];

    private static string[] KeysOfMembers(
        SpreadNeed? need, PropertyBag oldInputs, NodeList nodes, IReadOnlyList<V1Pod> pods)
    {
        if (need is null)
            return [];
        var spread = SpreadOf(need, nodes);
        return [.. CandidatesForMembers(spread, oldInputs).Where(key => AllowsMembers(spread, key, nodes, pods))];
    }

    private static EvenSpread SpreadOf(SpreadNeed need, NodeList nodes) =>
        new(need.Count, nodes.UsableBy(need), nodes.SelectedBy(need));

    /// <summary>The nodes only have to suit the rule when pods are added, so fewer nodes cause no restart.</summary>
    private static IEnumerable<string> CandidatesForMembers(EvenSpread spread, PropertyBag oldInputs)
    {
        if (oldInputs.IsEmpty)
            return spread.RequirableKeys([]);
        var required = oldInputs.Read<string[]>(OfMembers) ?? [];
        var grows = spread.Pods > DeploymentNeeds.From(oldInputs).Members?.Count;
        return grows ? required.Intersect(spread.RequirableKeys(required)) : required;
    }

    /// <summary>Whether the rule neither keeps a server from starting now, nor would after its next restart.</summary>
    private static bool AllowsMembers(EvenSpread spread, string key, NodeList nodes, IReadOnlyList<V1Pod> pods)
    {
        var bound = pods.Where(pod => pod.ServerContainer() != ServerContainers.Sentinel)
            .Where(pod => pod.Spec.TopologySpreadConstraints?.Any(IsRequired) is true).ToList();
        return !bound.Any(NodeOutages.IsKeptApart) && bound.GroupBy(StuckPods.SetOf)
            .All(group => spread.Allows([.. group.Select(nodes.PlaceOf).OfType<Place>()], key));

        bool IsRequired(V1TopologySpreadConstraint rule) =>
            rule.TopologyKey == key && rule.WhenUnsatisfiable == "DoNotSchedule";
    }

    private static async Task<bool> HasAbsentPodsAsync(
        ProviderEnvironment environment, KubernetesSettings settings, PropertyBag oldInputs,
        CancellationToken cancellationToken)
    {
        if (oldInputs.Read<Declaration>(Declaration.InputName) is not { } last)
            return false;
        var nodes = new NodeGuard(environment, settings, settings.Deployment ?? "");
        var absent = (await nodes.FindAsync(cancellationToken)).Confirmed();
        return last.OfKind(Kinds.StatefulSet).Any(set => absent.Any(pod => pod.StatefulSet == set.Name));
    }

    private sealed record Placed(NodeList Nodes, IReadOnlyList<V1Pod> Pods);
}
