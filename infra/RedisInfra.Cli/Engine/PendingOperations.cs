using System.Text.Json.Nodes;
using RedisInfra.Cli.Previews;

namespace RedisInfra.Cli.Engine;

/// <summary>
/// A state in which the operations of a killed run have become work for the next update:
/// docs/adr/0005-pending-operations.md.
/// </summary>
/// <param name="State">The state, as <c>pulumi stack import</c> reads it.</param>
/// <param name="Names">The names of the resources that were interrupted.</param>
/// <param name="ToRefresh">The URNs that a refresh must check, because their objects may or may not exist.</param>
internal sealed record PendingOperations(JsonNode State, IReadOnlyList<string> Names, IReadOnlyList<string> ToRefresh)
{
    /// <summary>
    /// The text for a resource's initErrors. The engine updates a resource that has such an error, even if nothing has
    /// changed.
    /// </summary>
    private const string Marker = "an earlier run was killed while it worked on this resource";

    /// <summary>
    /// The type of the resource whose refresh fails if the context leads to a different Kubernetes cluster.
    /// </summary>
    private const string IdentityCheck = "redisinfra:index:ClusterIdentityCheck";

    /// <summary>Null if there is nothing to settle.</summary>
    /// <param name="exported">What <c>pulumi stack export</c> prints.</param>
    public static PendingOperations? Settle(JsonNode exported)
    {
        var state = exported.DeepClone();
        if (state["deployment"]?["resources"] is not JsonArray resources)
            return null;
        var pending = state["deployment"]!["pending_operations"] as JsonArray ?? [];
        var settled = pending.Where(operation => HasKnownProvider(operation!["resource"]!)).ToList();
        foreach (var operation in settled)
        {
            pending.Remove(operation);
            var resource = operation!["resource"]!;
            if ((string?)operation["type"] != "creating")
                MarkAll(resources, [Urn(resource)]);
            else if (IsKubernetesObject(resource))
                Add(resources, resource.DeepClone());
        }

        // This includes the objects of a run that was killed before its refresh.
        var entries = resources.OfType<JsonNode>().ToList();
        var markedObjects = entries.Where(IsKubernetesObject).Where(IsMarked).Select(Urn).ToList();
        var interrupted = settled.Select(operation => Urn(operation!["resource"]!)).Union(markedObjects);
        var names = interrupted.Select(PlannedStep.NameIn).Distinct().ToList();
        if (names.Count == 0)
            return null;

        var identityChecks = entries.Where(resource => (string?)resource["type"] == IdentityCheck).Select(Urn);
        return new(state, names, markedObjects.Count == 0 ? [] : [.. markedObjects.Union(identityChecks)]);
    }

    /// <summary>A refresh removes the markers, but the update must still wait until these objects are ready.</summary>
    public JsonNode RestoreMarkers(JsonNode refreshed)
    {
        var state = refreshed.DeepClone();
        MarkAll(
            state["deployment"]?["resources"] as JsonArray ?? [],
            [.. ToRefresh.Where(urn => PlannedStep.TypeIn(urn) != IdentityCheck)]);
        return state;
    }

    /// <summary>Records an object that may have been created. Check has already chosen its name.</summary>
    private static void Add(JsonArray resources, JsonNode created)
    {
        if (PlannedStep.Text(created["inputs"], "metadata", "name") is not { } name)
            return;
        var @namespace = PlannedStep.Text(created["inputs"], "metadata", "namespace");
        var id = @namespace is null ? name : $"{@namespace}/{name}";
        created["id"] = id;
        created["outputs"] = created["inputs"]!.DeepClone();
        created["initErrors"] = new JsonArray(Marker);

        var old = resources.FirstOrDefault(resource => Urn(resource!) == Urn(created) && resource!["delete"] is null);
        if (old is null)
        {
            resources.Add(created);
            return;
        }

        // The new object replaces an old object. Insert it before the old object, because the resources that depend on
        // the old object must come after both in the state.
        resources.Insert(resources.IndexOf(old), created);
        var isOldGone = old["pendingReplacement"] is not null || (string?)old["id"] == id;
        if (isOldGone)
            resources.Remove(old);
        else
            old["delete"] = true;
    }

    private static void MarkAll(JsonArray resources, string[] urns)
    {
        foreach (var resource in resources.Where(entry => urns.Contains(Urn(entry!)) && entry!["delete"] is null))
            resource!["initErrors"] = new JsonArray(Marker);
    }

    private static bool IsMarked(JsonNode resource) => resource["initErrors"] is JsonArray errors
        && errors.Any(error => (string?)error == Marker);

    /// <summary>
    /// Whether an interrupted operation of this resource can be recovered: the redisinfra and Random providers can
    /// repeat a creation, and Kubernetes objects can be refreshed.
    /// </summary>
    private static bool HasKnownProvider(JsonNode resource) =>
        Package(resource) is "kubernetes" or "redisinfra" or "random";

    private static bool IsKubernetesObject(JsonNode resource) => Package(resource) == "kubernetes";

    private static string Package(JsonNode resource) => $"{resource["type"]}".Split(':')[0];

    private static string Urn(JsonNode resource) => (string)resource["urn"]!;
}
