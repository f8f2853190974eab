using RedisInfra.Model.Preflight;
using RedisInfra.Model.Shared;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Preflight;

/// <summary>The needs of a deployment as far as they are known, and the Kubernetes cluster that must meet them.
/// </summary>
internal sealed record DeploymentNeeds : PreflightSpec
{
    private DeploymentNeeds(PreflightSpec spec, KubernetesSettings? kubernetes) : base(spec) => Kubernetes = kubernetes;

    /// <summary>The cluster; null while it isn't known.</summary>
    public KubernetesSettings? Kubernetes { get; }

    /// <summary>
    /// Reads the inputs that are known, so that they can be checked while other inputs are still unknown. In a
    /// preview, the whole spec may be unknown: then there are no needs yet.
    /// </summary>
    public static DeploymentNeeds From(PropertyBag bag) =>
        new(bag.ReadKnown<PreflightSpec>(SpecJson.InputName) ?? new(), KubernetesSettings.In(bag));
}
