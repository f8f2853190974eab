using RedisInfra.Contract.Storage;
using RedisInfra.Model.Rollout;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Storage;

/// <summary>The result of <see cref="FolderPlanner"/>.</summary>
/// <param name="Assignment">What the agents are told, unless there are refusals.</param>
/// <param name="Refusals">The folders that don't fit, and for which the user hasn't decided.</param>
/// <param name="Effects">What happens to the folders for which the user has decided.</param>
public sealed record FolderPlan(
    FolderAssignment Assignment, IReadOnlyList<Diagnostic> Refusals, IReadOnlyList<Effect> Effects);

/// <summary>What the provider has found out about the data folders of a group of servers.</summary>
/// <param name="Owner">The deployment.</param>
/// <param name="Folders">The folders that the provider has inspected. Members without a volume have none.</param>
/// <param name="NewInstallation">The id for an installation that begins now.</param>
public sealed record FolderSurvey(FolderOwner Owner, IReadOnlyList<FolderReport> Folders, string NewInstallation)
{
    /// <summary>The declared members.</summary>
    public IReadOnlyList<string> Members { get; init; } = [];

    /// <inheritdoc cref="Rollout.DataCheckSpec.IsPool"/>
    public bool IsPool { get; init; }

    /// <summary>The assignment that pods mount now; null if there is none.</summary>
    public FolderAssignment? Current { get; init; }

    /// <summary>The identities of clusters that the user has declared to be predecessors of this one.</summary>
    public IReadOnlyList<string> FormerClusters { get; init; } = [];
}
