using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Takeover.Planning;

/// <summary>What a takeover would do.</summary>
/// <param name="Summary">Source, keys, time and pause, as a clause.</param>
/// <param name="Facts">More of what was found, each as a clause.</param>
/// <param name="Warnings">What isn't copied, and what clients must change, each as a clause.</param>
/// <param name="Refusals">All reasons why it can't be done.</param>
public sealed record TakeoverPlan(
    string Summary, IReadOnlyList<string> Facts, IReadOnlyList<string> Warnings, IReadOnlyList<Diagnostic> Refusals)
{
    /// <summary>In a rehearsal, the reasons why the switch would be refused. They don't stop the rehearsal.</summary>
    public IReadOnlyList<Diagnostic> SwitchRefusals { get; init; } = [];

    /// <summary>What couldn't be found out about the clients.</summary>
    public IReadOnlyList<UncheckedClients> Unchecked { get; init; } = [];
}

/// <summary>A check of a source's clients that wasn't possible.</summary>
/// <param name="What">Completes "RedisInfra couldn't check ...".</param>
/// <param name="Why">The reason, as a clause.</param>
public sealed record UncheckedClients(string What, string Why);
