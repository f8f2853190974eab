using RedisInfra.Model.Cluster.Observation;

namespace RedisInfra.Model.Cluster.Migration;

/// <summary>
/// Notices a move that kills a server, so that it isn't repeated again and again. One restart may have any cause. A
/// second one before another slot has moved counts as the move's.
/// </summary>
public sealed class MoveKills
{
    private readonly Dictionary<string, string> _runIds = [];
    private readonly HashSet<(string Name, int SlotsDone)> _restarts = [];

    /// <summary>The name of a master that the move has killed; null to go on.</summary>
    /// <param name="observed">The cluster now.</param>
    /// <param name="slotsDone">The number of slots that this run has moved.</param>
    public string? See(ObservedCluster observed, int slotsDone)
    {
        foreach (var view in observed.Live)
        {
            var name = view.Member.Name;
            var hasRestarted = _runIds.GetValueOrDefault(name, view.RunId) != view.RunId;
            _runIds[name] = view.RunId;
            if (hasRestarted && view.Self.IsMaster && !_restarts.Add((name, slotsDone)))
                return name;
        }

        return null;
    }
}
