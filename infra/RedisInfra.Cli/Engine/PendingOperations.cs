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
    /// <summary>The engine updates a resource with such an error, even if nothing has changed.</summary>
    private const string Mark = "an earlier run was killed while it worked on this resource";

    /// <summary>The resource whose refresh fails in another cluster.</summary>
    private const string Guard = "redisinfra:index:ClusterIdentityCheck";

    /// <summary>Null if there is nothing to settle.</summary>
    /// <param name="exported">What <c>pulumi stack export</c> prints.</param>
    public static PendingOperations? Settle(JsonNode exported)
    {
        var state = exported.DeepClone();
        if (state["deployment"]?["resources"] is not JsonArray resources)
            return null;
        var pending = state["deployment"]!["pending_operations"] as JsonArray ?? [];
        var own = pending.Where(operation => IsOwn(operation!["resource"]!)).ToList();
        foreach (var operation in own)
        {
            pending.Remove(operation);
            var resource = operation!["resource"]!;
            if ((string?)operation["type"] != "creating")
                MarkAll(resources, [Urn(resource)]);
            else if (IsObject(resource))
                Add(resources, resource.DeepClone());
        }

        // Also those of a run that was killed before its refresh.
        string[] objects = [.. resources.Where(one => IsObject(one!) && IsMarked(one!)).Select(one => Urn(one!))];
        string[] names =
            [.. own.Select(one => Urn(one!["resource"]!)).Union(objects).Select(PlannedStep.NameIn).Distinct()];
        var guards = resources.Where(one => (string?)one!["type"] == Guard).Select(one => Urn(one!));
        return names.Length == 0 ? null : new(state, names, objects.Length == 0 ? [] : [.. objects.Union(guards)]);
    }

    /// <summary>A refresh removes the marks, but the update must still wait until these objects are ready.</summary>
    public JsonNode MarkAgain(JsonNode refreshed)
    {
        var state = refreshed.DeepClone();
        MarkAll(
            state["deployment"]?["resources"] as JsonArray ?? [],
            [.. ToRefresh.Where(urn => PlannedStep.TypeIn(urn) != Guard)]);
        return state;
    }

    /// <summary>Records an object that may have been created. Check has fixed its name.</summary>
    private static void Add(JsonArray resources, JsonNode made)
    {
        if (PlannedStep.Text(made["inputs"], "metadata", "name") is not { } name)
            return;
        made["id"] = PlannedStep.Text(made["inputs"], "metadata", "namespace") is { } space ? $"{space}/{name}" : name;
        made["outputs"] = made["inputs"]!.DeepClone();
        made["initErrors"] = new JsonArray(Mark);
        // It may replace an object, and what depends on that one must stay behind it.
        var old = resources.FirstOrDefault(one => Urn(one!) == Urn(made) && one!["delete"] is null);
        resources.Insert(old is null ? resources.Count : resources.IndexOf(old), made);
        if (old is not null && (old["pendingReplacement"] is not null || (string?)old["id"] == (string?)made["id"]))
            resources.Remove(old);
        else
            old?["delete"] = true;
    }

    private static void MarkAll(JsonArray resources, string[] urns)
    {
        foreach (var resource in resources.Where(one => urns.Contains(Urn(one!)) && one!["delete"] is null))
            resource!["initErrors"] = new JsonArray(Mark);
    }

    private static bool IsMarked(JsonNode resource) => resource["initErrors"] is JsonArray errors
        && errors.Any(error => (string?)error == Mark);

    /// <summary>Whether RedisInfra knows its provider. Ours and Random can repeat a creation.</summary>
    private static bool IsOwn(JsonNode resource) => Package(resource) is "kubernetes" or "redisinfra" or "random";

    private static bool IsObject(JsonNode resource) => Package(resource) == "kubernetes";

    private static string Package(JsonNode resource) => $"{resource["type"]}".Split(':')[0];

    private static string Urn(JsonNode resource) => (string)resource["urn"]!;
}
