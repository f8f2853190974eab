using System.Collections.Immutable;
using Pulumi;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Servers;

namespace RedisInfra.Components;

/// <summary>Describes the servers of a deployment to a restore, and to the test restore that imitates them.</summary>
internal static class RestoreSettings
{
    /// <summary>
    /// Parts of the names of directives that a Job doesn't get. They need files or replicas that its pod lacks, or
    /// their values may be secret.
    /// </summary>
    private static readonly string[] s_leftOut = ["tls-", "min-replicas-", "pass", "secret"];

    /// <summary>The settings of a restore from a folder into these servers, without a backup or files.</summary>
    public static Output<BackupSettings> Of(
        RedisScope scope, BackupSource source, BackupPod pod, Input<string> folder) =>
        Output.Tuple(pod.SettingsOf(source, folder), RequestOf(scope, source)).Apply(pair => pair.Item1 with
        {
            Restore =
                pair.Item2 with { HasSaveRules = source.Server.Args.Persistence.Snapshots, Ring = source.RingLines },
        });

    /// <summary>The request of a restore into these servers, without a backup or files.</summary>
    public static Output<RestoreRequest> RequestOf(RedisScope scope, BackupSource source)
    {
        var server = source.Server;
        return Output
            .Tuple(ServerConfig.ValuesOf(scope.Namespace, server), DeclaredDirective.ValuesOf(server), source.Servers)
            .Apply(values =>
            {
                var (config, directives, servers) = values;
                var hasReplicas = servers.DistinctBy(known => known.Shard).Count() < servers.Length;
                var backlog = config.AmountOf("repl-backlog-size") ?? ServerLimits.DefaultBacklog(config.Budget.Data);
                return new RestoreRequest
                {
                    MaxMemory = config.Budget.Data,
                    MemoryLimit = config.Memory.Bytes,
                    HasAof = server.Args.Persistence.AppendOnly != RedisAofSync.Off,
                    Backlog = hasReplicas ? backlog : 0,
                    Policy = server.Args.MaxMemoryPolicy.Word(),
                    Config = Render(config, directives),
                    AllowDataLoss = server.Args.AllowedLosses ?? "",
                    Databases = config.DatabasesIn(source.Topology),
                };
            });
    }

    /// <summary>The limits of a server, followed by the declared directives, which override them.</summary>
    public static string Render(ServerConfigValues values, ImmutableDictionary<string, string> directives)
    {
        var conf = new RedisConf();
        conf.Budget(values);
        conf.AddModulesAndDirectives(directives.RemoveRange(directives.Keys.Where(IsLeftOut)), modules: []);
        return conf.ToString();

        static bool IsLeftOut(string name) => s_leftOut.Any(name.Contains);
    }

    /// <summary>
    /// The memory of the servers in the pod of a test restore. The temporary server gets what a restore of a full
    /// shard would plan. The test server has the limit of a master, but requests less, because it saves no files.
    /// </summary>
    public static Output<(Quantity TemporaryServer, Quantity TestServerRequest)> TestMemoryOf(
        RedisScope scope, BackupSource source) => ServerConfig.ValuesOf(scope.Namespace, source.Server).Apply(config =>
    {
        var planned = TemporaryServerMemory.For(config.Budget.Data);
        var memory = Quantity.Parse(JobSize.RoundedQuantityOf(planned));
        return (memory, memory.Bytes < config.Memory.Bytes ? memory : config.Memory);
    });
}
