using Pulumi;
using Pulumi.Experimental;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Zookeeper;

/// <summary>
/// redisinfra:index:ZookeeperDrain: takes the votes away from servers that leave, before the workload changes. Its
/// output is the number of pods for the workload.
/// </summary>
internal sealed class ZookeeperDrainResource(ProviderEnvironment environment, EngineLog log)
    : Resource<Components.ZookeeperDrain, ZookeeperInputs>
{
    private readonly ZookeeperWork _work = new(environment, log);

    protected override IEnumerable<(string Name, PropertyValue Value)> Expect(
        PropertyBag bag, ZookeeperInputs? inputs) =>
        inputs is null ? [] : [("size", new PropertyValue(inputs.Servers.Length))];

    protected override Task PreviewAsync(Change<ZookeeperInputs> change, CancellationToken cancellationToken) =>
        Shrinks(change) ? _work.PreviewAsync(change, joins: false, cancellationToken) : Task.CompletedTask;

    protected override Task RunAsync(Change<ZookeeperInputs> change, CancellationToken cancellationToken) =>
        Shrinks(change) ? _work.RunAsync(change, change.Old!.Password, joins: false, cancellationToken)
            : Task.CompletedTask;

    protected override Task RemoveAsync(Urn urn, ZookeeperInputs inputs, CancellationToken cancellationToken) =>
        new ClaimKeeper(environment, log).EndAsync(
            urn, inputs.Where, inputs.Kubernetes, inputs.Pods, cancellationToken);

    private static bool Shrinks(Change<ZookeeperInputs> change) =>
        change.Old?.Servers.Length > change.Inputs.Servers.Length;
}
