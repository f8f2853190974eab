using Pulumi;
using Pulumi.Kubernetes.Batch.V1;
using Pulumi.Kubernetes.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Batch.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Meta.V1;
using RedisInfra.Model.Backups;

namespace RedisInfra.Components;

/// <summary>
/// Declares the backups of a component in two parts. The checks come before the servers. The CronJobs come after them,
/// so they always describe the last update that has succeeded.
/// </summary>
internal sealed class BackupJobs
{
    private const int DigestLength = 8;

    private readonly BackupPod _pod;
    private readonly IReadOnlyList<BackupSource> _sources;
    private readonly Resource _check;

    /// <summary>Declares the first part. The users, agent files and NetworkPolicies must have been declared.</summary>
    public BackupJobs(
        MonitoredScope scope, ComponentArgs component, RedisAgentArgs agent, RedisBackupArgs args,
        params IReadOnlyList<BackupSource> sources)
    {
        _pod = new(scope, component, agent, args, RcloneRemote.Of(args.To, nfs => DeclareExport(scope, nfs)));
        _sources = sources;
        var metadata = scope.Meta(_pod.Name, _pod.Labels);
        metadata.Annotations = InputMap<string>.Merge(args.ServiceAccountAnnotations, metadata.Annotations);
        _ = new ServiceAccount(
            $"{_pod.Name}-account",
            new ServiceAccountArgs { Metadata = metadata, AutomountServiceAccountToken = false }, scope.Child());
        new NetworkPolicies(scope, component) { MayConnectAnywhere = _pod.Remote.Claim is null }.Declare(
            $"{BackupLayout.Role}-policy", _pod.Name, _pod.Labels, _pod.Labels);
        _check = sources.Select(DeclareCheck).ToList()[^1];
    }

    /// <summary>The scope for all that is declared later: it waits for the checks, and watches the backups.</summary>
    public T After<T>(T scope) where T : MonitoredScope => scope with
    {
        First = _check,
        OfBackups = BackupAlerts.Of(scope.Name, [.. _sources.Select(NameOf)], _pod.Args),
    };

    /// <summary>The name of the CronJob that takes the backups of a component, or of one of its pools.</summary>
    public static string NameOf(string component, string? pool) =>
        pool is null ? $"{component}-{BackupLayout.Role}" : $"{component}-{pool}-{BackupLayout.Role}";

    /// <summary>Declares the second part.</summary>
    public void Schedule()
    {
        Resource[] servers = [.. _pod.Scope.Children];
        foreach (var source in _sources)
        {
            var name = NameOf(source);
            Declare(name, _pod.Args.Schedule, _pod.JobOf(source, BackupLayout.RunCommand), servers);
            Declare(
                BackupLayout.TestOf(name), _pod.Args.TestSchedule, _pod.JobOf(source, BackupLayout.TestCommand),
                servers);
        }
    }

    /// <summary>A volume can't get another server or path, so each export has a volume with its own name.</summary>
    private static string DeclareExport(ComponentScope scope, RedisBackupTarget.Nfs nfs)
    {
        var role = $"{BackupLayout.Role}-{Naming.Digest($"{nfs.Server}:{nfs.Path}", DigestLength)}";
        NfsExport.Of(
            scope, new RedisStorage.Nfs { Server = nfs.Server, Path = nfs.Path },
            NfsPair.Shared($"{role}-", scope.ChildName(role), Labels.OfBackups(scope.Name)));
        return scope.ChildName(role);
    }

    private string NameOf(BackupSource source) => NameOf(_pod.Scope.Name, source.Pool?.Name);

    /// <summary>It waits for the checks of other pools, too.</summary>
    private BackupCheck DeclareCheck(BackupSource source)
    {
        var (scope, args) = (_pod.Scope, _pod.Args);
        var check = new BackupCheck.Args
        {
            Name = NameOf(source),
            Kubernetes = scope.Kubernetes,
            Pods = source.Pods,
            Job = _pod.JobOf(source, BackupLayout.RunCommand),
            Needs = _pod.Remote.Needs.ToArray(),
            Identity = Inputs.Text(args.ServiceAccountAnnotations).Apply(text => Naming.Digest(text, DigestLength)),
            BeforeChanges = args.BeforeChanges,
        };
        if (args.EncryptionSecret is { } secret)
            check.Needs.Add(Output.Format($"Secret/{secret}/{BackupPod.KeyEntry}"));
        if (args.To is RedisBackupTarget.Claim claim)
            check.Needs.Add(Output.Format($"PersistentVolumeClaim/{claim.Name}"));
        return new($"{NameOf(source)}-check", check, scope.Child([.. scope.Children]));
    }

    private void Declare(string name, string schedule, JobSpecArgs job, Resource[] dependsOn)
    {
        var metadata = _pod.Scope.Meta(name, _pod.Labels);
        metadata.Annotations.Add(BackupLayout.OverdueAfter, $"{CronSchedule.OverdueSeconds(schedule)}");
        _ = new CronJob(
            name,
            new CronJobArgs
            {
                Metadata = metadata,
                Spec = new CronJobSpecArgs
                {
                    Schedule = schedule,
                    TimeZone = "Etc/UTC",
                    ConcurrencyPolicy = "Forbid",
                    SuccessfulJobsHistoryLimit = 1,
                    FailedJobsHistoryLimit = 1,
                    JobTemplate = new JobTemplateSpecArgs
                    {
                        Metadata = new ObjectMetaArgs { Labels = Inputs.Map(_pod.Labels) },
                        Spec = job,
                    },
                },
            },
            _pod.Scope.Child(dependsOn));
    }
}
