using System.Collections.Immutable;
using RedisInfra.Kubernetes.Pods;

namespace RedisInfra.Provider.Shared;

/// <summary>A pod as Kubernetes has it.</summary>
/// <param name="IsRunning">Whether its server's container runs, as far as is known.</param>
/// <param name="HasEnded">Whether its containers have ended for good.</param>
internal sealed record PodState(string Name, bool IsRunning, bool HasEnded)
{
    /// <summary>The name of the container that runs the server; "" if no container has the name of a server.</summary>
    public string Container { get; init; } = "";

    /// <summary>The Secret with the credential of its agent.</summary>
    public string AgentSecret { get; init; } = "";

    public PodAgent Agent => new(Name, Container, AgentSecret);

    /// <summary>Whether the pod has a server container, and is ready.</summary>
    public bool IsReady { get; init; }

    /// <summary>The Secrets that it mounts.</summary>
    public ImmutableArray<string> Secrets { get; init; } = [];

    /// <summary>The keys that it mounts from the Secrets with its users, certificates and settings.</summary>
    public ImmutableArray<string> AccessKeys { get; init; } = [];
}
