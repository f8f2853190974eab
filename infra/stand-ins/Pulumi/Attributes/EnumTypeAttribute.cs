namespace Pulumi;

/// <summary>
/// Marks a struct that represents a string or a double, with a constructor from it and an explicit conversion to it.
/// </summary>
[AttributeUsage(AttributeTargets.Struct)]
public sealed class EnumTypeAttribute : Attribute
{
}
