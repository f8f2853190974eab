using System.Text.Json.Nodes;
using RedisInfra.Cli.Deployed;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Backups.Jobs;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Shared;
using RedisInfra.Provider.Health;
using RedisInfra.Redis.Diagnostics;
using static RedisInfra.Cli.Previews.PlannedStep;

namespace RedisInfra.Cli.Previews;

/// <summary>
/// Finds out whether a deployment is backed up before it is deleted, and whether its backups outlive the deletion. The
/// provider can't report that, because Pulumi doesn't ask it about deletions in a preview.
/// </summary>
internal static class FinalBackupEffects
{
    private const string HealthCheck = $"{OwnTypePrefix}HealthCheck";
    private const string BackupCheck = $"{OwnTypePrefix}BackupCheck";
    private const string Preflight = $"{OwnTypePrefix}Preflight";
    private const string CronJob = "kubernetes:batch/v1:CronJob";
    private const string Pvc = "PersistentVolumeClaim";

    /// <param name="preview">The preview.</param>
    /// <param name="removals">The effects of its removals.</param>
    public static IEnumerable<PreviewEffect> In(PreviewDocument preview, IReadOnlyList<PreviewEffect> removals)
    {
        var deletions = preview.Steps.Where(step => step is { Op: "delete", IsRetained: false }).ToList();
        foreach (var deployment in deletions.GroupBy(step => step.Deployment))
        {
            var checks = deployment.Where(step => step.Type == BackupCheck).ToList();
            var backups = deployment.Where(step => step.Type == HealthCheck)
                .SelectMany(check => BackupsOf(check, deletions)).ToList();
            var losesData = removals.Any(
                effect => effect.Kind == EffectKind.DataLoss && effect.Deployment == deployment.Key);
            var isRemoved = deployment.Any(step => step.Type == Preflight);
            if (isRemoved && losesData && checks.Count > 0 && backups.Count == 0)
                backups.Add(MissingBackupOf([.. deployment], checks));

            var lostTargets = checks.SelectMany(check => LostTargetsOf(check, deletions));
            foreach (var effect in backups.Concat(lostTargets))
                yield return new PreviewEffect(effect.Kind, deployment.Key, effect.Text);
        }
    }

    private static IEnumerable<Effect> BackupsOf(PlannedStep healthCheck, List<PlannedStep> deletions)
    {
        if (healthCheck.OldInputs.At(FinalBackup.InputName) is not JsonArray backups)
            return [];
        var needed = SpecJson.Read<FinalBackup[]>(backups).Where(backup => backup.IsNeeded);
        // A component can't see this option if it inherits it from a parent.
        if (deletions.Find(step => step.Urn == healthCheck.DeletedWith) is not { } owner)
            return needed.Select(backup => FinalBackups.EffectOf(backup, NamespaceOf(healthCheck)));
        return needed.Select(backup => new Effect(
            EffectKind.DataLoss,
            $"no backup of {backup.Name} is taken, because it has the option DeletedWith for {TitleOf(owner.Urn)}; if "
            + $"you need its keys, first run redisinfra backup run {DeployedBackups.NameOf(backup.CronJob)}"));
    }

    /// <summary>Says why no backup is taken of a deployment that has backups, and how the user can get one.</summary>
    private static Effect MissingBackupOf(List<PlannedStep> deletions, List<PlannedStep> checks)
    {
        var reason = "the last up that succeeded didn't ask for one";
        if (checks.Any(check => check.OldInputs.At(SpecJson.InputName, "beforeChanges")?.ToString() == "false"))
            reason = "backups.beforeChanges is false";
        else if (!deletions.Any(step => step.Type == HealthCheck))
            reason = "no up of it has succeeded yet, or its deletion has already begun";

        // The command runs the Job of a CronJob, and an update creates the CronJobs last.
        var existing = deletions.Where(step => step.Type == CronJob)
            .Select(step => Text(step.OldInputs, "metadata", "name"));
        var cronJobs = checks.Select(check => Text(check.OldInputs, SpecJson.InputName, "name"))
            .Intersect(existing).ToList();
        var commands = cronJobs.Select(name => $"redisinfra backup run {DeployedBackups.NameOf(name!)}");
        var advice = cronJobs.Count == checks.Count
            ? $"run {Amounts.List(commands)}"
            : "let an up of it succeed, and then run redisinfra backup run";
        return new(
            EffectKind.DataLoss, $"no backup is taken first, because {reason}; if you need its keys, first {advice}");
    }

    /// <summary>
    /// The same stack may declare the PVC to which the backups are written, the Secret with their key, or the namespace
    /// of both.
    /// </summary>
    private static IEnumerable<Effect> LostTargetsOf(PlannedStep backupCheck, List<PlannedStep> deletions)
    {
        var needs = backupCheck.OldInputs.At(SpecJson.InputName, "needs") as JsonArray ?? [];
        var ownNamespace = NamespaceOf(backupCheck);
        foreach (var need in needs.Where(need => deletions.Any(step => IsNamespace(step) || IsObject(step, need))))
        {
            var name = Text(need, "name");
            if (Text(need, "kind") == Pvc)
                yield return new(EffectKind.DataLoss, $"PVC {name}, which has its backups, is deleted, too");
            else if (Text(need, "key") == BackupKey.Entry)
                yield return new(EffectKind.DataLoss, $"Secret {name}, which has its backups' key, is deleted, too");
        }

        bool IsNamespace(PlannedStep step) => step.DeletedNamespace == ownNamespace;

        bool IsObject(PlannedStep step, JsonNode? need) => step.Type == $"kubernetes:core/v1:{Text(need, "kind")}"
            && Text(step.OldInputs, "metadata", "name") == Text(need, "name")
            && (Text(step.OldInputs, "metadata", "namespace") ?? ownNamespace) == ownNamespace;
    }

    private static string NamespaceOf(PlannedStep step) => Text(step.OldInputs, "kubernetes", "namespace") ?? "";
}
