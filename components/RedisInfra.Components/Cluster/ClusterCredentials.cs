namespace RedisInfra.Components;

/// <summary>Declares the users and the certificate of the members.</summary>
internal static class ClusterCredentials
{
    public static PodCredentials Declare(ClusterScope scope, ServerUsers users, ClusterExternal external)
    {
        var args = scope.Args;
        var replica = args.Engine == RedisEngine.Valkey ? SystemUser.ValkeyClusterReplica : SystemUser.Replica;
        return PodCredentials.Declare(scope, new CredentialsContent
        {
            Pods = Labels.Text(scope.Selector),
            SystemUsers = [SystemUser.Admin, SystemUser.Provider, replica, .. scope.OptionalUsers],
            UserLines = users.Lines,
            Settings = [(LiveSettings.File, LiveSettings.Render(scope, args))],
            Tls = ServerTls.Create(scope, args.Tls, [scope.Name, $"*.{scope.NodesName}"], external.Hosts),
            ExternalAddresses = external.File,
        });
    }
}
