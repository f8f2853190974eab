using System.Collections.Immutable;
using Pulumi;

namespace RedisInfra.Components;

/// <summary>The values of redis.conf that can be outputs of other resources, and the modules.</summary>
internal sealed record ServerConfigValues(
    Quantity Memory, int MaxMemoryPercent, ImmutableDictionary<string, string> Extra,
    IReadOnlyList<RedisModule> Modules);

/// <summary>The redis.conf of a server without replication.</summary>
internal static class ServerConfig
{
    /// <summary>The scripts of the server's pod, by file name.</summary>
    public static IReadOnlyDictionary<string, string> Scripts { get; } =
        PodScripts.Of(
            "Pods/scripts/common.sh", "Pods/scripts/cli.sh", "Redis/scripts", "Redis/scripts/alone");

    public static string Render(RedisStorage storage, RedisPersistence persistence, ServerConfigValues values)
    {
        var conf = new RedisConf();
        conf.Network();
        conf.Memory(values.Memory, values.MaxMemoryPercent);
        conf.Persistence(storage, persistence);
        conf.Declared(values.Extra, values.Modules);
        conf.Section("The password, in a file that start.sh writes into memory.");
        conf.Line("include", "/run/redisinfra/node.conf");
        return conf.ToString();
    }

    /// <summary>The redis.conf for the arguments of a server.</summary>
    public static Output<string> Render(Output<string> accepted, IRedisServer server) =>
        ValuesOf(accepted, server).Apply(values => Render(server.Storage, server.Persistence, values));

    /// <param name="accepted">Known when all inputs are accepted, so that refused inputs aren't used.</param>
    /// <param name="server">The server's arguments.</param>
    public static Output<ServerConfigValues> ValuesOf(Output<string> accepted, IRedisServer server)
    {
        var percent = server.MaxMemoryPercent ?? server.Persistence.MaxMemoryPercent;
        return Output.Tuple(
                accepted, server.Resources.Memory.ToOutput(), percent.ToOutput(), server.Config.ToOutput())
            .Apply(values => new ServerConfigValues(
                values.Item2, values.Item3, LiveSettings.Others(values.Item4), server.Modules));
    }
}
