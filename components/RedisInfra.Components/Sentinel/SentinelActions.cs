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
        var members = Members(scope.MemberPods, scope.NodesName, scope.Credentials.Port);
        var sentinels = Members(
            scope.SentinelPods, scope.SentinelNodesName, scope.Credentials.Ports.ClientPort(SentinelDefaults.Port));
        var set = new DeclaredSet(scope.MasterName, members, sentinels, scope.Args.EffectiveQuorum)
        {
            DownAfterMs = (int)scope.Args.DownAfter.TotalMilliseconds,
            FailoverTimeoutMs = (int)scope.Args.FailoverTimeout.TotalMilliseconds,
            ParallelSyncs = 1,
            MinReplicas = scope.Args.MinReplicasToWrite ?? 0,
            MinReplicasMaxLagSeconds = SentinelDefaults.MaxLagSeconds,
        };
        return scope.TopologyArgsFor(Output.Create(set), scope.Data);
    }

    private static ImmutableArray<DeclaredMember> Members(IEnumerable<string> pods, string service, int port) =>
        [.. pods.Select(pod => new DeclaredMember(pod, new ServerAddress($"{pod}.{service}", port).ToString()))];
}
