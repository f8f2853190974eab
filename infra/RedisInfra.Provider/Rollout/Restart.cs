using k8s.Models;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Rollout;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Pods;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Rollout;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Rollout;

/// <summary>The restart that a change needs, as <see cref="RestartPreparation"/> has found it. Pure.</summary>
/// <param name="Inputs">What is declared.</param>
/// <param name="OldInputs">What was declared before; null if that isn't known.</param>
/// <param name="Pods">The pods that restart.</param>
internal sealed record Restart(DeclaredChange Inputs, DeclaredChange? OldInputs, IReadOnlyList<V1Pod> Pods)
{
    /// <summary>All servers that share the keys.</summary>
    public IReadOnlyList<RunningServer> Servers { get; init; } = [];

    /// <summary>The names of the pods that restart because a change by hand to their template is reverted.</summary>
    public IReadOnlyList<string> Reverted { get; init; } = [];

    /// <summary>
    /// The <see cref="Pods"/> that may stay after all. The Rollout sees their final template, so only the Rollout
    /// asks for consent to lose their keys.
    /// </summary>
    public IReadOnlyList<V1Pod> Undecided { get; init; } = [];

    /// <summary>The pods of the servers that don't restart.</summary>
    public IReadOnlyList<V1Pod> OtherPods { get; init; } = [];

    /// <summary>The <see cref="OtherPods"/> that grow in place.</summary>
    public IReadOnlyList<V1Pod> Growing { get; init; } = [];

    /// <summary>Whether no server has a pod.</summary>
    public bool HasNoPods => Pods.Count == 0 && OtherPods.Count == 0;

    /// <summary>The reasons to refuse the restart that can be found without creating anything.</summary>
    public IReadOnlyList<Risk> Risks { get; init; } = [];

    /// <summary>Why the dry run of the new pods got no answer; null if it got one, or wasn't needed.</summary>
    public FailureReason? DryRunFailure { get; init; }

    /// <summary>Why the new pods fit none of today's nodes; null if they do. An autoscaler may add a node.</summary>
    public string? MissingNode { get; init; }

    /// <summary>
    /// Whether a test pod must run first. This is the case if ready servers restart with an image or an agent that none
    /// of them runs yet, with another pull policy or other pull secrets, or with other modules or additions to the pod.
    /// It is also the case if they need a new node, or restart with another redis.conf.
    /// </summary>
    public bool NeedsTestPod
    {
        get
        {
            if (!Pods.Any(PodDiagnosis.IsReady))
                return false;
            if (HasNewImage || HasNewAgent || MissingNode is not null)
                return true;
            if (HasOtherPull || HasOtherModules || HasOtherAdditions)
                return true;
            return Inputs.Pod.IsRedis && Pods.Any(HasOtherFiles);
        }
    }

    /// <summary>
    /// The current maxmemory values, in bytes, of the servers whose declared maxmemory is lower. The review has checked
    /// the data of these servers.
    /// </summary>
    public IReadOnlyList<long> LoweredMaxMemory =>
        [.. Servers.Select(MaxMemoryOf).Where(maxMemory => maxMemory > Inputs.Servers.MaxMemory).Distinct().Order()];

    /// <summary>Whether the change lowers maxmemory. Agents only apply that when they are told to.</summary>
    public bool LowersMaxMemory => Inputs.Servers.MaxMemory < OldInputs?.Servers.MaxMemory;

    /// <summary>The question that only a test pod can answer, for a message; null if there is none.</summary>
    public string? TestPodQuestion
    {
        get
        {
            if (!NeedsTestPod || !Inputs.Pod.IsRedis)
                return null;
            if (HasNewImage && Inputs.Servers.Version is null)
                return "whether the new image can read the data, because its name doesn't tell its version";
            var removesModule = OldInputs is not null && OldInputs.Spec.Modules.Except(Inputs.Spec.Modules).Any();
            return removesModule ? "whether the data needs a module that is removed" : null;
        }
    }

    private bool HasNewImage => IsNew(spec => spec.Server()?.Image);

    private bool HasNewAgent => IsNew(AgentProgram) || IsNew(spec => PodAgent.ContainerIn(spec)?.Image);

    private bool HasOtherPull => OldInputs is not null && Pull(OldInputs.Pod) != Pull(Inputs.Pod);

    private bool HasOtherModules => OldInputs is not null && !OldInputs.Spec.Modules.SequenceEqual(Inputs.Spec.Modules);

    private bool HasOtherAdditions => OldInputs is not null && OldInputs.Pod.Additions != Inputs.Pod.Additions;

    /// <summary>The ready pods alone can't tell that, because a webhook may rewrite their image names.</summary>
    private bool IsNew(Func<V1PodSpec?, string?> read)
    {
        var declared = read(Inputs.Pod.TypedSpec);
        var wasDeclared = OldInputs is not null && Reverted.Count == 0 && read(OldInputs.Pod.TypedSpec) == declared;
        return !wasDeclared && !Pods.Any(pod => PodDiagnosis.IsReady(pod) && read(pod.Spec) == declared);
    }

    private bool HasOtherFiles(V1Pod pod) =>
        pod.GetAnnotation(TemplateAnnotation.FilesKey) != (string?)Inputs.Pod.Annotations[TemplateAnnotation.FilesKey];

    private static long MaxMemoryOf(RunningServer server) =>
        server.Pod.Server is ServerData.RedisServer redis ? redis.Summary.MaxMemory : server.MaxMemory;

    private static string? AgentProgram(V1PodSpec? spec) =>
        spec?.Volumes?.FirstOrDefault(volume => volume.Name == PodLayout.Agent)?.Secret?.SecretName;

    private static string Pull(DeclaredPod pod) =>
        $"{DeclaredPod.ServerOf(pod.Spec)["imagePullPolicy"]} {pod.Spec["imagePullSecrets"]}";
}
