using Pulumi;

namespace RedisInfra.Components;

/// <summary>Creates the arguments of the resources that manage members and Sentinels.</summary>
internal static class SentinelActions
{
    /// <param name="scope">The component's scope.</param>
    /// <param name="workloads">The digests of the workloads; none for the drain, which runs before them.</param>
    public static SentinelTopologyArgs Args(
        RedisSentinelScope scope, params IEnumerable<Output<string>> workloads)
    {
        var (spec, layout) = (scope.Spec, scope.Layout);
        var args = new SentinelTopologyArgs
        {
            // Waits for the namespace, and therefore until all inputs are accepted.
            MasterName = scope.Namespace.Apply(_ => layout.MasterName),
            Quorum = spec.Quorum,
            DownAfterMs = (int)spec.DownAfter.TotalMilliseconds,
            FailoverTimeoutMs = (int)spec.FailoverTimeout.TotalMilliseconds,
            ParallelSyncs = 1,
            MinReplicas = spec.MinReplicasToWrite,
            MinReplicasMaxLagSeconds = SentinelDefaults.MaxLagSeconds,
            Username = SystemUser.Provider.Name,
            Password = scope.Credentials.PasswordOf(SystemUser.Provider),
            SentinelUsername = SystemUser.Provider.Name,
            SentinelPassword = scope.Credentials.PasswordOf(SystemUser.Provider),
            Kubernetes = VolumeBuilder.Access(
                scope, scope.Data.ClaimLabels, spec.Storage,
                caSecret: scope.Credentials.CaSecret),
        };
        foreach (var pod in layout.MemberPods)
            args.Members.Add(Member(pod, scope.Domain, scope.Credentials.Port));
        foreach (var pod in layout.SentinelPods)
            args.Sentinels.Add(Member(pod, scope.SentinelDomain, scope.Credentials.Ports.Of(SentinelDefaults.Port)));
        foreach (var workload in workloads)
            args.Workloads.Add(workload);
        return args;
    }

    private static SentinelMemberArgs Member(string pod, Output<string> domain, int port) =>
        new() { Name = pod, Host = domain.Apply(value => $"{pod}.{value}"), Port = port };
}
