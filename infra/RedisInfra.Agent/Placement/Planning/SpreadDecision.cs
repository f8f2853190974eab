using RedisInfra.Contract.Placement;

namespace RedisInfra.Agent.Placement.Planning;

/// <summary>What the coordinator does after it has asked the members.</summary>
internal abstract record SpreadDecision
{
    private SpreadDecision()
    {
    }

    /// <summary>No switchover would remove a single point of failure.</summary>
    public sealed record Settled : SpreadDecision;

    /// <summary>The cluster isn't calm, so the masters stay where they are for now.</summary>
    public sealed record Wait(string Reason) : SpreadDecision;

    /// <summary>The first switchover of a plan. The rest is planned when all members know the new roles.</summary>
    public sealed record SwitchOver(PlannedSwitchover Step, string ReplicaId) : SpreadDecision;
}
