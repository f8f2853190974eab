using RedisInfra.Model.Cluster.Observation;

namespace RedisInfra.Model.Cluster.Migration;

/// <summary>
/// Detects a slot migration that kills a server, so that the migration isn't retried forever. One restart may have any
/// cause. A second restart before another slot has moved is blamed on the migration.
/// </summary>
public sealed class MoveKills
{
    private readonly Dictionary<string, string> _runIds = [];
    private readonly HashSet<(string Name, int SlotsDone)> _restarts = [];

    /// <summary>
    /// Records an observation. Returns the name of a master that the migration has killed; null if the migration may
    /// continue.
    /// </summary>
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
