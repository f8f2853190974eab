using System.Collections.Immutable;
using RedisInfra.Model.Zookeeper;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Zookeeper;

/// <summary>The inputs of a ZookeeperDrain and of a ZookeeperTopology, which have the same.</summary>
/// <param name="Ensemble">Its name, for messages.</param>
/// <param name="Servers">The servers that should vote.</param>
/// <param name="Password">The password of the user super.</param>
/// <param name="Kubernetes">The cluster and the namespace of the pods.</param>
internal sealed record ZookeeperInputs(
    string Ensemble, ImmutableArray<ZookeeperServer> Servers, string Password, KubernetesSettings Kubernetes)
    : IInputs<ZookeeperInputs>
{
    public string Id => Ensemble;

    /// <summary>The ensemble in messages.</summary>
    public string Where => $"ZookeeperEnsemble \"{Ensemble}\"";

    /// <summary>The servers' pods.</summary>
    public IEnumerable<string> Pods => Servers.Select(server => server.Pod);

    public static ZookeeperInputs? Read(InputReader reader)
    {
        var (ensemble, password) = (reader.Text("ensemble"), reader.Text("password"));
        var kubernetes = KubernetesSettings.Read(reader);
        var hosts = reader.Texts("servers");
        if (!reader.IsUnknown("servers") && hosts.Length % 2 == 0)
            reader.Fail("servers", "RI3601", "must be an odd number of host names, server 1 first");
        return !reader.IsComplete ? null : new ZookeeperInputs(
            ensemble!, [.. hosts.Select((host, index) => new ZookeeperServer(index + 1, host))], password!,
            kubernetes!);
    }
}
