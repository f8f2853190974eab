using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Migration;

/// <summary>
/// An atomic import, which is judged by the commands that its destination rejects (hazard 23). Counting its keys would
/// prove nothing, because keys expire.
/// </summary>
/// <param name="Before">The destination's view just before the import.</param>
/// <param name="Slots">The imported slots.</param>
public sealed record SlotImport(NodeView.Live Before, SlotSet Slots)
{
    /// <summary>Whether the destination owns the slots.</summary>
    public bool IsFinished(NodeView.Live now) => Slots.Except(now.Self.Slots).IsEmpty;

    /// <summary>
    /// The loss by a finished import; null if nothing was rejected. A restart resets the server's count, and makes the
    /// <see cref="Arrival"/> doubtful instead.
    /// </summary>
    public Diagnostic? FindLoss(NodeView.Live now)
    {
        var rejected = now.RejectedCommands - Before.RejectedCommands;
        if (rejected <= 0 || now.RunId != Before.RunId)
            return null;

        return ClusterErrors.KeysRejectedInMove.At(
            $"slots {Slots}",
            $"{now.Member.Name} has taken these slots although it has rejected {Amounts.Count(rejected, "command")} "
                + "that copied their keys.");
    }
}
