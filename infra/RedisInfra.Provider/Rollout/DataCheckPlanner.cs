using k8s.Models;
using RedisInfra.Contract.Rollout;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Stopping;

namespace RedisInfra.Provider.Rollout;

/// <summary>What the check of a DataCheck has seen.</summary>
internal sealed record DataObservation(Restart Restart)
{
    /// <summary>Whether PVCs of the servers exist, or a record of their folders.</summary>
    public bool HasVolumes { get; init; }

    /// <summary>Whether the update has to read folders, or to write another assignment.</summary>
    public bool HasFolderWork { get; init; }
}

internal enum DataCheckState
{
    /// <summary>Kubernetes hasn't answered, so the update must review the servers.</summary>
    Unobserved,

    /// <summary>No pod restarts, and the folders are assigned.</summary>
    Settled,

    /// <summary>The update has to prepare a restart, or to assign folders.</summary>
    Changing,
}

/// <param name="Consent">The consent that applies to this update; null while the change isn't known.</param>
/// <param name="Pods">The UIDs of the pods that this consent covers.</param>
internal sealed record DataCheckPlan(DataCheckState State, Consent? Consent, string[] Pods)
{
    /// <summary>Whether an existing deployment has lost all of its pods and volumes.</summary>
    public bool StartsEmpty { get; init; }
}

/// <summary>Decides which consent applies to an update, and whether the DataCheck has work to do. Pure.</summary>
internal static class DataCheckPlanner
{
    /// <param name="old">What was declared before; null for a new deployment.</param>
    /// <param name="lastPods">The <see cref="DataCheckPlan.Pods"/> of the last update.</param>
    /// <param name="observed">Null if there was no answer.</param>
    public static DataCheckPlan Plan(
        DeclaredChange? old, string[] lastPods, DeclaredChange declared, DataObservation? observed)
    {
        if (observed is not { Restart: var restart })
            return new(DataCheckState.Unobserved, declared.Consent, lastPods);

        var (consent, pods) = ConsentTo(restart, old?.Consent, lastPods);
        var hasWork = restart.Pods.Count > 0 || observed.HasFolderWork;
        // Folders on NFS outlive their PVCs.
        var mayHaveVolumes = observed.HasVolumes || declared.Spec.IsOnNfs;
        var hasLostEverything = old is not null && restart.HasNoPods && !mayHaveVolumes;
        return new(hasWork ? DataCheckState.Changing : DataCheckState.Settled, consent, pods)
        {
            StartsEmpty = hasLostEverything && declared.Phase != StopPhase.Stopped,
        };
    }

    /// <summary>The consent that applies to this update, and the UIDs of the pods that it covers.</summary>
    private static (Consent? Consent, string[] Pods) ConsentTo(Restart restart, Consent? last, string[] lastPods)
    {
        var (consent, pods) = (restart.Inputs.Consent, lastPods);
        var restarting = UidsOf(restart.Pods.Except(restart.Undecided));
        var hasUnusedConsent = last is not null && last.AllowsOnce(DataErrors.RestartLosesKeys)
            && restart.OtherPods.Any(pod => !pod.IsTerminating() && lastPods.Contains(pod.Uid()));
        if (hasUnusedConsent || restarting.Except(lastPods).Any())
        {
            pods = restarting;
            if (consent is not null && consent.Change == last?.Change)
                consent = UndeclaredRestart.ConsentAfter(consent);
        }

        // The command or the Rollout has named this code, for a restart that can't be seen from here.
        var offered = consent is null ? null : UndeclaredRestart.ConsentAfter(consent);
        return offered is not null && offered.AllowsOnce(DataErrors.RestartLosesKeys)
            ? (offered, UidsOf([.. restart.Pods, .. restart.OtherPods]))
            : (consent, pods);

        static string[] UidsOf(IEnumerable<V1Pod> pods) => [.. pods.Select(pod => pod.Uid() ?? "").Order()];
    }
}
