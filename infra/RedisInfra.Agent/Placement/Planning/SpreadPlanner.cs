using RedisInfra.Agent.Cluster.Planning;
using RedisInfra.Contract.Placement;
using RedisInfra.Redis.ClusterNodes;

namespace RedisInfra.Agent.Placement.Planning;

/// <summary>
/// Decides when the masters of a Redis Cluster are spread. <see cref="MasterSpread"/> decides how.
/// SpreadSimulationTests runs this planner in the agents.
/// </summary>
public static class SpreadPlanner
{
    /// <summary>
    /// How long all members must have been ready before an agent acts. The next pod of a node upgrade usually stops
    /// sooner, and would undo the switchover.
    /// </summary>
    private static readonly TimeSpan s_calmTime = TimeSpan.FromMinutes(2);

    /// <summary>Only the agent of the master of slot 0 spreads the masters, so no two agents act at once.</summary>
    internal static bool IsCoordinator(NodeTable known) => known.Self is { } self && self.Slots.Contains(0);

    /// <summary>The decision of the coordinator.</summary>
    /// <param name="known">What the coordinator's server knows.</param>
    /// <param name="hosts">All declared members.</param>
    /// <param name="answers">The reports of the hosts that have answered.</param>
    internal static SpreadDecision Next(
        NodeTable known, IReadOnlyList<string> hosts, IReadOnlyDictionary<string, AgentRoleReport> answers)
    {
        if (FindObstacle(known, hosts, answers) is { } obstacle)
            return new SpreadDecision.Wait(obstacle);
        var roles = answers.ToDictionary(answer => answer.Key, answer => answer.Value.Role);
        var plan = MasterSpread.PlanSwitchovers(roles);
        return plan.IsEmpty
            ? new SpreadDecision.Settled()
            : new SpreadDecision.SwitchOver(plan[0], roles[plan[0].Replica.Name].Id);
    }

    /// <summary>The obstacle to a switchover in the coordinator's own view; null if there is none.</summary>
    internal static string? FindObstacle(NodeTable known, int declaredMembers)
    {
        if (known.Lines.Count != declaredMembers)
            return "the cluster has other members than are declared";
        return known.Lines.Any(line => line.IsFailing) ? "a member has failed" : null;
    }

    /// <summary>The obstacle to a switchover in the answer of one member; null if there is none.</summary>
    /// <param name="view">The coordinator's <see cref="AgentRoleReport.View"/>.</param>
    internal static string? FindObstacle(string host, AgentRoleReport? answer, string view) => answer switch
    {
        null => $"{host} doesn't answer",
        { IsHeld: true } => $"an update, a backup or a command holds the roles at {host}",
        { IsLeaving: true } => $"{host} is about to stop",
        { Role.IsMovingSlots: true } => $"{host} moves slots",
        _ when answer.View != view => $"{host} knows other roles or slots",
        _ when !answer.Role.IsConnected || answer.ReadyFor < s_calmTime => $"{host} hasn't been ready for long",
        _ => null,
    };

    private static string? FindObstacle(
        NodeTable known, IReadOnlyList<string> hosts, IReadOnlyDictionary<string, AgentRoleReport> answers)
    {
        var view = ViewDigest.OfRoles(known.Lines);
        var ofMembers = hosts.Select(host => FindObstacle(host, answers.GetValueOrDefault(host), view));
        return FindObstacle(known, hosts.Count) ?? ofMembers.FirstOrDefault(obstacle => obstacle is not null);
    }
}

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
