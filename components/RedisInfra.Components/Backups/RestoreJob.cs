using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Contract.Backups;
using RedisInfra.Model.Backups.Restores;

namespace RedisInfra.Components;

/// <summary>
/// Declares the restore of a component or a pool in two parts. The check comes before the servers, and before a backup
/// of the new servers could become the latest backup. The Job comes after the servers, and before everything that lets
/// clients in.
/// </summary>
internal sealed class RestoreJob
{
    private readonly RedisScope _scope;
    private readonly RedisRestoreArgs _args;
    private readonly BackupSource _source;
    private readonly BackupPod _pod;
    private readonly Output<BackupSettings> _settings;

    /// <summary>Declares the check, which waits for all children that are declared so far.</summary>
    /// <param name="scope">The component's scope.</param>
    /// <param name="args">The declared restore.</param>
    /// <param name="source">The servers to fill.</param>
    private RestoreJob(RedisScope scope, RedisRestoreArgs args, BackupSource source)
    {
        _scope = scope;
        _args = args;
        _source = source;
        _pod = new BackupPod(scope, args, args.From, RoleOf(source.Pool));
        _settings = CreateSettings();

        var spec = Output.Tuple(Spec, Output.All(_pod.Needs))
            .Apply(pair => pair.Item1 with { Needs = pair.Item2, Pvcs = source.Pvcs });
        var checkArgs = CreateArgs(spec, BackupLayout.PlanCommand, alias: null);
        Check = new DataImportCheck(scope.ChildNameFor($"{_pod.Name}-check"), checkArgs, scope.ChildAfterAll());
    }

    private Resource Check { get; }

    private Output<RestoreSpec> Spec => Output
        .Tuple(_settings, _pod.Limits, Inputs.OrNull(Inputs.Text(_args.ServerMemory?.AsQuantity())?.ToOutput()))
        .Apply(values => new RestoreSpec(_pod.Name, values.Item1, _source.Pods)
        {
            Limits = values.Item2,
            ServerMemory = values.Item3,
        });

    /// <summary>Declares the check of a component without pools. All later children wait for it.</summary>
    /// <returns>The restore; null if none is declared.</returns>
    public static RestoreJob? DeclareCheck(RedisScope scope, BackupSource source)
    {
        if (source.Server.Args.Restore is not { } args)
            return null;

        var restore = new RestoreJob(scope, args, source);
        scope.LaterChildrenWaitFor(restore.Check);
        return restore;
    }

    /// <summary>The last part of the names of a restore's objects.</summary>
    public static string RoleOf(string? pool) =>
        pool is null ? BackupLayout.RestoreRole : $"{pool}-{BackupLayout.RestoreRole}";

    /// <summary>Declares the Job that fills the servers.</summary>
    /// <param name="servers">The resource after which the servers accept keys.</param>
    /// <param name="alias">
    /// A host alias for a server whose DNS name doesn't exist yet; null if no alias is needed.
    /// </param>
    public Resource DeclareImport(Resource servers, HostAliasArgs? alias = null)
    {
        // The check doesn't need the image of the temporary server, so a preview can check while it is unknown.
        var image = Inputs.OrNull(_args.ServerImage?.ToOutput());
        var spec = Output.Tuple(Spec, image).Apply(values => values.Item1 with { ServerImage = values.Item2 });
        var args = CreateArgs(spec, BackupLayout.RestoreCommand, alias);
        return new DataImport(_scope.ChildNameFor(_pod.Name), args, _scope.Child(Check, servers));
    }

    private Output<BackupSettings> CreateSettings()
    {
        var settings = RestoreSettings.Of(_scope, _source, _pod, _args.From.Folder ?? _scope.Name + _source.Suffix);
        return settings.Apply(
            known => known with { Restore = known.Restore! with { Backup = _args.Backup, Files = _args.Files } });
    }

    private DataImport.Args CreateArgs(Output<RestoreSpec> spec, string command, HostAliasArgs? alias)
    {
        var args = DataImport.Args.Create(RestoreSpec.Kind, spec);
        args.Kubernetes = _scope.Kubernetes;
        args.Job = _pod.JobOf(_source, command, _settings, alias);
        return args;
    }
}
