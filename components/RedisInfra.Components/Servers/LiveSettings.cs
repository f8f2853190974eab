using System.Collections.Immutable;
using Pulumi;
using RedisInfra.Contract.Memory;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Servers;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Info;

namespace RedisInfra.Components;

/// <summary>
/// The declared <see cref="KnownDirectives"/> that are live. They aren't in redis.conf but in a file that pods read
/// again, so they change without a restart.
/// </summary>
internal static class LiveSettings
{
    /// <summary>The name of the file.</summary>
    public const string File = "settings";

    /// <summary>The key of the file in the Secret, which all pools of a twemproxy share.</summary>
    public static string KeyOf(IRedisServer server) => server.PoolName is { } pool ? $"{pool}-{File}" : File;

    /// <summary>The lines of the file for a server: a directive and its value.</summary>
    /// <param name="scope">
    /// The component's scope. Its namespace is only known when all inputs are accepted, so refused inputs aren't used.
    /// </param>
    /// <param name="server">The server's arguments.</param>
    public static Output<string> Render(RedisScope scope, IRedisServer server) =>
        Output.Tuple(DeclaredDirective.ValuesOf(server), ShareOf(scope, server))
        .After(scope.Namespace).Apply(values =>
        {
            var (config, share) = values;
            // As a live setting, this reaches all masters before an update restarts the first replica.
            if (!config.ContainsKey(ReplicaLink.PingSetting))
                config = config.Add(ReplicaLink.PingSetting, $"{ReplicaLink.DefaultPingSeconds}");
            if (scope.HasBackups)
                config = config.SetItem(BackupRules.SyncDelay, "0");
            var lines = config
                .Where(directive => KnownDirectives.IsLive(directive.Key))
                .OrderBy(directive => directive.Key, StringComparer.Ordinal)
                .Select(directive => $"{directive.Key} {directive.Value}\n");
            var minReplicas = server.RequiredReplicas is { } count ? $"{WriteFence.ReplicasSetting} {count}\n" : "";
            var policy = $"maxmemory-policy {server.Args.MaxMemoryPolicy.Word()}\n";
            var cache = server.Args.Cache ? $"{PodLayout.CacheLine}\n" : "";
            return string.Concat([policy, .. lines, share, minReplicas, cache]);
        });

    /// <summary>The declared directives that only change with a restart.</summary>
    public static ImmutableDictionary<string, string> RestartDirectives(ImmutableDictionary<string, string> declared) =>
        declared.RemoveRange(declared.Keys.Where(KnownDirectives.IsLive));

    /// <summary>The line with the settings that a declared percentage changes.</summary>
    public static string ShareOf(ServerConfigValues values)
    {
        var conf = new RedisConf();
        conf.Budget(values);
        return $"{new MemoryShare(values.Memory.Bytes, $"{conf}").SettingsLine}\n";
    }

    private static Output<string> ShareOf(RedisScope scope, IRedisServer server) => server.Args.MaxMemoryPercent is null
        ? Output.Create("")
        : ServerConfig.ValuesOf(scope.Namespace, server).Apply(ShareOf);
}
