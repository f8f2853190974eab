using Pulumi;
using Pulumi.Experimental;

namespace RedisInfra.Provider.Construction;

// The SDK marks its serializer as obsolete to say that it is experimental. The SDK offers no other way to create an
// output that depends on a URN.
#pragma warning disable CS0618

/// <summary>Converts between outputs and the engine's values, with their secrets and dependencies.</summary>
internal static class OutputValues
{
    private static readonly PropertyValueSerializer s_serializer = new();

    public static Task<PropertyValue> WriteAsync(object? output) => s_serializer.Serialize(output);

    /// <summary>An empty string that is unknown or secret if any value is, and has their dependencies.</summary>
    public static Output<string> Like(IReadOnlyCollection<PropertyValue> values)
    {
        var joined = (values.Any(value => value.IsComputed) ? PropertyValue.Computed : new PropertyValue(""))
            .WithSecret(values.Any(value => value.IsSecret))
            .WithDependencies([.. values.SelectMany(value => value.Dependencies)]);
        return (Output<string>)s_serializer.Deserialize(joined, typeof(Output<string>))!;
    }
}
