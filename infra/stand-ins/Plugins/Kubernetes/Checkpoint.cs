using System.Text.Json.Nodes;
using Bag = System.Collections.Immutable.ImmutableDictionary<string, Pulumi.Experimental.PropertyValue>;

namespace RedisInfra.StandIns.Plugins.Kubernetes;

/// <summary>
/// A resource's outputs in the official provider's format: the live object together with the inputs that it was created
/// from. So either provider can continue with the other's state.
/// </summary>
internal static class Checkpoint
{
    public const string Inputs = "__inputs";
    public const string FieldManager = "__fieldManager";
    public const string InitialApiVersion = "__initialApiVersion";

    public static Bag Outputs(JsonObject live, Bag inputs, string fieldManager)
    {
        var outputs = SecretMarks.Mark(PropertyJson.ToBag(Tidy(live)), inputs);
        return outputs
            .SetItem(Inputs, new(SecretMarks.Mark(inputs, inputs)))
            .SetItem(FieldManager, new(fieldManager))
            .SetItem(InitialApiVersion, new(inputs.Text("apiVersion") ?? "v1"));
    }

    /// <summary>
    /// The outputs that a preview can predict: without values that the server only decides when it creates the object.
    /// </summary>
    public static Bag PreviewOutputs(JsonObject dryRun, Bag inputs, bool isNew)
    {
        var live = Tidy(dryRun);
        live.Remove("status");
        if (live["metadata"] is JsonObject metadata)
        {
            foreach (var field in (string[])["resourceVersion", "generation"])
                metadata.Remove(field);
            foreach (var field in isNew ? (string[])["uid", "creationTimestamp", "selfLink"] : [])
                metadata.Remove(field);
        }

        // A dry run chooses an address and releases it again.
        if (isNew && live["spec"] is JsonObject spec && live["kind"]?.GetValue<string>() == "Service"
            && ObjectName.Map(inputs, "spec").Text("clusterIP") is null)
        {
            spec.Remove("clusterIP");
            spec.Remove("clusterIPs");
        }

        return SecretMarks.Mark(PropertyJson.ToBag(live), inputs);
    }

    private static JsonObject Tidy(JsonObject live)
    {
        var tidy = (JsonObject)live.DeepClone();

        // The owners of fields are only relevant to the server, and take more space than the object itself.
        (tidy["metadata"] as JsonObject)?.Remove("managedFields");
        return tidy;
    }
}
