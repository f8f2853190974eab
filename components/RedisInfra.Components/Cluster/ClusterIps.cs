using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Network;

namespace RedisInfra.Components;

/// <summary>The IPs that members announce, which stay the same when their pods are replaced (docs/adr/0020).</summary>
internal static class ClusterIps
{
    private const string Role = "ips";

    /// <summary>
    /// Both ports lead to the cluster bus. A member alternates between them: after each start, it announces the port
    /// that it didn't use before.
    /// </summary>
    public static readonly int[] BusPorts = [RedisClusterDefaults.BusPort, RedisClusterDefaults.BusPort + 1];

    public static StableIps Create(ClusterScope scope)
    {
        var ports = ServerDefaults.Ports.Select(port => new TcpPort(port, port))
            .Concat(BusPorts.Select(port => new TcpPort(port, RedisClusterDefaults.BusPort)));
        var pods = scope.Layout.Members.Select(member => member.Pod);
        var spec = new StableIpsSpec(NameOf(scope), [.. pods], [.. ports], Labels.Create(scope.Name, Role));
        foreach (var pod in pods)
        {
            var service = new DeclaredObject(Kinds.Service, StableIpsSpec.ServiceOf(pod));
            scope.Inventory.Add(service with { Selector = StableIpsSpec.SelectorOf(pod) });
        }

        var args = new SpecArgs<StableIpsSpec>(spec) { Kubernetes = scope.Kubernetes };
        // Waits for the credentials' Secret, which refuses a deployment with the same name from another Pulumi state.
        return new StableIps(scope.ChildName(Role), args, scope.Child(scope.Credentials.Secret));
    }

    /// <summary>The Secret with the stable IPs, for the agent.</summary>
    public static (string Volume, SecretVolumeSourceArgs Source, string Path) Folder(ClusterScope scope) =>
        (Role, new SecretVolumeSourceArgs { SecretName = NameOf(scope) }, PodLayout.IpsFolder);

    private static string NameOf(ClusterScope scope) => $"{scope.Name}-{Role}";
}
