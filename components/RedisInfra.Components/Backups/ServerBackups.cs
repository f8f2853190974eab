using System.Collections.Immutable;
using Pulumi;
using RedisInfra.Model.Backups;
using RedisInfra.Redis.Files;

namespace RedisInfra.Components;

/// <summary>Describes Redis servers of any topology for their backups and restores.</summary>
internal static class ServerBackups
{
    private const int DigestLength = 12;

    /// <summary>Declares the first parts of the restore and the backups of servers that all have the same settings.
    /// </summary>
    /// <returns>The scope for the servers, and what is declared of both.</returns>
    public static (T Scope, RestoreJob? Restore, BackupJobs? Backups) Create<T>(
        T scope, RedisServerArgs args, BackupTopology topology, Output<IEnumerable<(string Shard, string Host)>> hosts)
        where T : RedisScope
    {
        var source = SourceOf(scope, args, args, topology, Labels.Text(Labels.Selector(scope.Name)), hosts);
        var restore = args.Restore is null ? null : new RestoreJob(scope, args, args.Agent, args, source);
        scope = restore?.After(scope) ?? scope;
        var backups = args.Backups is null ? null : new BackupJobs(scope, args, args.Agent, args.Backups, source);
        return (backups?.After(scope) ?? scope, restore, backups);
    }

    public static BackupSource SourceOf(
        RedisScope scope, IRedisServer server, RedisComponentArgs image, BackupTopology topology, string pods,
        Output<IEnumerable<(string Shard, string Host)>> hosts) => new(
        topology,
        hosts.Apply(all => all.Select(one => new BackupServer(one.Shard, one.Host, scope.Credentials.Port))
            .ToImmutableArray()),
        pods, image, server.Resources, server.Config.Apply(config => Arguments(server, config).ToImmutableArray()),
        // A code allows one change. With "always", every other configuration may lose data.
        string.IsNullOrEmpty(server.AllowDataLoss) ? Output.Create("") : ServerConfig.Render(scope.Namespace, server)
            .Apply(config => Naming.Digest(server.AllowDataLoss + config, DigestLength)));

    private static IEnumerable<string> Arguments(IRedisServer server, ImmutableDictionary<string, string> config) =>
    [
        .. config.Where(directive => directive.Key.Equals("databases", StringComparison.OrdinalIgnoreCase))
            .SelectMany(directive => new[] { "--databases", directive.Value }),
        .. server.Modules.SelectMany(module =>
            ConfigText.Lines($"--loadmodule {module.Path} {module.Args}").Single()),
    ];
}
