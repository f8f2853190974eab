using RedisInfra.Model.Zookeeper;
using RedisInfra.Provider.Placement;
using RedisInfra.Provider.Removal;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Zookeeper;

/// <summary>The Drain of a ZooKeeper ensemble: takes the votes away from servers that leave, one at a time.</summary>
internal sealed class ZookeeperDrainStrategy(ProviderEnvironment environment, EngineLog log)
    : DrainStrategy<EnsembleSpec>(environment, log)
{
    private readonly ZookeeperWork _work = new(environment, log);

    protected override async Task PreviewDrainAsync(Change<ZookeeperInputs> change, CancellationToken cancellationToken)
    {
        await NodeGuard.RefuseResizeAsync(Environment, change, cancellationToken);
        if (Shrinks(change))
            await _work.PreviewAsync(change, joins: false, cancellationToken);
    }

    protected override async Task DrainAsync(Change<ZookeeperInputs> change, CancellationToken cancellationToken)
    {
        await NodeGuard.RefuseResizeAsync(Environment, change, cancellationToken);
        if (Shrinks(change))
            await _work.RunAsync(change, change.OldInputs!.Access.Password, joins: false, cancellationToken);
    }

    private static bool Shrinks(Change<ZookeeperInputs> change) =>
        change.OldInputs?.Spec.Servers.Length > change.Inputs.Spec.Servers.Length;
}
