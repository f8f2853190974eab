namespace Pulumi;

/// <summary>Marks a class for output values, which are passed to its constructor marked [OutputConstructor].</summary>
[AttributeUsage(AttributeTargets.Class)]
public sealed class OutputTypeAttribute : Attribute
{
}
