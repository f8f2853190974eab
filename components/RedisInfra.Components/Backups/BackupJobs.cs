using Pulumi;
using Pulumi.Kubernetes.Batch.V1;
using Pulumi.Kubernetes.Types.Inputs.Batch.V1;
using Pulumi.Kubernetes.Types.Inputs.Meta.V1;
using RedisInfra.Contract.Backups;
using RedisInfra.Model.Backups.Jobs;

namespace RedisInfra.Components;

/// <summary>
/// Declares the backups of a component in two parts. The checks come before the servers. The CronJobs come after the
/// servers, so the CronJobs always describe the last update that has succeeded.
/// </summary>
internal sealed class BackupJobs(
    TopologyScope scope, RedisBackupArgs args, BackupPod pod, IReadOnlyList<BackupSource> sources)
{
    private const int DigestLength = 8;

    private readonly List<BackupCheck> _checks = [];

    /// <summary>
    /// Declares the locks of restores and the checks, for which all later children wait. The users, the agent and the
    /// NetworkPolicies must have been declared.
    /// </summary>
    /// <returns>The backups; null if none are declared.</returns>
    public static BackupJobs? DeclareChecks(TopologyScope scope, params IReadOnlyList<BackupSource> sources)
    {
        // A pool does all this for its shards.
        if (scope.IsNested)
            return null;

        var args = scope.Args.Backups;
        var pod = new BackupPod(scope, args ?? RestoreLock.DefaultArgs(), args?.To, BackupLayout.Role);
        foreach (var source in sources)
            RestoreLock.Declare(scope, source, pod, FolderOf(scope, source));
        if (args is null)
            return null;

        var backups = new BackupJobs(scope, args, pod, sources);
        backups._checks.AddRange(sources.Select(backups.DeclareCheck));
        scope.LaterChildrenWaitFor(backups._checks[^1]);
        scope.BackupMonitoring = BackupAlerts.Create([.. sources.Select(backups.NameOf)], args);
        if (args.BeforeChanges)
            scope.FinalBackups = [.. sources.Select(backups.FinalBackupOf)];
        return backups;
    }

    /// <summary>The name of the CronJob that takes the backups of a component, or of one of its pools.</summary>
    public static string NameOf(string component, string? pool) =>
        pool is null ? $"{component}-{BackupLayout.Role}" : $"{component}-{pool}-{BackupLayout.Role}";

    /// <summary>Declares the CronJobs, after all children that are declared so far.</summary>
    public void DeclareCronJobs()
    {
        Resource[] servers = [.. scope.Children];
        foreach (var (source, check) in sources.Zip(_checks))
        {
            var name = NameOf(source);
            var testName = BackupLayout.TestOf(name);
            AddCosts(source);
            var settings = Output.Tuple(SettingsOf(source), check.RequiredFingerprint, check.ClusterIdentity).Apply(
                known => known.Item1 with { RequiredFingerprint = known.Item2, ClusterIdentity = known.Item3 ?? "" });
            DeclareCronJob(
                name, args.Schedule, JobOf(source, BackupLayout.RunCommand, settings), servers, check.FirstBackup);
            var test = Output.Tuple(settings, RestoreSettings.RequestOf(scope, source))
                .Apply(pair => pair.Item1 with { Test = new(pair.Item2, SystemUser.Restore.Rules!) });
            DeclareCronJob(testName, args.TestSchedule, JobOf(source, BackupLayout.TestCommand, test), servers);
            // The check reads no snapshots, so it keeps the small size that all settings begin with.
            DeclareCronJob(
                BackupLayout.HoldCheckOf(name), CronSchedule.HourlyAfter(args.Schedule),
                pod.JobOf(source, BackupLayout.HoldCommand, settings), servers);
        }
    }

    private static Output<string> FolderOf(TopologyScope scope, BackupSource source) =>
        (scope.Args.Backups?.To.Folder ?? scope.Name).Apply(path => path + source.Suffix);

    /// <summary>The Jobs of the CronJobs depend on the outputs of the check, which a preview may not know.</summary>
    private void AddCosts(BackupSource source) => scope.Inventory.Costs.AddJobs(
        JobOf(source, BackupLayout.RunCommand, SettingsOf(source)),
        JobOf(source, BackupLayout.TestCommand, SettingsOf(source)));

    private JobSpecArgs JobOf(BackupSource source, string command, Output<BackupSettings> settings) =>
        pod.JobOf(source, command, WithSize(settings, source, command));

    /// <summary>Adds the deadline and the disk space that a command needs if all servers are full.</summary>
    private Output<BackupSettings> WithSize(Output<BackupSettings> settings, BackupSource source, string command) =>
        Output.Tuple(settings, pod.Limits, source.Server.Args.EffectiveResources.Memory.ToOutput()).Apply(values =>
        {
            var (known, limits, serverMemory) = values;
            var memory = serverMemory.Bytes * known.CountShards();
            var size = command == BackupLayout.TestCommand ? limits.ForTest(memory) : limits.ForBackup(memory);
            return known with { Size = size };
        });

    private FinalBackup FinalBackupOf(BackupSource source) =>
        new(scope.Name + source.Suffix, NameOf(source), source.Pods, IsNeeded: source.Server.Args.LosesDataWhenDeleted);

    private Output<BackupSettings> SettingsOf(BackupSource source)
    {
        var folder = FolderOf(scope, source);
        return Output.Tuple(pod.SettingsOf(source, folder), source.Consent).Apply(pair => pair.Item1 with
        {
            Keep = new(args.KeepLast, args.KeepDaily, args.KeepWeekly, args.KeepMonthly),
            DropDetection = args switch
            {
                { DetectDrops: false } => DropDetection.None,
                { SampleKeyNames: false } => DropDetection.Counts,
                _ => DropDetection.Names,
            },
            Ring = source.Ring,
            Consent = pair.Item2,
        });
    }

    private string NameOf(BackupSource source) => NameOf(scope.Name, source.Pool);

    /// <summary>A check also waits for the checks of the pools before it.</summary>
    private BackupCheck DeclareCheck(BackupSource source)
    {
        // This update creates the PVC of an NFS export, so a preview must not report that PVC as missing.
        var needs = Output.All(args.To is RedisBackupTarget.Nfs ? pod.Secrets : pod.Needs);
        var identity = Inputs.Text(args.ServiceAccountAnnotations).Apply(text => Naming.Digest(text, DigestLength));
        var settings = WithSize(SettingsOf(source), source, BackupLayout.RunCommand);
        var testMemory = Output.Unsecret(RestoreSettings.TestMemoryOf(scope, source)
            .Apply(memory => memory.TemporaryServer.Bytes + memory.TestServerRequest.Bytes));
        var spec = Output.Tuple(settings, needs, identity, pod.Limits, testMemory)
            .Apply(values => new BackupCheckSpec(NameOf(source), values.Item1, source.Pods)
            {
                Needs = values.Item2,
                Identity = values.Item3,
                KeyFingerprint = args.KeyFingerprint,
                Limits = values.Item4,
                TestMemory = values.Item5,
                BeforeChanges = args.BeforeChanges,
                AllowDataLoss = source.Server.Args.AllowedLosses,
            });
        var check = new BackupCheck.Args(spec)
        {
            Kubernetes = scope.Kubernetes,
            Job = pod.JobOf(source, BackupLayout.RunCommand, settings),
        };
        return new(scope.ChildNameFor($"{NameOf(source)}-check"), check, scope.ChildAfterAll());
    }

    private void DeclareCronJob(
        string name, string schedule, JobSpecArgs job, Resource[] dependsOn, Output<string?>? firstBackup = null)
    {
        var metadata = scope.Meta(name, pod.Labels);
        metadata.Annotations.Add(BackupLayout.OverdueAfter, $"{CronSchedule.OverdueSeconds(schedule)}");
        if (firstBackup is not null)
            metadata.Annotations.Add(BackupLayout.FirstBackup, firstBackup.Apply(time => time ?? ""));
        _ = new CronJob(
            scope.ChildNameFor(name),
            new CronJobArgs
            {
                Metadata = metadata,
                Spec = new CronJobSpecArgs
                {
                    Schedule = schedule,
                    TimeZone = "Etc/UTC",
                    // An update only reverts the fields that are declared.
                    Suspend = false,
                    ConcurrencyPolicy = "Forbid",
                    SuccessfulJobsHistoryLimit = 1,
                    FailedJobsHistoryLimit = 1,
                    JobTemplate = new JobTemplateSpecArgs
                    {
                        Metadata = new ObjectMetaArgs { Labels = scope.Args.LabelsWith(Inputs.Map(pod.Labels)) },
                        Spec = job,
                    },
                },
            },
            scope.Child(dependsOn));
    }
}
