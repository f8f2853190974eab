using RedisInfra.Contract.Events;

namespace RedisInfra.Cli.Events;

/// <summary>What is known about the past of one pod.</summary>
/// <param name="Deployment">The name of the pod's deployment.</param>
/// <param name="Pod">The pod's name, or the deployment's name if no pod of the deployment is known.</param>
internal sealed record PodHistory(string Deployment, string Pod)
{
    /// <summary>The pod with the qualifier of its deployment, if that has one: "shop/cache-0".</summary>
    public string QualifiedPod => Deployment[..(Deployment.LastIndexOf('/') + 1)] + Pod;

    /// <summary>When the pod was read, on the clock of its Kubernetes cluster; null if no pod is known.</summary>
    public DateTimeOffset? ReadAt { get; init; }

    /// <summary>What the agent has recorded; null if the pod has no agent, or the agent wasn't read.</summary>
    public EventHistory? Recorded { get; init; }

    /// <summary>The last end of each container, according to Kubernetes.</summary>
    public IReadOnlyList<PodEvent> Terminations { get; init; } = [];

    /// <summary>Why the agent wasn't read; null if it was read, or the pod has no agent.</summary>
    public string? Failure { get; init; }

    /// <summary>Why the agent can't read or save the history on its volume; null if it can.</summary>
    public string? VolumeProblem { get; init; }
}
