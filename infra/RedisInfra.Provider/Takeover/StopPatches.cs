using System.Text.Json.Nodes;
using RedisInfra.Contract.Documents;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Takeover;

namespace RedisInfra.Provider.Takeover;

/// <summary>
/// The merge patches that stop an old workload, and those that start it again. Charts render neither pods nor
/// scheduling gates, so a release that is applied again starts nothing.
/// </summary>
internal static class StopPatches
{
    private const string RevisionLabel = "controller-revision-hash";

    /// <summary>The annotation with the earlier value of what a patch has replaced.</summary>
    private const string Before = "redisinfra.io/before-takeover";

    private const string OnDelete = """{ "type": "OnDelete", "rollingUpdate": null }""";

    /// <summary>Keeps a StatefulSet, a Deployment or a ReplicaSet from replacing its pods.</summary>
    /// <param name="isGated">Whether new pods are kept from starting, too.</param>
    public static JsonObject Hold(string kind, JsonObject owner, bool isGated)
    {
        var (field, value) = kind switch
        {
            Kinds.StatefulSet => ("updateStrategy", JsonNode.Parse(OnDelete)),
            Kinds.Deployment => ("paused", true),
            _ => (null, null),
        };
        var gates = OtherGates(owner["spec"]?["template"]);
        if (isGated)
            gates.Add(new JsonObject { ["name"] = OldWorkload.Gate });
        var patch = WithTemplateGates(gates);
        if (field is null)
            return patch;

        var earlier = new JsonObject { [field] = owner["spec"]?[field]?.DeepClone() };
        patch["spec"]![field] = value;
        patch["metadata"] = Remember(Remembered(owner) ?? Document.Write(new EarlierRollout(earlier)));
        return patch;
    }

    public static JsonObject ResumeRollouts(JsonObject owner)
    {
        var earlier = Document.Read<EarlierRollout>(Remembered(owner)).OrRefuse(
            $"{owner["metadata"]?["name"]}", $"The annotation {Before}",
            "remove the annotation, try again, and then set the workload's updateStrategy or paused by hand");
        return new() { ["metadata"] = Remember(null), ["spec"] = earlier?.Spec ?? [] };
    }

    /// <param name="revision">
    /// The revision of the StatefulSet's template with the gate. The pod gets its label, because Helm reverts OnDelete.
    /// The StatefulSet would then replace the pod, or create a successor without the gate.
    /// </param>
    public static JsonObject HoldPod(JsonObject pod, string revision)
    {
        var current = (string?)pod["metadata"]?["labels"]?[RevisionLabel];
        if (revision == current)
            return [];

        var metadata = Remember(Remembered(pod) ?? current);
        metadata["labels"] = new JsonObject { [RevisionLabel] = revision };
        return new() { ["metadata"] = metadata };
    }

    public static JsonObject StopPod(JsonObject pod) => WithImageSuffix(pod, OldWorkload.StoppedSuffix);

    /// <param name="revision">The revision of the StatefulSet's template without the gate; null for other pods.</param>
    public static JsonObject StartPod(JsonObject pod, string? revision)
    {
        var patch = WithImageSuffix(pod, "");
        patch["spec"]!["schedulingGates"] = OtherGates(pod);
        patch["metadata"] = Remember(null);
        var isGated = pod["spec"]?["schedulingGates"] is not null;
        if ((Remembered(pod) ?? (isGated ? revision : null)) is { } label)
            patch["metadata"]!["labels"] = new JsonObject { [RevisionLabel] = label };
        return patch;
    }

    /// <summary>A merge patch replaces a list, so the patch has the complete containers.</summary>
    private static JsonObject WithImageSuffix(JsonObject pod, string suffix)
    {
        var containers = pod["spec"]!["containers"]!.DeepClone().AsArray();
        foreach (var container in containers)
            container!["image"] = $"{container["image"]}".Replace(OldWorkload.StoppedSuffix, "") + suffix;
        return new() { ["spec"] = new JsonObject { ["containers"] = containers } };
    }

    private static JsonObject WithTemplateGates(JsonArray gates)
    {
        var template = new JsonObject { ["spec"] = new JsonObject { ["schedulingGates"] = gates } };
        return new() { ["spec"] = new JsonObject { ["template"] = template } };
    }

    private static JsonArray OtherGates(JsonNode? pod)
    {
        var gates = pod?["spec"]?["schedulingGates"] as JsonArray ?? [];
        return [.. gates.Where(gate => (string?)gate!["name"] != OldWorkload.Gate).Select(gate => gate!.DeepClone())];
    }

    private static string? Remembered(JsonObject found) => (string?)found["metadata"]?["annotations"]?[Before];

    private static JsonObject Remember(string? value) =>
        new() { ["annotations"] = new JsonObject { [Before] = value } };

    private sealed record EarlierRollout(JsonObject Spec) : IDocument;
}
