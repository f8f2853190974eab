using System.Text.Json.Nodes;
using RedisInfra.Model.Health.Declared;

namespace RedisInfra.Components.Tests.Health;

/// <summary>What somebody can do to an object of a deployment behind Pulumi's back.</summary>
internal enum Tamper
{
    Delete,
    DeleteWithOrphans,
    MarkForDeletion,
    ScaleUp,
    ScaleDown,
    ChangeSelector,
    Suspend,
    ChangeField,
    Duplicate,
    Recreate,
}

/// <summary>The tampers of the unit test and of the lab test, which links this file.</summary>
internal static class Tampers
{
    private const string NetworkPolicy = "NetworkPolicy";
    private const string InstanceLabel = "app.kubernetes.io/instance";

    public static bool IsWorkload(string kind) => kind is Kinds.StatefulSet or Kinds.Deployment;

    public static string NameOfCopy(string name) => $"{name}-copy";

    /// <summary>The tampers that apply to a kind.</summary>
    public static IEnumerable<Tamper> For(string kind) => Enum.GetValues<Tamper>().Where(tamper => tamper switch
    {
        Tamper.DeleteWithOrphans or Tamper.ScaleUp or Tamper.ScaleDown => IsWorkload(kind),
        Tamper.ChangeSelector => IsWorkload(kind) || kind is Kinds.Service or Kinds.Budget or NetworkPolicy,
        Tamper.Suspend => kind is Kinds.CronJob or Kinds.Deployment,
        _ => true,
    });

    /// <summary>The reason why a tamper needs no finding; null if it needs one.</summary>
    /// <param name="hasManifest">Whether the evaluation has the object's manifest from Pulumi's state.</param>
    public static string? WhyNoFinding(Tamper tamper, string kind, bool hasManifest) => tamper switch
    {
        Tamper.Duplicate when !IsWorkload(kind) && kind != Kinds.Budget =>
            "The copy has no pods, and takes no clients away.",
        Tamper.Recreate when kind != Kinds.Pvc => "The object has the same content, and holds no data.",
        Tamper.ChangeField when !hasManifest => "A refresh or the object's own resource compares its fields.",
        Tamper.ChangeSelector when !hasManifest && kind == NetworkPolicy => "A refresh compares its fields.",
        _ => null,
    };

    /// <summary>Whether the object must be deleted, without its pods, before the edited one is applied.</summary>
    public static bool Replaces(Tamper tamper, string kind) =>
        tamper == Tamper.Recreate || (tamper == Tamper.ChangeSelector && IsWorkload(kind));

    /// <summary>A copy of the object with the tamper's edit. Deletions are left to the caller.</summary>
    public static JsonObject Edit(Tamper tamper, string kind, JsonObject original)
    {
        var edited = original.DeepClone().AsObject();
        var metadata = edited["metadata"]!;
        var spec = edited["spec"];
        switch (tamper)
        {
            case Tamper.MarkForDeletion:
                metadata["finalizers"] = new JsonArray("example.com/keep");
                break;
            case Tamper.ScaleUp:
                spec!["replicas"] = (int)spec["replicas"]! + 1;
                break;
            case Tamper.ScaleDown:
                spec!["replicas"] = (int)spec["replicas"]! - 1;
                break;
            case Tamper.ChangeSelector:
                ChangeSelector(kind, spec!);
                break;
            case Tamper.Suspend:
                spec![kind == Kinds.CronJob ? "suspend" : "paused"] = true;
                break;
            case Tamper.ChangeField:
                ChangeField(kind, edited);
                break;
            case Tamper.Duplicate:
                metadata["name"] = NameOfCopy((string)metadata["name"]!);
                break;
        }

        return edited;
    }

    private static void ChangeSelector(string kind, JsonNode spec)
    {
        var labels = spec[kind == NetworkPolicy ? "podSelector" : "selector"]!;
        if (kind != Kinds.Service)
        {
            labels["matchLabels"] ??= new JsonObject();
            labels = labels["matchLabels"]!;
        }

        labels[InstanceLabel] = "other";
        if (IsWorkload(kind))
            spec["template"]!["metadata"]!["labels"]![InstanceLabel] = "other";
    }

    private static void ChangeField(string kind, JsonObject edited)
    {
        switch (kind)
        {
            case Kinds.StatefulSet or Kinds.Deployment:
                edited["spec"]!["template"]!["spec"]!["containers"]![0]!["resources"]!["requests"]!["cpu"] = "7m";
                break;
            case Kinds.Service:
                edited["spec"]!["ports"]![0]!["name"] = "other";
                break;
            case Kinds.Budget:
                edited["spec"]!["maxUnavailable"] = 7;
                break;
            case Kinds.CronJob:
                edited["spec"]!["schedule"] = "0 0 1 1 *";
                break;
            case Kinds.Secret:
                ChangeFirstValue(edited["data"], Convert.ToBase64String("other"u8));
                break;
            default:
                ChangeFirstValue(edited["metadata"]!["labels"], "other");
                break;
        }
    }

    private static void ChangeFirstValue(JsonNode? map, string value)
    {
        if (map is JsonObject { Count: > 0 } entries)
            entries[entries.First().Key] = value;
    }
}
