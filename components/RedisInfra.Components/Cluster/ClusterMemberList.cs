using Pulumi;
using RedisInfra.Contract.Cluster;
using RedisInfra.Contract.Pods;

namespace RedisInfra.Components;

/// <summary>
/// The Secret with the list of members. A member that has lost its disk asks the other members for its identity.
/// </summary>
internal static class ClusterMemberList
{
    public static PodFiles Create(ClusterScope scope, Drain drain) => PodFiles.DeclareMutable(
        scope, "set", new(scope.Layout.SetName, Labels.Create(scope.Name, "set")),
        new() { [PodLayout.Members] = Members(scope, drain) });

    private static Output<string> Members(ClusterScope scope, Drain drain) =>
        Output.Tuple(ClusterActions.PlacedSpec(scope, drain), scope.Domain).Apply(values => MemberLists.Write(
            values.Item1.Members.Select(member => new ListedMember(member.Shard, $"{member.Name}.{values.Item2}"))));
}
