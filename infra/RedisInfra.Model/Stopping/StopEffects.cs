using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Rollout;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Stopping;

/// <summary>What a preview says about a deployment that stops or starts. Pure.</summary>
public static class StopEffects
{
    /// <summary>
    /// The effect of an update; null if it neither stops nor starts pods. The pods are counted in the observed
    /// workloads, because the last update may not have finished.
    /// </summary>
    public static Effect? Find(Declaration last, Declaration target, Observation observation)
    {
        var current = target.Workloads.Sum(workload => CountPods(workload, observation));
        var hasBackups = target.OfKind(Kinds.CronJob).Any();
        if (target.IsStopped && current > 0)
        {
            var stop = $"stops {Amounts.Count(current, "pod")}, so clients can't connect; PVCs and Services stay";
            return new(EffectKind.Stop, hasBackups ? $"{stop}; backups are suspended" : stop);
        }

        var starting = target.Workloads.Sum(workload => workload.Replicas ?? 0) - current;
        if (!last.IsStopped || starting <= 0)
            return null;

        var start = $"starts {Amounts.Count(starting, "pod")}, and waits until the deployment serves";
        return new(EffectKind.Start, hasBackups ? $"{start}; backups resume" : start);
    }

    private static int CountPods(DeclaredObject workload, Observation observation) =>
        observation.Find(workload.Kind, workload.Name)?.Replicas
        ?? observation.Pods.Count(pod => pod.IsOrphan && workload.Selects(pod.Labels));
}
