using System.Text.Json.Nodes;
using RedisInfra.Kubernetes;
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
    private const string Preflight = $"{PlannedStep.OwnTypePrefix}Preflight";
    private const string HealthCheck = $"{PlannedStep.OwnTypePrefix}HealthCheck";
    private const string Drain = $"{PlannedStep.OwnTypePrefix}Drain";
    private const string Volumes = $"{PlannedStep.OwnTypePrefix}Volumes";
    private const string RedisCluster = $"{PlannedStep.OwnTypePrefix}RedisCluster";
    private const string TwemproxyPool = $"{PlannedStep.OwnTypePrefix}TwemproxyPool";
    private const string RedisStatefulSet = $"{PlannedStep.OwnTypePrefix}RedisStatefulSet";
    private const string StatefulSet = "kubernetes:apps/v1:StatefulSet";
    private const string Pvc = "kubernetes:core/v1:PersistentVolumeClaim";
    private const string PersistentVolume = "kubernetes:core/v1:PersistentVolume";

    /// <summary>The effects of removed deployments, pools and namespaces, and of replaced PVCs and workloads.</summary>
    public static IEnumerable<PreviewEffect> EffectsIn(PreviewDocument preview)
    {
        var deletionsByDeployment = preview.Steps
            .Where(step => step is { Op: "delete", Component.Length: > 0 } && !IsPvcOfProgram(step))
            .GroupBy(step => step.Deployment);
        var removals = deletionsByDeployment.Where(RemovesServers)
            .Select(deletions => EffectOfRemoval(deletions) with { RemovesServers = true });
        var losses = NamespaceLossesIn(preview).ToList();
        var replacements = preview.Steps.Where(step => step.Replaces).SelectMany(EffectsOfReplacement);
        return [.. losses, .. removals.ExceptBy(losses.Select(DeploymentOf), DeploymentOf), .. replacements];

        static string DeploymentOf(PreviewEffect effect) => effect.Deployment;
    }

    /// <summary>
    /// A loss for each deployment whose namespace the program deletes. No retention policy keeps a PVC then.
    /// </summary>
    public static IEnumerable<PreviewEffect> NamespaceLossesIn(PreviewDocument preview)
    {
        var deleted = preview.Steps.Select(step => step.DeletedNamespace).OfType<string>().ToHashSet();
        var deployments = preview.Steps.Where(step => step.Component != "").GroupBy(step => step.Deployment);
        foreach (var steps in deployments)
        {
            var namespaces = steps.Select(step => PlannedStep.Text(step.OldInputs, "kubernetes", "namespace"));
            var name = namespaces.OfType<string>().FirstOrDefault(deleted.Contains);
            if (name is null || !HasDataInNamespace(steps))
                continue;
            var text = $"its namespace {name} is deleted, with all pods and PVCs in it";
            yield return new(EffectKind.DataLoss, steps.Key, text) { RemovesServers = true };
        }
    }

    /// <summary>
    /// A refusal for each deployment or pool that is removed while one of the same kind is created. That is what
    /// another name in a program or a stack file looks like.
    /// </summary>
    public static IEnumerable<Diagnostic> RenamesIn(PreviewDocument preview)
    {
        var removals = preview.Steps.Where(step => step.Op == "delete" && StandsForDeploymentOrPool(step));
        foreach (var removed in removals.OrderBy(NameOf))
        {
            var created = preview.Steps.FirstOrDefault(step => step.Op == "create" && CouldReplace(step, removed));
            if (created is null)
                continue;
            var successor = SuccessorAdvice.For(NameOf(removed), "the same settings");
            yield return CommandLineErrors.Rename.At(
                NameOf(removed), $"{NameOf(removed)} is removed while {NameOf(created)} is created.",
                remedy: $"{CommandLineErrors.Rename.Remedy} {successor}.");
        }
    }

    /// <summary>
    /// A refusal for each StatefulSet with data that is replaced without its Volumes having prepared that.
    /// </summary>
    public static IEnumerable<Diagnostic> UnpreparedReplacementsIn(PreviewDocument preview)
    {
        // A deployment that is created again in another Kubernetes cluster has no pods there yet.
        var moved = preview.Steps.Where(step => step is { Type: Preflight, Replaces: true })
            .Select(step => step.Deployment).ToHashSet();
        var replacements = preview.Steps
            .Where(step => step is { Type: StatefulSet, Op: "replace", OldDurability: not null, Reasons: [_, ..] })
            .Where(step => !moved.Contains(step.Deployment));
        foreach (var set in replacements)
        {
            if (!set.OnlyGrowsPvcs)
                yield return Unprepared(set, $"Pulumi would replace it because of {Amounts.List(set.Reasons)}.");
            else if (set.DeletesLast)
                yield return Unprepared(set, "Pulumi would delete it after its replacement, which has the same name.");
        }

        static Diagnostic Unprepared(PlannedStep set, string text) => ArgumentErrors.UnsupportedSetting.At(
            $"StatefulSet {set.Name}", text,
            cause: "RedisInfra only replaces a StatefulSet with data for larger PVCs, and then deletes it first.",
            remedy: "Remove the transform or the option that causes this. To restart the pods, run "
                + "`redisinfra restart`. To label PVCs, use the setting `labels`.");
    }

    /// <summary>Each deployment has one Preflight, and each pool has one Drain.</summary>
    private static bool StandsForDeploymentOrPool(PlannedStep step) => step.Type == Preflight || IsPoolDrain(step);

    private static bool CouldReplace(PlannedStep created, PlannedStep removed)
    {
        if (created.Type != removed.Type || created.Component != removed.Component)
            return false;
        var isPoolOfSameDeployment = IsPoolDrain(created) && created.Deployment == removed.Deployment;
        return created.Type == Preflight || isPoolOfSameDeployment;
    }

    /// <summary>"cache" for a deployment, "cache/alpha" for a pool.</summary>
    private static string NameOf(PlannedStep step)
    {
        var pool =
            IsPoolDrain(step) ? PlannedStep.Text(step.NewInputs ?? step.OldInputs, SpecJson.InputName, "name") : null;
        return pool ?? step.Deployment;
    }

    /// <summary>The shards of a pool may be Sentinel sets, which have drains of their own.</summary>
    private static bool IsPoolDrain(PlannedStep step) => IsDrain(step, PoolSpec.Kind);

    private static bool IsDrain(PlannedStep step, string kind) =>
        step.Type == Drain && PlannedStep.Text(step.NewInputs ?? step.OldInputs, "kind") == kind;

    /// <summary>
    /// Whether the deletions of one deployment take servers away without moving their keys first. The pods of a removed
    /// shard are only deleted after their drain, unless the deletion of the HealthCheck has released them.
    /// </summary>
    private static bool RemovesServers(IEnumerable<PlannedStep> deletions)
    {
        if (deletions.Any(step => IsDrain(step, ClusterSpec.Kind) || IsPoolDrain(step)))
            return true;

        var hasShards = deletions.First().Component is RedisCluster or TwemproxyPool or RedisStatefulSet;
        if (hasShards && !deletions.Any(step => step.Type == HealthCheck))
            return false;
        return deletions.Any(step => step.OldDurability is not null || DeletesPvcs(step));
    }

    private static PreviewEffect EffectOfRemoval(IGrouping<string, PlannedStep> deletions)
    {
        var deployment = deletions.Key;
        var removal = FormatRemoval(deletions);
        if (deletions.Any(DeletesPvcs))
            return new(EffectKind.DataLoss, deployment, $"{removal}, and its PVCs are deleted");
        if (!deletions.Any(KeepsDataInPods))
            return new(EffectKind.Data, deployment, $"{removal}; its volumes are kept");
        return new(EffectKind.DataLoss, deployment, $"{removal} with all its keys, because they are only in its pods");
    }

    /// <summary>Says whether the whole deployment is removed, or only some of its pools.</summary>
    private static string FormatRemoval(IEnumerable<PlannedStep> deletions)
    {
        var pools = deletions.Where(IsPoolDrain).Select(NameOf).ToList();
        var isWholeDeployment = pools.Count == 0 || deletions.Any(step => step.Type == Preflight);
        if (isWholeDeployment)
            return "it is removed";
        return pools.Count == 1 ? $"{pools[0]} is removed" : $"{Amounts.List(pools)} are removed";
    }

    private static IEnumerable<PreviewEffect> EffectsOfReplacement(PlannedStep step)
    {
        if (step.Type == Pvc && DeletesPvcs(step))
            yield return new(EffectKind.DataLoss, step.Deployment, $"PVC {step.Name} is replaced by an empty one");
        // The pods of a StatefulSet outlive it.
        if (KeepsDataInPods(step) && step.Type != StatefulSet)
        {
            yield return new(
                EffectKind.DataLoss, step.Deployment,
                $"{step.Name} is replaced with all its pods at once, and its keys are only in them");
        }
    }

    /// <summary>Whether deleting the resource deletes PVCs together with their data.</summary>
    private static bool DeletesPvcs(PlannedStep step)
    {
        if (step.Type is Volumes or Drain)
            return PlannedStep.Text(step.OldInputs, "kubernetes", "claimPolicy") == "delete";
        if (step is not { Type: Pvc, IsRetained: false, Component.Length: > 0 })
            return false;

        // A PVC on NFS names its volume, whose files are never deleted.
        return PlannedStep.Text(step.OldInputs, "spec", "volumeName") is null;
    }

    /// <summary>A program can give its own PVC our component as the parent. Secret labels may be ours.</summary>
    private static bool IsPvcOfProgram(PlannedStep step)
    {
        var metadata = step.OldInputs.At("metadata");
        var hasSecretLabels = metadata is JsonValue || metadata.At("labels") is JsonValue;
        return step is { Type: Pvc, IsOfDeployment: false } && !hasSecretLabels;
    }

    /// <summary>Only files on NFS outlive a namespace, and only the PersistentVolumes for NFS are declared.</summary>
    private static bool HasDataInNamespace(IEnumerable<PlannedStep> steps)
    {
        var hasOtherStorage = steps.Any(
            step => KeepsDataInPods(step) || step.OldInputs.At("spec", "volumeClaimTemplates") is JsonArray and not []);
        var isOnlyOnNfs = steps.Any(step => step.Type == PersistentVolume) && !hasOtherStorage;
        return steps.Any(step => step.OldDurability is not null) && !isOnlyOnNfs;
    }

    private static bool KeepsDataInPods(PlannedStep step) =>
        step.OldDurability is Durability.None or Durability.Replicas;
}
