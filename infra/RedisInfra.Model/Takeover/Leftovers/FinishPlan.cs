using RedisInfra.Model.Takeover.Releases;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Takeover.Leftovers;

/// <summary>What the end of a takeover does with the objects of the old installation.</summary>
/// <param name="Deleted">The objects to delete, in this order.</param>
/// <param name="Kept">The objects that stay, each with a clause that says why.</param>
/// <param name="Refusals">If there are any, nothing may be deleted.</param>
public sealed record FinishPlan(
    IReadOnlyList<LiveObject> Deleted, IReadOnlyList<(ObjectName Id, string Reason)> Kept,
    IReadOnlyList<Diagnostic> Refusals);
