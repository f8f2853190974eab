using Pulumi.Experimental.Provider;
using RedisInfra.Model.Zookeeper;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Zookeeper;

/// <summary>
/// The Topology of a ZooKeeper ensemble: gives the declared servers their votes, one at a time. A new ensemble begins
/// with the vote of server 1 alone.
/// </summary>
internal sealed class ZookeeperTopologyStrategy(ProviderEnvironment environment, EngineLog log)
    : TopologyStrategy<Components.Topology, EnsembleSpec>
{
    private readonly ZookeeperWork _work = new(environment, log);

    protected override Task<bool> HasDriftedAsync(
        DiffRequest request, ZookeeperInputs inputs, CancellationToken cancellationToken) =>
        _work.HasDriftedAsync(request.Urn, inputs, cancellationToken);

    protected override Task PreviewAsync(Change<ZookeeperInputs> change, CancellationToken cancellationToken) =>
        change.OldInputs is null ? Task.CompletedTask : _work.PreviewAsync(change, joins: true, cancellationToken);

    protected override Task RunAsync(Change<ZookeeperInputs> change, CancellationToken cancellationToken) =>
        _work.RunAsync(change, change.Inputs.Access.Password, joins: true, cancellationToken);
}
