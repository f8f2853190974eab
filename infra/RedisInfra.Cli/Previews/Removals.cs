using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Shared;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Previews;

/// <summary>
/// Finds out what becomes of the data of removed deployments and pools. It reads the steps that delete the data, and
/// no declaration, so it is also right after an interrupted run.
/// </summary>
internal static class Removals
{
    private const string Own = "redisinfra:index:";
    private const string Preflight = $"{Own}Preflight", Drain = $"{Own}Drain";
    private const string Claim = "kubernetes:core/v1:PersistentVolumeClaim";

    /// <summary>The effects of removed deployments and pools, and of replaced claims and workloads.</summary>
    public static IEnumerable<PreviewEffect> EffectsIn(PreviewDocument preview) =>
        Removed(preview).Select(Effect).Concat(preview.Steps.Where(step => step.Replaces).SelectMany(Replaced));

    /// <summary>
    /// A refusal for each deployment or pool that is removed while one of the same kind is created. That is what
    /// another name in a program or a stack file looks like.
    /// </summary>
    public static IEnumerable<Diagnostic> RenamesIn(PreviewDocument preview) =>
        from removed in preview.Steps
        where removed.Op == "delete" && (removed.Type == Preflight || IsPoolDrain(removed))
        let created = preview.Steps.FirstOrDefault(step => step.Op == "create" && CouldReplace(step, removed))
        where created is not null
        orderby NameOf(removed)
        select CommandLineErrors.Rename.At(
            NameOf(removed), $"{NameOf(removed)} is removed while {NameOf(created)} is created.");

    private static bool CouldReplace(PlannedStep created, PlannedStep removed)
    {
        if (created.Type != removed.Type || created.Component != removed.Component)
            return false;
        return created.Type == Preflight || (IsPoolDrain(created) && created.Deployment == removed.Deployment);
    }

    /// <summary>"cache" for a deployment, "cache/alpha" for a pool.</summary>
    private static string NameOf(PlannedStep step)
    {
        var pool = IsPoolDrain(step) ? PlannedStep.Text(step.New ?? step.Old, SpecJson.InputName, "name") : null;
        return pool ?? step.Deployment;
    }

    /// <summary>The shards of a pool may be Sentinel sets, which have drains of their own.</summary>
    private static bool IsPoolDrain(PlannedStep step) => IsDrain(step, PoolSpec.Kind);

    private static bool IsDrain(PlannedStep step, string kind) =>
        step.Type == Drain && PlannedStep.Text(step.New ?? step.Old, "kind") == kind;

    /// <summary>
    /// The deleted resources of each deployment that loses its servers. Shards don't count whose drain stays: it moves
    /// their keys first.
    /// </summary>
    private static IEnumerable<IGrouping<string, PlannedStep>> Removed(PreviewDocument preview) =>
        from step in preview.Steps
        where step is { Op: "delete", Component.Length: > 0 }
        group step by step.Deployment into removed
        where removed.Any(step => IsDrain(step, ClusterSpec.Kind) || IsPoolDrain(step)
            || (step.Component is not ($"{Own}RedisCluster" or $"{Own}TwemproxyPool")
                && (step.OldDurability is not null || DeletesClaims(step))))
        select removed;

    private static PreviewEffect Effect(IGrouping<string, PlannedStep> removed)
    {
        string[] pools = [.. removed.Where(IsPoolDrain).Select(NameOf)];
        var what = pools.Length == 0 || removed.Any(step => step.Type == Preflight)
            ? "it is removed" : $"{Amounts.List(pools)} {(pools.Length == 1 ? "is" : "are")} removed";
        return removed.Any(DeletesClaims)
            ? new(EffectKind.DataLoss, removed.Key, $"{what}, and its claims are deleted")
            : removed.Any(KeepsDataInPods)
            ? new(EffectKind.DataLoss, removed.Key, $"{what} with all its keys, because they are only in its pods")
            : new(EffectKind.Data, removed.Key, $"{what}; its volumes are kept");
    }

    private static IEnumerable<PreviewEffect> Replaced(PlannedStep step)
    {
        if (step.Type == Claim && DeletesClaims(step))
            yield return new(EffectKind.DataLoss, step.Deployment, $"claim {step.Name} is replaced by an empty one");
        if (KeepsDataInPods(step) && !step.OnlyGrowsClaims)
        {
            yield return new(
                EffectKind.DataLoss, step.Deployment,
                $"{step.Name} is replaced with all its pods at once, and its keys are only in them");
        }
    }

    /// <summary>A claim on NFS names its volume, whose files are never deleted.</summary>
    private static bool DeletesClaims(PlannedStep step) => step.Type == Claim
        ? step is { IsRetained: false, Component.Length: > 0 }
            && PlannedStep.Text(step.Old, "spec", "volumeName") is null
        : (step.Type == $"{Own}Volumes" || step.Type == Drain)
            && PlannedStep.Text(step.Old, "kubernetes", "claimPolicy") == "delete";

    private static bool KeepsDataInPods(PlannedStep step) =>
        step.OldDurability is Durability.None or Durability.Replicas;
}
