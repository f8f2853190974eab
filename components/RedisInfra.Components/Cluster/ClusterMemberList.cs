using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// The Secret with the list of members, with a line "SHARD HOST" for each. A member that has lost its disk asks the
/// others for its identity.
/// </summary>
internal static class ClusterMemberList
{
    public static PodFiles Of(ClusterScope scope, Drain drain) => PodFiles.DeclareMutable(
        scope, "set", new(scope.Layout.SetName, Labels.Of(scope.Name, "set")),
        new() { ["members"] = Members(scope, drain) });

    private static Output<string> Members(ClusterScope scope, Drain drain) =>
        Output.Tuple(ClusterActions.PlacedSpec(scope, drain), scope.Domain).Apply(values => string.Concat(
            values.Item1.Members.Select(member => Line(member.Shard, $"{member.Name}.{values.Item2}"))));

    private static string Line(int shard, string host) => FormattableString.Invariant($"{shard} {host}\n");
}
