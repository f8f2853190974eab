using Bag = System.Collections.Immutable.ImmutableDictionary<string, Pulumi.Experimental.PropertyValue>;

namespace RedisInfra.StandIns.Plugins.Kubernetes;

/// <summary>
/// The annotations with which a program tells the provider how to treat an object
/// (https://www.pulumi.com/registry/packages/kubernetes/installation-configuration/).
/// </summary>
internal static class Annotations
{
    public static bool SkipsAwait(Bag inputs) => ObjectName.Annotation(inputs, "pulumi.com/skipAwait") == "true";

    /// <summary>Whether a condition that every object meets replaces the wait. No other one is supported.</summary>
    public static bool OnlyAwaitsExistence(Bag inputs) => ObjectName.Annotation(inputs, "pulumi.com/waitFor") switch
    {
        null => false,
        "jsonpath={.metadata.uid}" => true,
        var other => throw new NotSupportedException($"the stand-in can't wait for {other}"),
    };

    public static bool ForcesPatch(Bag inputs) => ObjectName.Annotation(inputs, "pulumi.com/patchForce") == "true";

    /// <summary>The timeout of customTimeouts, else the annotation's timeout; null: the kind's default.</summary>
    public static TimeSpan? Timeout(Bag inputs, TimeSpan given) =>
        given > TimeSpan.Zero ? given
        : int.TryParse(ObjectName.Annotation(inputs, "pulumi.com/timeoutSeconds"), out var seconds)
            ? TimeSpan.FromSeconds(seconds)
        : null;

    public static string Propagation(Bag inputs) =>
        ObjectName.Annotation(inputs, "pulumi.com/deletionPropagationPolicy")?.ToLowerInvariant() switch
        {
            "background" => "Background",
            "orphan" => "Orphan",
            _ => "Foreground",
        };
}
