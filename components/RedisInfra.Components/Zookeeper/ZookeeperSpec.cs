using System.Collections.Immutable;

namespace RedisInfra.Components;

/// <summary>The validated plain arguments, and the names of the objects.</summary>
/// <param name="Name">The name of the component.</param>
/// <param name="Servers">The number of servers.</param>
/// <param name="Storage">The storage of each server's data.</param>
/// <param name="LogStorage">The storage of each server's transaction log.</param>
/// <param name="Metrics">Whether the servers provide metrics.</param>
/// <param name="ServerServices">The type of each server's Service; null for none.</param>
/// <param name="ServerNodePorts">The node ports of these Services; empty if Kubernetes chooses them.</param>
internal sealed record ZookeeperSpec(
    string Name, int Servers, DataStorage Storage, DataStorage LogStorage, bool Metrics,
    RedisServiceType? ServerServices, ImmutableArray<int> ServerNodePorts)
{
    public string ServiceName => Name;

    /// <summary>The name of the headless Service.</summary>
    public string ServersName => $"{Name}-servers";

    public string AuthSecretName => $"{Name}-auth";

    /// <summary>The name of the Secret with the declared number of servers.</summary>
    public string EnsembleName => $"{Name}-ensemble";

    /// <summary>The name of the Secret that marks the ensemble as formed.</summary>
    public string FoundedName => $"{Name}-founded";

    /// <summary>The names of all servers' pods.</summary>
    public IReadOnlyList<string> Pods => [.. Enumerable.Range(0, Servers).Select(Pod)];

    /// <summary>The name of a server's pod.</summary>
    public string Pod(int ordinal) => FormattableString.Invariant($"{Name}-{ordinal}");

    public static ZookeeperSpec From(string name, ZookeeperEnsembleArgs args) => new(
        name, args.Servers, args.Storage, args.LogStorage ?? args.Storage,
        args.Metrics || args.Monitoring is not null, args.ServerServices, [.. args.ServerNodePorts]);
}
