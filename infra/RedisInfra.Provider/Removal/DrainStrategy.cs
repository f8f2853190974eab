using Pulumi;
using Pulumi.Experimental;
using RedisInfra.Model.Shared;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Removal;

/// <summary>
/// What a Drain does for one kind of deployment. It runs before the workloads change, and is deleted after them.
/// </summary>
internal abstract class DrainStrategy<TSpec>(ProviderEnvironment environment, EngineLog log)
    : TopologyStrategy<Components.Drain, TSpec> where TSpec : class, ITopologySpec<TSpec>
{
    private readonly PvcKeeper _pvcs = new(environment, log);

    protected ProviderEnvironment Environment => environment;

    protected EngineLog Log => log;

    /// <summary>Moves keys, roles and votes away from the members that are no longer declared.</summary>
    protected abstract Task DrainAsync(Change<TopologyInputs<TSpec>> change, CancellationToken cancellationToken);

    /// <summary>Shows what <see cref="DrainAsync"/> would do.</summary>
    protected abstract Task PreviewDrainAsync(
        Change<TopologyInputs<TSpec>> change, CancellationToken cancellationToken);

    /// <summary>A consent code only matters while members leave.</summary>
    protected override PropertyBag ComparedIn(PropertyBag inputs) => inputs.Remove("allowDataLoss");

    /// <summary>The pods with data.</summary>
    protected virtual IEnumerable<string> PodsOf(TSpec spec) => spec.Pods;

    /// <summary>The pods that a drain empties.</summary>
    protected virtual IEnumerable<string> LeavingPods(TSpec old, TSpec declared) => old.Pods.Except(declared.Pods);

    protected sealed override async Task PreviewAsync(
        Change<TopologyInputs<TSpec>> change, CancellationToken cancellationToken)
    {
        await PreviewDrainAsync(change, cancellationToken);
        if (change.Inputs.Kubernetes is { Deployment: not null } settings)
            await FlushesOf(change, settings).PreviewAsync(change.Urn, cancellationToken);
    }

    /// <summary>
    /// Only a drain that has succeeded releases pods, and no release of an earlier run outlasts its start.
    /// </summary>
    protected sealed override async Task RunAsync(
        Change<TopologyInputs<TSpec>> change, CancellationToken cancellationToken)
    {
        if (change.Inputs.Kubernetes is not { Deployment: not null } settings)
        {
            await DrainAsync(change, cancellationToken);
            return;
        }

        var leaving = LeavingIn(change);
        var record = new ReleaseRecord(environment, settings);
        await record.RevokeAsync([.. PodsOf(change.Inputs.Spec), .. leaving], cancellationToken);
        var flushes = FlushesOf(change, settings);
        await flushes.RefuseAsync(cancellationToken);
        await DrainAsync(change, cancellationToken);
        // A drain can take hours, in which clients can flush.
        await flushes.RefuseAsync(cancellationToken);
        await _pvcs.ReleaseAsync(settings, leaving, cancellationToken);
    }

    private List<string> LeavingIn(Change<TopologyInputs<TSpec>> change) =>
        change.OldInputs is { } old ? [.. LeavingPods(old.Spec, change.Inputs.Spec)] : [];

    private LeavingFlushes FlushesOf(Change<TopologyInputs<TSpec>> change, KubernetesSettings settings) => new(
        environment, log, settings, change.Inputs.Where, change.Inputs.AllowDataLoss ?? "", LeavingIn(change),
        staying: [.. PodsOf(change.Inputs.Spec)]);

    protected override IEnumerable<(string Name, PropertyValue Value)> Expect(PropertyBag bag)
    {
        var spec = SpecIn(bag);
        yield return ("safePods", spec is null ? PropertyValue.Computed : PropertyValues.Texts(spec.AllPods));
    }

    protected override Task RemoveAsync(Urn urn, TopologyInputs<TSpec> inputs, CancellationToken cancellationToken) =>
        _pvcs.EndAsync(urn, inputs.Where, inputs.Spec.Pods, inputs.Kubernetes, cancellationToken);
}
