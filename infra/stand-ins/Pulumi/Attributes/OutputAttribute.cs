namespace Pulumi;

/// <summary>Marks an output property of a resource; without a name it has the property's name.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class OutputAttribute(string? name = null) : Attribute
{
    public string? Name { get; } = name;
}
