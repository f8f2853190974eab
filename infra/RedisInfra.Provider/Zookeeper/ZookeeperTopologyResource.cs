using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Zookeeper;

/// <summary>
/// redisinfra:index:ZookeeperTopology: gives the declared servers their votes, one at a time, after the workload has
/// changed. A new ensemble begins with the vote of server 1 alone.
/// </summary>
internal sealed class ZookeeperTopologyResource(ProviderEnvironment environment, EngineLog log)
    : Resource<Components.ZookeeperTopology, ZookeeperInputs>
{
    private readonly ZookeeperWork _work = new(environment, log);

    protected override IAsyncEnumerable<Drift> WatchAsync(
        ZookeeperInputs inputs, CancellationToken cancellationToken) =>
        _work.WatchAsync(inputs, cancellationToken);

    protected override Task PreviewAsync(Change<ZookeeperInputs> change, CancellationToken cancellationToken) =>
        change.Old is null ? Task.CompletedTask : _work.PreviewAsync(change, joins: true, cancellationToken);

    protected override async Task RunAsync(Change<ZookeeperInputs> change, CancellationToken cancellationToken)
    {
        await _work.RunAsync(change, change.Inputs.Password, joins: true, cancellationToken);
        await new ClaimKeeper(environment, log).RemoveLeftAsync(
            change.Urn, change.Inputs.Kubernetes, change.Old?.Pods, change.Inputs.Pods, cancellationToken);
    }
}
