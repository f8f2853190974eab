using System.Collections.Immutable;
using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Model.Backups;

namespace RedisInfra.Components;

/// <summary>
/// Declares the restore of a component or a pool in two parts. The check comes before the servers, and before a backup
/// of them could become the latest one. The Job comes after them, and before all that lets clients in.
/// </summary>
internal sealed class RestoreJob
{
    private const int UsualDatabases = 16;

    private readonly RedisScope _scope;
    private readonly RedisRestoreArgs _args;
    private readonly BackupSource _source;
    private readonly BackupPod _pod;
    private readonly Output<BackupSettings> _settings;
    private readonly Resource _check;

    /// <summary>Declares the first part. It waits for all that is declared so far.</summary>
    public RestoreJob(
        RedisScope scope, ComponentArgs component, RedisAgentArgs agent, IRedisServer server, BackupSource source,
        string? ring = null)
    {
        (_scope, _args, _source) = (scope, server.Restore!, source);
        _pod = new(scope, component, agent, _args, _args.From, RoleOf(source.Pool?.Name));
        _settings = Output.Tuple(
            _pod.SettingsOf(source, _args.From.Folder ?? scope.Name + source.Suffix),
            ServerConfig.ValuesOf(scope.Namespace, server)).Apply(pair => pair.Item1 with
            {
                Restore = new()
                {
                    Backup = _args.Backup,
                    Files = _args.Files,
                    MaxMemory = pair.Item2.Budget.Data,
                    Databases = DatabasesOf(source.Topology, pair.Item2.Extra),
                    Ring = ring,
                },
            });
        var spec = Output.Tuple(Spec, Output.All(_pod.Needs)).Apply(pair => pair.Item1 with { Needs = pair.Item2 });
        var check = CreateArgs(spec, BackupLayout.PlanCommand, alias: null);
        _check = new DataImportCheck($"{_pod.Name}-check", check, scope.Child([.. scope.Children]));
    }

    private Output<RestoreSpec> Spec => _settings.Apply(settings => new RestoreSpec(_pod.Name, settings, _source.Pods));

    /// <summary>The last part of the names of its objects.</summary>
    public static string RoleOf(string? pool) => pool is null ? "restore" : $"{pool}-restore";

    /// <summary>The scope for all that is declared later: it waits for the check.</summary>
    public T After<T>(T scope) where T : RedisScope => scope with { First = _check };

    /// <summary>Declares the second part.</summary>
    /// <param name="servers">The resource after which the servers accept keys.</param>
    /// <param name="alias">The address for a server's name that doesn't exist yet.</param>
    public Resource Run(Resource servers, HostAliasArgs? alias = null)
    {
        // The check doesn't need the temporary server, so a preview can check while its settings are unknown.
        var image = Inputs.OrNull(_args.ServerImage?.ToOutput());
        var memory = Inputs.OrNull(Inputs.Text(_args.ServerMemory)?.ToOutput());
        var spec = Output.Tuple(Spec, image, memory)
            .Apply(values => values.Item1 with { ServerImage = values.Item2, ServerMemory = values.Item3 });
        var args = CreateArgs(spec, BackupLayout.RestoreCommand, alias);
        return new DataImport(_pod.Name, args, _scope.Child(_check, servers));
    }

    /// <summary>The number of databases that clients of a deployment can use.</summary>
    public static int DatabasesOf(BackupTopology topology, ImmutableDictionary<string, string> config)
    {
        return topology switch
        {
            BackupTopology.Twemproxy => 1,
            BackupTopology.Cluster => Declared("cluster-databases") ?? 1,
            _ => Declared("databases") ?? UsualDatabases,
        };

        int? Declared(string name) => int.TryParse(
            config.FirstOrDefault(one => one.Key.Equals(name, StringComparison.OrdinalIgnoreCase)).Value,
            out var number) ? number : null;
    }

    private DataImport.Args CreateArgs(Output<RestoreSpec> spec, string command, HostAliasArgs? alias)
    {
        var args = DataImport.Args.Create(RestoreSpec.Kind, spec);
        args.Kubernetes = _scope.Kubernetes;
        args.Job = _pod.JobOf(_source, command, _settings, alias);
        return args;
    }
}
