using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Servers.Planning;

/// <summary>What an agent finds when it looks for its server.</summary>
public abstract record ServerObservation
{
    private ServerObservation()
    {
    }

    /// <summary>No server runs. The kubelet starts its container, or starts it again.</summary>
    public sealed record Absent : ServerObservation;

    /// <summary>A server waits until the agent lets it start.</summary>
    public sealed record Waiting(ServerProcess Process) : ServerObservation;

    /// <summary>The server runs, but doesn't listen yet, or not any more.</summary>
    public sealed record Closed : ServerObservation;

    /// <summary>The server listens, but doesn't answer.</summary>
    /// <param name="For">The time for which one and the same question has had no answer.</param>
    /// <param name="IsSaving">Whether it writes a snapshot in the foreground, as it does when it stops.</param>
    /// <param name="HasAofOpen">Whether it has an append-only file open.</param>
    public sealed record Unreachable(TimeSpan For, bool IsSaving, bool HasAofOpen) : ServerObservation;

    /// <summary>The server answers with an error.</summary>
    public sealed record Refusing(string Error) : ServerObservation;

    /// <summary>The server answers.</summary>
    /// <param name="Info">Its answer to INFO, with at least the section persistence.</param>
    public sealed record Answering(InfoText Info) : ServerObservation;
}
