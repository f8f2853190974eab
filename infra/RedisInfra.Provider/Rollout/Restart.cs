using System.Text.Json.Nodes;
using RedisInfra.Kubernetes.Pods;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Rollout;

/// <summary>The restart that a change needs, as <see cref="RestartReview"/> has found it. Pure.</summary>
/// <param name="Inputs">What is declared.</param>
/// <param name="Old">What was declared before; null if that isn't known.</param>
/// <param name="Pods">The pods that restart.</param>
internal sealed record Restart(DeclaredChange Inputs, DeclaredChange? Old, IReadOnlyList<JsonObject> Pods)
{
    /// <summary>All servers that share the keys.</summary>
    public IReadOnlyList<RunningServer> Servers { get; init; } = [];

    /// <summary>The reasons to refuse it that can be found without creating anything.</summary>
    public IReadOnlyList<Risk> Risks { get; init; } = [];

    /// <summary>What couldn't be checked.</summary>
    public IReadOnlyList<Unchecked> Gaps { get; init; } = [];

    /// <summary>
    /// Whether a test pod runs first. It does when servers stop for an image or an agent that never ran here, for
    /// another way to pull, or for other modules or additions to the pod; and when the only copy stops for another
    /// redis.conf.
    /// </summary>
    public bool NeedsTestPod => Pods.Any(PodDiagnosis.IsReady) && (HasNewImage || HasNewAgent || HasOtherPull
        || HasOtherModules || (Old is not null && Old.Pod.Additions != Inputs.Pod.Additions)
        || (Inputs is { Pod.IsRedis: true, Servers.HasReplicas: false } && Pods.Any(HasOtherFiles)));

    /// <summary>The maxmemory in bytes of the servers that restart with less. Their data was checked.</summary>
    public IReadOnlyList<long> LoweredMaxMemory =>
    [
        .. Servers.Select(server => (server.Pod.Server as ServerData.RedisServer)?.Summary.MaxMemory ?? server.MaxMemory)
            .Where(maxMemory => maxMemory > Inputs.Servers.MaxMemory).Distinct().Order(),
    ];

    /// <summary>What only a test pod can tell; null for nothing.</summary>
    public string? Open
    {
        get
        {
            if (!NeedsTestPod || !Inputs.Pod.IsRedis)
                return null;
            if (HasNewImage && Inputs.Servers.Version is null)
                return "whether the new image can read the data, because its name doesn't tell its version";
            var removesModule = Old is not null && Old.Spec.Modules.Except(Inputs.Spec.Modules).Any();
            return removesModule ? "whether the data needs a module that is removed" : null;
        }
    }

    private bool HasNewImage => !Pods.Any(
        pod => PodDiagnosis.IsReady(pod) && DeclaredPod.ImageOf(pod["spec"]) == Inputs.Spec.Image);

    private bool HasNewAgent => !Pods.Any(
        pod => PodDiagnosis.IsReady(pod) && Agent(pod["spec"]) == Agent(Inputs.Pod.Spec));

    private bool HasOtherPull => Old is not null && Pull(Old.Pod) != Pull(Inputs.Pod);

    private bool HasOtherModules => Old is not null && !Old.Spec.Modules.SequenceEqual(Inputs.Spec.Modules);

    private bool HasOtherFiles(JsonObject pod) => (string?)pod["metadata"]?["annotations"]?[TemplateAnnotation.FilesKey]
        != (string?)Inputs.Pod.Annotations[TemplateAnnotation.FilesKey];

    /// <summary>The agent's program, and the image with the runtime that must be able to start it.</summary>
    private static (string? Secret, string? Image) Agent(JsonNode? spec)
    {
        var volume = DeclaredPod.Items(spec?["volumes"])
            .FirstOrDefault(volume => (string?)volume["name"] == PodLayout.Agent);
        return ((string?)volume?["secret"]?["secretName"], (string?)PodAgent.ContainerIn(spec)?["image"]);
    }

    private static string Pull(DeclaredPod pod) =>
        $"{DeclaredPod.ServerOf(pod.Spec)["imagePullPolicy"]} {pod.Spec["imagePullSecrets"]}";
}
