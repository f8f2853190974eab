using Pulumi;
using Pulumi.Experimental.Provider;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Shared;

namespace RedisInfra.Provider.Shared;

/// <summary>What a Drain or a Topology does for one kind of deployment.</summary>
internal abstract class TopologyStrategy<TDeclaration, TSpec>()
    : Resource<TDeclaration, TSpec, TopologyInputs<TSpec>>(TopologyInputs<TSpec>.From), IStrategy
    where TDeclaration : CustomResource where TSpec : class, ITopologySpec<TSpec>
{
    public string Kind => TSpec.Kind;

    /// <summary>
    /// Whether a different name in the spec means different servers, so that the resource is replaced.
    /// </summary>
    protected virtual bool IsIdentifiedByName => false;

    /// <summary>Not every kind has every output, so each strategy names its own in <c>Expect</c>.</summary>
    protected override IEnumerable<string> ComputedOutputs => [];

    public override DiffResponse Diff(DiffRequest request)
    {
        var diff = base.Diff(request);
        if (IsIdentifiedByName && HasOtherName(BaselineOf(request), request.NewInputs))
            diff.Replaces = [SpecJson.InputName, .. diff.Replaces ?? []];
        return diff;
    }

    /// <summary>
    /// The spec, whose hosts still lack their domain. It is known earlier than the other inputs; null while it is
    /// unknown.
    /// </summary>
    protected static TSpec? SpecIn(PropertyBag bag) => bag.Read<TSpec>(SpecJson.InputName);

    /// <summary>Whether Kubernetes says that none of the declared pods exists.</summary>
    protected static async Task<bool> ArePodsGoneAsync(
        IKubeClient? client, TSpec spec, CancellationToken cancellationToken) =>
        client is not null && !spec.AllPods.Any((await client.PodIpsAsync(cancellationToken)).ContainsKey);

    private static bool HasOtherName(PropertyBag old, PropertyBag declared) =>
        SpecIn(declared) is { } spec && spec.Name != SpecIn(old)?.Name;

    protected override string IdOf(PropertyBag bag, TopologyInputs<TSpec> inputs) => inputs.Id;
}
