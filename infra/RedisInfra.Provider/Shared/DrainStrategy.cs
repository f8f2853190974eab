using Pulumi;
using Pulumi.Experimental;
using RedisInfra.Model.Shared;

namespace RedisInfra.Provider.Shared;

/// <summary>
/// What a Drain does for one kind of deployment. It runs before the workloads change, and is deleted after them.
/// </summary>
internal abstract class DrainStrategy<TSpec>(PvcKeeper pvcKeeper) : TopologyStrategy<Components.Drain, TSpec>
    where TSpec : class, ITopologySpec<TSpec>
{
    protected override IEnumerable<(string Name, PropertyValue Value)> Expect(PropertyBag bag)
    {
        var spec = SpecIn(bag);
        yield return ("safePods", spec is null ? PropertyValue.Computed : PropertyValues.Texts(spec.AllPods));
    }

    protected override Task RemoveAsync(Urn urn, TopologyInputs<TSpec> inputs, CancellationToken cancellationToken) =>
        pvcKeeper.EndAsync(urn, inputs.Where, inputs.Kubernetes, cancellationToken);
}
