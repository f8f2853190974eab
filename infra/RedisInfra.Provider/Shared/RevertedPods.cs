using System.Collections.Concurrent;

namespace RedisInfra.Provider.Shared;

/// <summary>
/// Tells the Rollout what the DataCheck has found out, earlier in the same run, about pods whose template was edited by
/// hand. The Rollout has no template to compare with. Pods are named by their UIDs, so a new pod has no entry.
/// </summary>
internal sealed class RevertedPods
{
    private readonly ConcurrentDictionary<string, bool> _restarts = new();

    /// <summary>Records whether reverting the template restarts a pod.</summary>
    public void Record(string uid, bool restarts) => _restarts[uid] = restarts;

    /// <summary>Whether reverting the template restarts the pod; null if its template wasn't edited.</summary>
    public bool? Restarts(string? uid) => _restarts.TryGetValue(uid ?? "", out var restarts) ? restarts : null;
}
