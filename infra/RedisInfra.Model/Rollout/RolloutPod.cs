namespace RedisInfra.Model.Rollout;

/// <summary>A pod that has to restart.</summary>
/// <param name="Name">Its name, which ends with its number in the workload.</param>
/// <param name="Workload">The place of its workload among the component's workloads.</param>
/// <param name="IsReady">Whether it is ready.</param>
/// <param name="IsMaster">Whether others depend on it: a master with replicas, or the leader of an ensemble.</param>
public sealed record RolloutPod(string Name, int Workload, bool IsReady, bool IsMaster)
{
    internal int Number => int.TryParse(Name.AsSpan(Name.LastIndexOf('-') + 1), out var number) ? number : 0;

    /// <inheritdoc/>
    public override string ToString() => IsMaster ? $"{Name} (master)" : Name;
}
