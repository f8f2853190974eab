using Pulumi;
using RedisInfra.Contract.Backups;
using RedisInfra.Model.Backups.Restores;

namespace RedisInfra.Components;

/// <summary>
/// Declares the check that refuses to move keys while a restore is unfinished. Every deployment with Redis has it,
/// because its inputs in the Pulumi state also give <c>redisinfra restore</c> its Job.
/// </summary>
internal static class RestoreLock
{
    /// <summary>The settings of that Job in a deployment without backups.</summary>
    public static RedisJobArgs DefaultArgs() => new JobArgs();

    /// <summary>
    /// All later children wait for the check. Its Job has the pod and the folder of the deployment's backups, because
    /// only their identity may use the backup storage.
    /// </summary>
    public static void Declare(RedisScope scope, BackupSource source, BackupPod pod, Input<string> folder)
    {
        var name = scope.ObjectName(RestoreJob.RoleOf(source.Pool));
        scope.Inventory.AddRestore(name);
        var settings = RestoreSettings.Of(scope, source, pod, folder);
        var spec = Output.Tuple(settings, pod.Limits).Apply(known => new RestoreSpec(name, known.Item1, source.Pods)
        {
            // The timeout of backups says nothing about a restore.
            Limits = known.Item2 with { Timeout = null },
            Layout = $"{known.Item1.CountShards()} {source.Ring}{source.Balance}",
        });
        var args = DataImport.Args.Create(RestoreSpec.LockKind, spec);
        args.Kubernetes = scope.Kubernetes;
        args.Job = pod.JobOf(source, BackupLayout.RestoreCommand, settings);
        scope.LaterChildrenWaitFor(
            new DataImportCheck(scope.ChildNameFor($"{name}-lock"), args, scope.ChildAfterAll()));
    }

    private sealed class JobArgs : RedisJobArgs;
}
