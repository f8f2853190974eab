using System.Collections.Immutable;

namespace RedisInfra.Model.Preflight;

/// <summary>RBAC permissions, as in a rule of a Role.</summary>
/// <param name="Group">The API group; "" for the core group.</param>
/// <param name="Resources">The plural names of the kinds, with "/subresource" for a subresource.</param>
/// <param name="Verbs">The verbs, such as get and patch.</param>
/// <param name="IsClusterWide">Whether objects of these kinds have no namespace.</param>
public sealed record AccessRule(
    string Group, ImmutableArray<string> Resources, ImmutableArray<string> Verbs, bool IsClusterWide = false)
{
    internal bool IsWithin(AccessRule known) =>
        known.Group == Group && known.IsClusterWide == IsClusterWide
        && !Resources.Except(known.Resources).Any() && !Verbs.Except(known.Verbs).Any();
}
