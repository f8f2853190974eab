using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Errors;
using RedisInfra.Model.Backups.History;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Rollout;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Health.Rules;

/// <summary>What works now, but wouldn't survive the next restart, or the next weeks.</summary>
internal static class RiskRules
{
    /// <summary>A certificate is a risk in the last third of its lifetime, but for a CA that can be years.</summary>
    private static readonly TimeSpan s_maxCaNotice = TimeSpan.FromDays(180);

    public static IEnumerable<Finding> Find(HealthContext context)
    {
        var (declaration, observation) = context;
        return
        [
            .. context.Roster.Declared.SelectMany(pod => DeletedVolumes(declaration, pod)),
            .. declaration.Workloads.SelectMany(workload => MisplacedFiles(context, workload)),
            .. MountedSecrets(context),
            .. NodesUnderPressure(context),
            .. observation.Certificates.Select(found => ExpiringCertificate(observation, found)).OfType<Finding>(),
            .. observation.BackupKeys.Select(ChangedKey).OfType<Finding>(),
            .. observation.Backups.Select(history => FailingBackups(context, history)).OfType<Finding>(),
            .. declaration.OfKind(Kinds.CronJob).Select(cronJob => DroppedKeys(context, cronJob)).OfType<Finding>(),
            .. DeclaredRisks(context),
        ];
    }

    private static IEnumerable<Finding> DeletedVolumes(Declaration declaration, ObservedPod pod)
    {
        // The PVC and the volume of an NFS export are declared objects, which have their own findings.
        var declaredPvcs = declaration.OfKind(Kinds.Pvc).Select(pvc => pvc.Name);
        return pod.VolumeFaults
            .Where(fault => fault.Kind == VolumeFaultKind.PvcReplaced || !declaredPvcs.Contains(fault.Pvc))
            .Select(fault => new Finding(HealthLevel.AtRisk, fault.Warning(pod.Name)) { Action = UpAction.Fail });
    }

    /// <summary>A pod keeps its mounts when the template changes, so its workload alone doesn't show this.</summary>
    private static IEnumerable<Finding> MisplacedFiles(HealthContext context, DeclaredObject workload)
    {
        if (context.Observation.Find(workload.Kind, workload.Name) is not { Durability: Durability.Volume } found)
            yield break;

        var servers = context.Roster.PodsOf(workload).Where(pod => pod is { IsDataServer: true, WasReady: true });
        foreach (var pod in servers)
        {
            var next = found.DataLocation.Replace(ObservedObject.AnyPod, pod.Name, StringComparison.Ordinal);
            if (pod.IsEphemeral)
                yield return AtRisk("A volume is declared, but some of the server's files are lost with its pod.");
            else if (pod.DataLocation != next)
                yield return AtRisk(text: null);

            Finding AtRisk(string? text) =>
                Finding.About(pod.Name, HealthLevel.AtRisk, HealthErrors.FilesMisplaced, text);
        }
    }

    /// <summary>A running pod keeps its files, but the next pod can't start. This covers the user's Secrets.</summary>
    private static IEnumerable<Finding> MountedSecrets(HealthContext context)
    {
        var (declaration, observation) = context;
        var declared = declaration.OfKind(Kinds.Secret).Select(secret => secret.Name);
        var mounted = declaration.Objects
            .SelectMany(user => observation.Find(user.Kind, user.Name)?.MountedSecrets ?? [])
            .Except(declared)
            .Where(name => observation.Knows(Kinds.Secret, name));
        foreach (var name in mounted)
        {
            var secret = observation.Find(Kinds.Secret, name);
            if (secret is null or { IsTerminating: true })
            {
                var finding = Finding.About($"Secret {name}", HealthLevel.AtRisk, HealthErrors.MountedSecretMissing);
                yield return finding with { Action = UpAction.Fail };
            }
            else if (secret.IsEditedAfterProvider)
            {
                yield return ObjectRules.Edited(secret);
            }
        }
    }

    private static IEnumerable<Finding> NodesUnderPressure(HealthContext context)
    {
        var nodes = context.Observation.Nodes.Where(node => node is { IsReady: true, Pressures.IsEmpty: false });
        foreach (var node in nodes)
        {
            var message = HealthErrors.NodeUnderPressure.At(
                $"node {node.Name}", $"The node reports {Amounts.List(node.Pressures)}.");
            var pods = context.Roster.Declared.Where(pod => pod.Node == node.Name).Select(pod => pod.Name);
            yield return new Finding(HealthLevel.AtRisk, message) { Subjects = [.. pods] };
        }
    }

    private static Finding? ExpiringCertificate(Observation observation, ObservedCertificate certificate)
    {
        var left = certificate.NotAfter - observation.Time;
        var lifetime = certificate.NotAfter - certificate.NotBefore;
        var isDistantCa = certificate.Key == "ca.crt" && left > s_maxCaNotice;
        if (left < TimeSpan.Zero || left > lifetime / 3 || isDistantCa)
            return null;
        return Finding.About(
            $"Secret {certificate.Secret}", HealthLevel.AtRisk, HealthErrors.CertificateExpires,
            $"The certificate {certificate.Key} expires on {PodRules.Format(certificate.NotAfter)}.");
    }

    private static Finding? ChangedKey(ObservedBackupKey key)
    {
        var where = $"Secret {key.Secret}";
        var refusal = key.Found is { } found
            ? BackupKey.Check(where, found, key.Required)
            : SharedErrors.BackupKeyChanged.At(
                where, $"The entry \"{BackupKey.Entry}\" is missing or empty.", cause: "No backup is taken without it.",
                remedy: $"Put {BackupKey.Describe(key.Required)} back.");
        return refusal is null ? null : new Finding(HealthLevel.AtRisk, refusal) { Action = UpAction.Fail };
    }

    private static Finding? FailingBackups(HealthContext context, JobHistory history)
    {
        var (declaration, observation) = context;

        // A suspended CronJob has its own finding, which names the cause.
        if (observation.Find(Kinds.CronJob, history.Name) is { IsSuspended: true })
            return null;
        var cronJobs = declaration.OfKind(Kinds.CronJob).ToList();
        var isHoldCheck = cronJobs.Any(other => BackupLayout.HoldCheckOf(other.Name) == history.Name);
        var isTest = cronJobs.Any(other => BackupLayout.TestOf(other.Name) == history.Name);
        // The failure of a check for held backups is its result, so only its schedule is judged.
        var failure = isHoldCheck
            ? history.JudgeSchedule(observation.Time, "list")
            : history.Judge(observation.Time, isTest);
        if (failure is null)
            return null;
        return new Finding(failure.Severity == Severity.Error ? HealthLevel.AtRisk : HealthLevel.Ok, failure);
    }

    private static Finding? DroppedKeys(HealthContext context, DeclaredObject cronJob)
    {
        var (declaration, observation) = context;
        var checkName = BackupLayout.HoldCheckOf(cronJob.Name);
        if (declaration.OfKind(Kinds.CronJob).All(other => other.Name != checkName))
            return null;
        var drop = JobHistory.JudgeHolds(
            cronJob.Name, observation.FindHistory(cronJob.Name), observation.FindHistory(checkName));
        return drop is null ? null : new Finding(HealthLevel.AtRisk, drop);
    }

    /// <summary>The user has chosen these risks, so they are only notes.</summary>
    private static IEnumerable<Finding> DeclaredRisks(HealthContext context)
    {
        var (declaration, observation) = context;
        if (declaration.UnsupportedDirectives is { } directives)
        {
            yield return new(HealthLevel.Ok, HealthErrors.DeclaredRisk.At(
                declaration.Redundancy?.Deployment ?? "",
                $"The setting unsupportedConfig has {string.Join(", ", directives)}.",
                cause: "RedisInfra isn't tested with such directives, so setting or removing one may lose keys.",
                remedy: "Try changes on a copy first: see docs/reference/directives.md."));
        }

        foreach (var workload in declaration.Workloads)
        {
            var durability = observation.Find(workload.Kind, workload.Name)?.Durability;
            var isZookeeper = context.Roster.Declared
                .Any(pod => pod.Workload == workload.Name && pod.Container == ServerContainers.Zookeeper);
            var isSingle = durability is not null && workload.Replicas == 1;
            if (durability == Durability.None)
                yield return Note("The data is only in memory or in the pod, so a restart loses it.");
            else if (isSingle && isZookeeper)
                yield return Note("The ensemble has only one server, so it is unavailable while that pod restarts.");
            else if (isSingle)
                yield return Note("The server has no replica, so its keys are unavailable while its pod restarts.");

            Finding Note(string text) => Finding.About(
                workload.Name, HealthLevel.Ok, HealthErrors.DeclaredRisk, text,
                remedy: isZookeeper ? "If you don't want that risk, declare three servers on PVCs or NFS." : null);
        }
    }
}
