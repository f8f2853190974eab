using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// The Secret with the list of members, with a line "SHARD HOST" for each. A member that has lost its disk asks the
/// others for its identity.
/// </summary>
internal static class ClusterMemberList
{
    public static PodFiles Of(ClusterScope scope, ClusterDrain drain) => PodFiles.DeclareMutable(
        scope, "set", new(scope.Layout.SetName, Labels.Of(scope.Name, "set")),
        new() { ["members"] = Members(scope, drain) });

    private static Output<string> Members(ClusterScope scope, ClusterDrain drain)
    {
        var declared = scope.Domain.Apply(domain => string.Concat(
            scope.Layout.Members.Select(member => Line(member.Shard, $"{member.Pod}.{domain}"))));
        if (scope.Spec.Workload != RedisWorkload.Single)
            return declared;
        // With a single StatefulSet, the drain knows the shards. In unit tests of a program, it has no outputs.
        return Output.Tuple(declared, drain.Members).Apply(pair => pair.Item2.IsDefault ? pair.Item1
            : string.Concat(pair.Item2.Select(member => Line(member.Shard, member.Host))));
    }

    private static string Line(int shard, string host) => FormattableString.Invariant($"{shard} {host}\n");
}
