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
