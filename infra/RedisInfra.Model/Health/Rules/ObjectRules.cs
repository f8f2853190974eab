using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Drift;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Rollout;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Health.Rules;

/// <summary>Every declared object exists, and is as it was declared.</summary>
internal static class ObjectRules
{
    private const string PvcPolicy = "persistentVolumeClaimRetentionPolicy";

    /// <summary>The fields of a workload that can't change, so that Pulumi would delete it with its pods.</summary>
    private static readonly string[] s_immutableFields =
        ["spec.selector", "spec.serviceName", "spec.volumeClaimTemplates", "spec.podManagementPolicy"];

    public static IEnumerable<Finding> Find(HealthContext context) => context.Declaration.Objects
        .Where(declared => context.Observation.Knows(declared.Kind, declared.Name))
        .SelectMany(declared => context.Observation.Find(declared.Kind, declared.Name) switch
        {
            null => [Missing(declared)],
            { IsTerminating: true } found => [Terminating(found)],
            var found => Differences(declared, found, context.Declaration.IsStopped),
        });

    /// <summary>Whether somebody has changed the selector of an object.</summary>
    public static bool HasOtherSelector(DeclaredObject declared, ObservedObject found)
    {
        if (declared.Selector is not { } labels)
            return false;
        return found.Selector is not { } terms || terms.Length != labels.Count || !terms.All(IsDeclared);

        bool IsDeclared(LabelRequirement term) =>
            term is { Operator: "In", Values: [var value] } && labels.GetValueOrDefault(term.Key) == value;
    }

    private static Finding Missing(DeclaredObject declared)
    {
        var missing = Finding.About($"{declared}", LevelWithout(declared), HealthErrors.ObjectMissing);
        return missing with { Action = UpAction.Revert };
    }

    /// <summary>Pods keep running without their other objects, but clients and members need the Services now.</summary>
    private static HealthLevel LevelWithout(DeclaredObject declared) =>
        declared.Kind == Kinds.Service && !IsForMonitoring(declared) ? HealthLevel.Failing : HealthLevel.AtRisk;

    /// <summary>
    /// Whether only Prometheus uses the object. Its name alone can't tell, because a deployment may be called
    /// "shop-metrics".
    /// </summary>
    public static bool IsForMonitoring(DeclaredObject declared)
    {
        if (declared.Selector is not { } labels)
            return false;
        if (labels.GetValueOrDefault("app.kubernetes.io/component") == "exporter")
            return true;

        var hasDeploymentsName = labels.GetValueOrDefault(CommonLabels.Instance) == declared.Name;
        var hasSuffix = declared.Name.EndsWith("-metrics", StringComparison.Ordinal);
        return declared.Kind == Kinds.Service && hasSuffix && !hasDeploymentsName;
    }

    private static Finding Terminating(ObservedObject found)
    {
        var finalizers = Amounts.List(found.Finalizers.DefaultIfEmpty("none"));
        var hasData = found.Kind is Kinds.Pvc or Kinds.Volume;
        var terminating = Finding.About(
            $"{found}", HealthLevel.AtRisk, hasData ? HealthErrors.VolumeDeleted : HealthErrors.ObjectTerminating,
            $"The object is being deleted. These finalizers keep it: {finalizers}.");
        return terminating with { Action = UpAction.Fail };
    }

    private static IEnumerable<Finding> Differences(DeclaredObject declared, ObservedObject found, bool isStopped)
    {
        if (declared.Replicas is { } replicas && found.Replicas != replicas)
            yield return Scaled(found, replicas);
        if (HasOtherSelector(declared, found))
            yield return OtherSelector(declared, found);

        // A Service that has gone back to Pulumi still has the record from its time as an alias.
        var isProvidersObject = declared.IsAlias || !found.IsAppliedByPulumi;
        if (isProvidersObject && found.IsEditedAfterProvider && !HasOtherSelector(declared, found))
            yield return Edited(found);
        var mustBeSuspended = isStopped && found.Kind == Kinds.CronJob;
        if (found.IsSuspended != mustBeSuspended)
            yield return mustBeSuspended ? Resumed(found) : Suspended(found);
        if (DeletesPvcs(found))
            yield return RetentionChanged(found);
        if (declared.Applied is { } applied && ChangeSince(applied, declared, found) is { } change)
            yield return change;

        // An alias keeps the fields of its former owner, so they don't count as added.
        var manifest = declared.Applied ?? (isProvidersObject ? found.WrittenByProvider : null);
        if (manifest is null || declared.IsAlias)
            yield break;
        foreach (var addition in Additions(manifest, found))
            yield return addition;
    }

    /// <summary>These fields may be intended, so the update doesn't fail.</summary>
    private static IEnumerable<Finding> Additions(AppliedObject applied, ObservedObject found)
    {
        foreach (var editor in found.Editors)
        {
            var paths = AddedFields.Find(applied, found, editor).ToList();
            if (paths.Count == 0)
                continue;

            var text = $"These fields aren't declared, and were added by {editor.Manager}: {Amounts.List(paths)}.";
            yield return Finding.About($"{found}", HealthLevel.AtRisk, HealthErrors.FieldsAdded, text);
        }
    }

    private static Finding Scaled(ObservedObject found, int replicas)
    {
        var sizes = $"It asks for {Amounts.Count(found.Replicas ?? 0, "pod")} instead of {replicas}.";
        if (found.IsScaledByPulumi)
            return Finding.About($"{found}", HealthLevel.AtRisk, HealthErrors.UpdateUnfinished, sizes);

        var scaled = Finding.About(
            $"{found}", HealthLevel.AtRisk, HealthErrors.WorkloadScaled, $"It was scaled{By(found)}. {sizes}");
        return scaled with { Action = UpAction.Revert };
    }

    private static Finding OtherSelector(DeclaredObject declared, ObservedObject found)
    {
        if (declared.Kind is Kinds.StatefulSet or Kinds.Deployment)
            return NeedsReplacement(found, "spec.selector");

        var text = $"Its selector was changed{By(found)}.";
        var changed = Finding.About($"{found}", LevelWithout(declared), HealthErrors.SelectorChanged, text);
        var terms = found.Selector ?? [];
        var added = terms.Where(term => !declared.Selector!.ContainsKey(term.Key)).Select(term => term.Key).ToList();
        var hasOnlyAdditions = added.Count > 0
            && !HasOtherSelector(declared, found with { Selector = terms.RemoveAll(term => added.Contains(term.Key)) });
        if (!hasOnlyAdditions)
            return changed with { Action = UpAction.Revert };

        // Pulumi only compares the labels that are declared, so it sees nothing to revert.
        var remedy = $"Remove {Amounts.List(added)} from the selector with {Kubectl("edit", found)}.";
        return changed with { Action = UpAction.Fail, Message = changed.Message with { Remedy = remedy } };
    }

    /// <summary>This finding needs no action: the resource that has written the object reverts the change.</summary>
    public static Finding Edited(ObservedObject found)
    {
        // Helm still owns fields of an alias, but it hasn't made a change that came after its last write.
        var by = found.IsLastWrittenByProvider ? "" : By(found);
        return Finding.About(
            $"{found}", HealthLevel.AtRisk, HealthErrors.ObjectChanged, $"Its content was changed{by}.",
            remedy: "Run `redisinfra up`, which reverts that.");
    }

    private static Finding Resumed(ObservedObject cronJob)
    {
        const string Text = "The CronJob isn't suspended, although the deployment is declared as stopped.";
        var resumed = Finding.About($"{cronJob}", HealthLevel.AtRisk, HealthErrors.ObjectChanged, Text);
        return resumed with { Action = UpAction.Revert };
    }

    private static Finding Suspended(ObservedObject found)
    {
        if (found.Kind == Kinds.Deployment)
        {
            var paused = Finding.About(
                $"{found}", HealthLevel.AtRisk, HealthErrors.Suspended, $"It was paused{By(found)}.",
                remedy: $"Run {Kubectl("rollout resume", found)}.");
            return paused with { Action = UpAction.Refuse };
        }

        var suspended = Finding.About(
            $"{found}", HealthLevel.AtRisk, HealthErrors.Suspended, $"It was suspended{By(found)}.");
        return suspended with { Action = UpAction.Revert };
    }

    /// <summary>The policy deletes data, so it also counts without the manifest, and whoever has set it.</summary>
    private static bool DeletesPvcs(ObservedObject found)
    {
        var policy = found.Content["spec"]?[PvcPolicy];
        return (string?)policy?["whenScaled"] == "Delete" || (string?)policy?["whenDeleted"] == "Delete";
    }

    private static Finding RetentionChanged(ObservedObject found) => Finding.About(
        $"{found}", HealthLevel.AtRisk, HealthErrors.ObjectChanged,
        $"Its spec.{PvcPolicy} lets Kubernetes delete PVCs with data.",
        remedy: $"Set both values of the policy to Retain with {Kubectl("edit", found)}.");

    private static Finding? ChangeSince(AppliedObject applied, DeclaredObject declared, ObservedObject found)
    {
        var changes = new FieldChanges(applied, found.Content);
        var paths = changes.Paths.Where(path => !IsExempt(declared, found, path)).ToList();
        if (paths.Find(path => IsImmutable(found.Kind, path)) is { } immutable)
            return NeedsReplacement(found, immutable);
        if (paths.Count > 0)
        {
            var text = $"These fields were changed{By(found)}: {Amounts.List(paths)}.";
            var changed = Finding.About($"{found}", HealthLevel.AtRisk, HealthErrors.ObjectChanged, text);
            return changed with { Action = UpAction.Revert };
        }

        // Nothing is known to be wrong in these two cases, but the state is outdated, and only a refresh can tell.
        var metadata = applied.Outputs["metadata"];
        var isRecreated = metadata?["uid"]?.ToString() is { } uid && uid != found.Uid;
        var version = metadata?["generation"] is null ? "resourceVersion" : "generation";
        var mayDiffer = changes.IsIncomplete && $"{metadata?[version]}" != $"{found.Content["metadata"]?[version]}";
        if (!isRecreated && !mayDiffer)
            return null;

        // Somebody else has written the content, such as a password, and it can't be compared.
        var level = mayDiffer && found.ChangedBy is not null ? HealthLevel.Unknown : HealthLevel.Ok;
        return Finding.About($"{found}", level, HealthErrors.StateOutdated) with { Action = UpAction.Revert };
    }

    /// <summary>Whether another rule reports a change of the field, or the field is allowed to change.</summary>
    private static bool IsExempt(DeclaredObject declared, ObservedObject found, string path) =>
        path is "spec.suspend" or "spec.paused"
        || (path is "spec.replicas" && !IsScaledByHandAsDeclared(declared, found))
        || (declared.Selector is not null && path.StartsWith("spec.selector", StringComparison.Ordinal))
        // Kubernetes and storage drivers change the size and the binding of volumes.
        || path.StartsWith("spec.resources", StringComparison.Ordinal)
        || path.StartsWith("spec.claimRef", StringComparison.Ordinal);

    /// <summary>An interrupted update may have declared a size that Pulumi's state has never had.</summary>
    private static bool IsScaledByHandAsDeclared(DeclaredObject declared, ObservedObject found) =>
        found.Replicas == declared.Replicas && !found.IsScaledByPulumi;

    private static bool IsImmutable(string kind, string path) => kind switch
    {
        // Kubernetes lets this field change, but Pulumi replaces the StatefulSet to revert it.
        Kinds.StatefulSet when path == "spec.revisionHistoryLimit" => true,
        Kinds.StatefulSet or Kinds.Deployment =>
            s_immutableFields.Any(field => path.StartsWith(field, StringComparison.Ordinal)),
        Kinds.Pvc => path.StartsWith("spec", StringComparison.Ordinal),
        Kinds.Volume => path.StartsWith("spec.nfs", StringComparison.Ordinal),
        _ => false,
    };

    private static Finding NeedsReplacement(ObservedObject found, string path)
    {
        var isWorkload = found.Kind is Kinds.StatefulSet or Kinds.Deployment;
        var remedy = isWorkload ? $"{DestructiveAdvice.RecreateWorkload(found.Kind, found.Name)}." : null;
        var text = $"It was created again{By(found)}, with another value of {path}.";
        var differing = Finding.About($"{found}", HealthLevel.AtRisk, HealthErrors.NeedsReplacement, text, remedy);
        return differing with { Action = UpAction.Refuse };
    }

    private static string Kubectl(string command, ObservedObject found) =>
        $"kubectl {command} {found.Kind.ToLowerInvariant()} {found.Name}";

    private static string By(ObservedObject found) => found.ChangedBy is { } manager ? $" by {manager}" : "";
}
