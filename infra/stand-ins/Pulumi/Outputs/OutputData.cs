using System.Collections.Immutable;

namespace Pulumi;

/// <summary>The value of an output. <see cref="Value"/> has no meaning while it isn't known.</summary>
internal readonly record struct OutputData<T>(
    ImmutableHashSet<Resource> Resources, T Value, bool IsKnown, bool IsSecret)
{
    public OutputData<object?> Untyped() => new(Resources, Value, IsKnown, IsSecret);
}
