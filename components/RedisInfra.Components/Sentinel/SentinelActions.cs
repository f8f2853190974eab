using System.Collections.Immutable;
using Pulumi;
using RedisInfra.Model.Sentinel.Declared;
using RedisInfra.Redis.Addresses;

namespace RedisInfra.Components;

/// <summary>Creates the arguments of the resources that manage members and Sentinels.</summary>
internal static class SentinelActions
{
    public static TopologyArgs Args(RedisSentinelScope scope)
    {
        var kubernetes = VolumeBuilder.Access(
            scope, scope.Data.PvcLabels, scope.Spec.Storage, caSecret: scope.Credentials.CaSecret);
        return scope.TopologyArgsFor(Output.Create(Set(scope)), kubernetes);
    }

    private static DeclaredSet Set(RedisSentinelScope scope)
    {
        var spec = scope.Spec;
        var layout = scope.Layout;
        var members = Members(layout.MemberPods, layout.NodesName, scope.Credentials.Port);
        var sentinels = Members(
            layout.SentinelPods, layout.SentinelNodesName, scope.Credentials.Ports.ClientPort(SentinelDefaults.Port));
        return new DeclaredSet(layout.MasterName, members, sentinels, spec.Quorum)
        {
            DownAfterMs = (int)spec.DownAfter.TotalMilliseconds,
            FailoverTimeoutMs = (int)spec.FailoverTimeout.TotalMilliseconds,
            ParallelSyncs = 1,
            MinReplicas = spec.MinReplicasToWrite,
            MinReplicasMaxLagSeconds = SentinelDefaults.MaxLagSeconds,
        };
    }

    private static ImmutableArray<DeclaredMember> Members(IEnumerable<string> pods, string service, int port) =>
        [.. pods.Select(pod => new DeclaredMember(pod, new ServerAddress($"{pod}.{service}", port).ToString()))];
}
