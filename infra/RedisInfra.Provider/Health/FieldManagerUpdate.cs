using System.Text.Json.Nodes;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Health;

/// <summary>
/// Gives new objects to the field manager that will update them. Pulumi's Kubernetes provider creates an object under
/// another name, and corrects that in the first update, but not in its preview. That preview would keep the fields that
/// the update removes, and fail where they conflict: a port with a new number would exist twice under one name.
/// </summary>
internal static class FieldManagerUpdate
{
    /// <summary>The declared objects with a spec that only the creator owns so far.</summary>
    public static IEnumerable<ObservedObject> FindNew(Declaration declaration, Observation observation) =>
        from declared in declaration.Objects
        let found = observation.Find(declared.Kind, declared.Name)
        where found?.Content["spec"] is not null && !declared.IsAlias && !Kinds.IsClusterWide(declared.Kind)
        let managers = EntriesOf(found).Select(ManagerOf).ToList()
        where managers.Contains(FieldOwners.Creator) && !managers.Contains(DeclaredObject.FieldManager)
        select found;

    public static async Task RunAsync(
        ProviderEnvironment environment, SpecInputs<Declaration> inputs, Observation observation,
        CancellationToken cancellationToken)
    {
        var client = await environment.OpenKubernetes(inputs.Kubernetes, cancellationToken);
        await KubernetesFailures.ExplainAsync(
            inputs.Kubernetes.Deployment ?? "", "A field manager couldn't be set",
            () => Concurrently.ForEachAsync(FindNew(inputs.Spec, observation), found => client.PatchIfExistsAsync(
                found.Kind, found.Content.Namespace(), found.Name, PatchFor(found), null, cancellationToken)));
    }

    private static JsonObject PatchFor(ObservedObject found)
    {
        var entries = EntriesOf(found).DeepClone().AsArray();
        var created = entries.First(entry => ManagerOf(entry) == FieldOwners.Creator)!;
        created["manager"] = DeclaredObject.FieldManager;
        created["operation"] = "Apply";
        return new JsonObject { ["metadata"] = new JsonObject { ["managedFields"] = entries } };
    }

    private static JsonArray EntriesOf(ObservedObject found) =>
        found.Content["metadata"]?["managedFields"] as JsonArray ?? [];

    private static string? ManagerOf(JsonNode? entry) => (string?)entry?["manager"];
}
