using System.Text.Json.Nodes;
using RedisInfra.Model.Health.Declared;

namespace Lab.Tests.Health;

/// <summary>Exports and restores Kubernetes objects, as a tool such as Velero does.</summary>
internal static class ObjectBackup
{
    /// <summary>Reads an object without what the API server has added, such as the IP of a Service.</summary>
    public static async Task<JsonObject> ExportAsync(CliProject project, string kind, string name)
    {
        var live = await project.GetAsync(kind, name, Kinds.ApiVersionOf(kind))
            ?? throw new InvalidOperationException($"there is no {kind} {name}");
        live.Remove("status");
        foreach (var field in new[] { "uid", "resourceVersion", "generation", "creationTimestamp", "managedFields" })
            live["metadata"]!.AsObject().Remove(field);
        if (live["spec"] is JsonObject spec && (string?)spec["clusterIP"] != "None")
        {
            spec.Remove("clusterIP");
            spec.Remove("clusterIPs");
        }

        return live;
    }

    /// <summary>
    /// Creates or replaces an object. kubectl apply would leave a copy of it in an annotation, and that copy would
    /// decide which fields a later apply removes.
    /// </summary>
    public static async Task RestoreAsync(CliProject project, JsonObject manifest)
    {
        var kind = (string)manifest["kind"]!;
        var existing = await project.GetAsync(kind, (string)manifest["metadata"]!["name"]!, Kinds.ApiVersionOf(kind));
        var file = Path.GetTempFileName();
        try
        {
            await File.WriteAllTextAsync(file, manifest.ToJsonString());
            await project.KubectlAsync(existing is null ? "create" : "replace", "-f", file);
        }
        finally
        {
            File.Delete(file);
        }
    }
}
