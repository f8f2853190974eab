namespace RedisInfra.Components;

/// <summary>
/// Declares what changing an argument can do, in any topology. The reference shows this as a column, and a test
/// compares it with previews. The items of a list inherit the attribute of their list.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class OnChangeAttribute(ChangeKind kinds) : Attribute
{
    public ChangeKind Kinds => kinds;
}
