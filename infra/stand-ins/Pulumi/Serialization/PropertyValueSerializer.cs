using System.Diagnostics.CodeAnalysis;
using Pulumi.Serialization;

namespace Pulumi.Experimental;

/// <summary>Converts between outputs and property values, with their secrets and dependencies.</summary>
[Obsolete("The official SDK calls it experimental.")]
[SuppressMessage("Performance", "CA1822", Justification = "The official members aren't static.")]
public class PropertyValueSerializer
{
    public async Task<PropertyValue> Serialize<T>(T value)
    {
        var writer = new InputWriter();
        var written = await writer.WriteAsync(value, "").ConfigureAwait(false);
        var urns = await Task.WhenAll(writer.Dependencies.Select(resource => resource.Urn.GetValueAsync("")))
            .ConfigureAwait(false);
        return written.WithDependencies([.. urns.Select(urn => new Urn(urn))]);
    }

    public object? Deserialize(PropertyValue value, Type targetType)
    {
        if (targetType != typeof(Output<string>))
            throw new NotSupportedException("The stand-in SDK only deserializes an Output<string>.");
        value.TryGetString(out var text);
        return new Output<string>(Task.FromResult(new OutputData(
            [.. value.Dependencies.Select(urn => new ReferencedResource(urn))], text!, !value.IsComputed,
            value.IsSecret)));
    }
}
