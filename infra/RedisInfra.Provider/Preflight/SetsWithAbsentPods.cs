using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Placement;
using RedisInfra.Provider.Placement;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Preflight;

/// <summary>
/// The input in which the check of a Preflight records the StatefulSets that have absent pods. The components tell
/// Pulumi not to wait for these StatefulSets.
/// </summary>
internal static class SetsWithAbsentPods
{
    private const string Name = "setsWithAbsentPods";

    public static bool AreIn(PropertyBag inputs) => inputs.Read<string[]>(Name) is [_, ..];

    /// <summary>The new inputs with the names. The input is always set, so that a preview knows the output.</summary>
    public static async Task<PropertyBag> AddAsync(
        ProviderEnvironment environment, PropertyBag oldInputs, PropertyBag newInputs,
        CancellationToken cancellationToken)
    {
        var names = await FindAsync(environment, oldInputs, newInputs, cancellationToken);
        return newInputs.SetItem(Name, PropertyValues.Texts(names));
    }

    private static async Task<string[]> FindAsync(
        ProviderEnvironment environment, PropertyBag oldInputs, PropertyBag newInputs,
        CancellationToken cancellationToken)
    {
        // Pulumi waits for all pods of a new deployment.
        if (oldInputs.Read<Declaration>(Declaration.InputName) is not { } last)
            return [];
        if (KubernetesSettings.In(newInputs) is not { Namespace.Length: > 0 } settings)
            return [];

        var nodes = new NodeCheck(environment, settings, settings.Deployment ?? "");
        var absent = (await nodes.FindAsync(cancellationToken)).Confirmed();
        var names = last.OfKind(Kinds.StatefulSet).Select(set => set.Name);
        return [.. names.Where(name => absent.Any(pod => pod.StatefulSet == name)).Order(StringComparer.Ordinal)];
    }
}
