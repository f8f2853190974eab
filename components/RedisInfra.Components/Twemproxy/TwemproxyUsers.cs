using Pulumi;

namespace RedisInfra.Components;

/// <summary>Creates the users of shards, of their Sentinels, and of the proxies.</summary>
internal static class TwemproxyUsers
{
    /// <param name="scope">The component's scope.</param>
    /// <param name="password">
    /// The password that clients send to a proxy, which sends it to the shards: nutcracker knows no other user.
    /// </param>
    public static PodCredentials Declare(TwemproxyScope scope, UserPassword password)
    {
        var hasSentinels = scope.Rings.Any(ring => ring.HasReplicas);
        SystemUser[] replicationUsers = hasSentinels ? [SystemUser.Replica, SystemUser.Sentinel] : [];
        return PodCredentials.Declare(scope, new CredentialsContent
        {
            Pods = Labels.Text(scope.Instances, Labels.NodeComponent, Labels.SentinelComponent, Labels.ProxyComponent),
            SystemUsers =
                [SystemUser.Admin, SystemUser.Provider, SystemUser.Proxy, .. replicationUsers, .. scope.OptionalUsers],
            Users = [AclUser.AtServers(scope.Args, AclUser.Default, password)],
            SentinelUsers = hasSentinels ? [AclUser.AtSentinels(declared: [], AclUser.Default, password)] : null,
            Proxies = ForProxies(scope, password),
        });
    }

    private static ProxyCredentials ForProxies(TwemproxyScope scope, UserPassword password)
    {
        var args = scope.Args;
        var passwords = Output.Tuple(password.Current, Inputs.Text(args.PreviousPassword)).Apply(values =>
        {
            var (current, previous) = values;
            return previous.Length == 0 ? current : $"{current}\n{previous}";
        });
        var tls = ServerTls.Create(scope, args.Tls, [scope.Name]);
        var needsHaProxy = args.Tls is not null || args.PreviousPassword is not null;
        return new ProxyCredentials(passwords, tls, needsHaProxy);
    }
}
