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

/// <summary>What changing an argument does to a running deployment (docs/reference/changes.md).</summary>
[Flags]
internal enum ChangeKind
{
    /// <summary>The argument only decides what is checked, or what a later change does.</summary>
    Nothing = 1,

    /// <summary>The change applies while the pods run. Pods may be added or removed.</summary>
    Live = 2,

    /// <summary>Pods restart.</summary>
    Restart = 4,

    /// <summary>Keys move to other shards.</summary>
    MovesData = 8,

    /// <summary>Keys may be lost, also if they are on volumes.</summary>
    LosesData = 16,

    /// <summary>The change is refused.</summary>
    Refused = 32,
}
