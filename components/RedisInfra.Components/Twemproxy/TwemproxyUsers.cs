using Pulumi;

namespace RedisInfra.Components;

/// <summary>Creates the users of shards, of their Sentinels, and of the proxies.</summary>
internal static class TwemproxyUsers
{
    /// <param name="scope">The component's scope.</param>
    /// <param name="auth">
    /// The password that clients send to a proxy, which sends it to the shards: nutcracker knows no other user.
    /// </param>
    public static PodCredentials Create(TwemproxyScope scope, RedisAuth auth)
    {
        var args = scope.Args;
        var replicated = scope.Layout.Rings.Where(ring => ring.HasReplicas).SelectMany(ring => ring.Shards).ToList();
        var lines = ServerUsers.LinesOf(auth.Password, args.PreviousPassword, declared: null);
        IEnumerable<SystemUser> ofReplicas = replicated.Count == 0 ? [] : [SystemUser.Replica, SystemUser.Sentinel];
        return PodCredentials.Create(
            scope,
            // The pods of a shard with replicas have its name as their instance label.
            Labels.Text(
                replicated.Select(shard => shard.Pod).Prepend(scope.Name), Labels.NodeComponent,
                Labels.SentinelComponent, Labels.ProxyComponent),
            [SystemUser.Admin, SystemUser.Provider, SystemUser.Proxy, .. ofReplicas, .. scope.OptionalUsers], lines,
            scope.Layout.Rings.Select(ring => (
                SettingsOf(ring), LiveSettings.Render(scope, scope.ArgsOf(ring)))),
            args.SystemUsersRevision,
            replicated.Count == 0 ? null
                : ServerUsers.LinesOf(auth.Password, args.PreviousPassword, declared: null, ofSentinels: true),
            new ProxyCredentials(
                Output.Tuple(auth.Password, Inputs.Text(args.PreviousPassword)).Apply(both =>
                    both.Item2.Length == 0 ? both.Item1 : $"{both.Item1}\n{both.Item2}"),
                ServerTls.Create(scope, args.Tls, args.ClusterDomain, [scope.Layout.ServiceName]),
                args.Tls is not null || args.PreviousPassword is not null));
    }

    /// <summary>The key of the settings of a ring's servers.</summary>
    public static string SettingsOf(RingLayout ring) => $"{ring.Spec.Name}-{LiveSettings.File}";
}
