using RedisInfra.Kubernetes.Placement;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Preflight;
using RedisInfra.Provider.Placement;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Preflight;

/// <summary>
/// The input in which the check of a Preflight records the decision of <see cref="SentinelSpread"/>. Every run reads
/// the nodes again, so the next update follows a Kubernetes cluster that has grown or shrunk.
/// </summary>
internal static class RequirableKeys
{
    private const string Name = "requirableKeys";

    /// <summary>The new inputs with the keys; unchanged if there are no Sentinels, or an input is unknown.</summary>
    public static async Task<PropertyBag> AddAsync(
        ProviderEnvironment environment, PropertyBag oldInputs, PropertyBag newInputs,
        CancellationToken cancellationToken)
    {
        var needs = DeploymentNeeds.From(newInputs);
        if (needs is not { Sentinels: { } sentinels, Kubernetes: { Namespace.Length: > 0 } settings })
            return newInputs;

        // Another rule would restart the Sentinels, so every update would be refused while a pod is absent.
        var required = oldInputs.Read<string[]>(Name) ?? [];
        if (await HasAbsentPodsAsync(environment, settings, oldInputs, cancellationToken))
            return newInputs.SetItem(Name, PropertyValues.Texts(required));

        // Without an answer, the rule stays as it is. The other checks report that the cluster is unreachable.
        var nodes = await environment.AskAsync(
            settings, Timeouts.Read, (client, deadline) => client.ReadNodesAsync(deadline), cancellationToken);
        return newInputs.SetItem(Name, PropertyValues.Texts(Find(nodes, sentinels, required)));
    }

    private static async Task<bool> HasAbsentPodsAsync(
        ProviderEnvironment environment, KubernetesSettings settings, PropertyBag oldInputs,
        CancellationToken cancellationToken)
    {
        if (oldInputs.Read<Declaration>(Declaration.InputName) is not { } last)
            return false;
        var nodes = new NodeCheck(environment, settings, settings.Deployment ?? "");
        var absent = (await nodes.FindAsync(cancellationToken)).Confirmed();
        return last.OfKind(Kinds.StatefulSet).Any(set => absent.Any(pod => pod.StatefulSet == set.Name));
    }

    /// <param name="nodes">Null if the user may not list them, or the cluster doesn't answer.</param>
    private static string[] Find(NodeList? nodes, SpreadNeed sentinels, string[] required)
    {
        // Otherwise, users with different permissions would restart the Sentinels whenever they take turns.
        if (nodes is null)
            return required;

        var spread = new SentinelSpread(sentinels.Count, nodes.UsableBy(sentinels), nodes.SelectedBy(sentinels));
        return [.. spread.RequirableKeys(required)];
    }
}
