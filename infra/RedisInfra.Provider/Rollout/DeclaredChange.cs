using System.Collections.Immutable;
using RedisInfra.Contract.Rollout;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Shared;
using RedisInfra.Provider.Shared;
using RedisInfra.Provider.Stopping;
using Args = RedisInfra.Components.DataCheck.Args;

namespace RedisInfra.Provider.Rollout;

/// <summary>The servers that a DataCheck declares, and the consent of the user to the change.</summary>
/// <param name="Spec">The declared servers.</param>
/// <param name="Kubernetes">The cluster.</param>
/// <param name="Pod">Their pod template.</param>
internal sealed record DeclaredChange(DataCheckSpec Spec, KubernetesSettings Kubernetes, DeclaredPod Pod)
{
    /// <summary>The servers in messages.</summary>
    public string Subject => Spec.Subject;

    /// <summary>The declared configuration. A test pod may correct its version and add its modules.</summary>
    public DeclaredServers Servers { get; init; } = Spec.ToServers();

    /// <summary>The digest of each workload's template, by its name; null while they aren't known.</summary>
    public ImmutableDictionary<string, string>? Digests { get; init; }

    /// <summary>The risks that the user has accepted; null while the id of the change isn't known.</summary>
    public Consent? Consent { get; init; }

    /// <summary>Whether the change stops or starts the servers.</summary>
    public StopPhase Phase { get; init; }

    /// <summary>The time for a test pod to become ready.</summary>
    public TimeSpan StartTimeout { get; init; } = ReadinessOptions.DefaultTimeout;

    /// <summary>
    /// Reads the inputs; null while the spec, the pod spec or the cluster is unknown. Digests and annotations may be
    /// unknown, because they only tell that pods restart, not how.
    /// </summary>
    public static DeclaredChange? From(PropertyBag bag)
    {
        var spec = bag.Read<DataCheckSpec>(SpecJson.InputName);
        var pod = DeclaredPod.From(bag);
        var kubernetes = KubernetesSettings.In(bag);
        if (spec is null || pod is null || kubernetes is null)
            return null;

        var change = bag.Read<string>(nameof(Args.Change));
        return new(spec, kubernetes, pod)
        {
            Digests = bag.Read<ImmutableDictionary<string, string>>(nameof(Args.Workloads)),
            Consent = change is null ? null : new Consent(spec.AllowDataLoss, change),
        };
    }
}
