using System.Collections.Immutable;
using System.Globalization;
using Pulumi;
using RedisInfra.Redis.Files;

namespace RedisInfra.Components;

/// <summary>An entry of Config or of UnsupportedConfig. The servers get the entries of both in the same way.</summary>
/// <param name="Argument">The path of the argument that has the entry.</param>
/// <param name="Key">The name as the user has written it.</param>
/// <param name="Value">The rest of the line in redis.conf. It may be secret.</param>
internal sealed record DeclaredDirective(string Argument, string Key, string Value)
{
    /// <summary>The other names that Redis or Valkey accepts for the directives that we allow or refuse.</summary>
    private static readonly Dictionary<string, string> s_aliases = new()
    {
        ["cluster-slave-no-failover"] = "cluster-replica-no-failover",
        ["cluster-slave-validity-factor"] = "cluster-replica-validity-factor",
        ["commandlog-execution-slower-than"] = "slowlog-log-slower-than",
        ["commandlog-slow-execution-max-len"] = "slowlog-max-len",
        ["hash-max-ziplist-entries"] = "hash-max-listpack-entries",
        ["hash-max-ziplist-value"] = "hash-max-listpack-value",
        ["list-max-ziplist-size"] = "list-max-listpack-size",
        ["lua-time-limit"] = "busy-reply-threshold",
        ["min-slaves-max-lag"] = "min-replicas-max-lag",
        ["min-slaves-to-write"] = "min-replicas-to-write",
        ["primaryauth"] = "masterauth",
        ["primaryuser"] = "masteruser",
        ["repl-ping-slave-period"] = "repl-ping-replica-period",
        ["slave-announce-ip"] = "replica-announce-ip",
        ["slave-announce-port"] = "replica-announce-port",
        ["slave-ignore-maxmemory"] = "replica-ignore-maxmemory",
        ["slave-lazy-flush"] = "replica-lazy-flush",
        ["slave-priority"] = "replica-priority",
        ["slave-read-only"] = "replica-read-only",
        ["slave-serve-stale-data"] = "replica-serve-stale-data",
        ["slaveof"] = "replicaof",
        ["zset-max-ziplist-entries"] = "zset-max-listpack-entries",
        ["zset-max-ziplist-value"] = "zset-max-listpack-value",
    };

    /// <summary>Whether the entry is in UnsupportedConfig.</summary>
    public bool IsUnsupported { get; init; }

    /// <summary>The current name, in lower case. Rules and files use it, so no spelling evades a rule.</summary>
    public string Name => s_aliases.GetValueOrDefault(Key.ToLowerInvariant(), Key.ToLowerInvariant());

    /// <summary>The value as a server reads it, without quotes and in lower case; null if it is malformed.</summary>
    public string? PlainValue
    {
        get
        {
            // A line break would begin another directive, and a NUL would swallow the next line.
            if (string.IsNullOrWhiteSpace(Value) || Value.Any(character => character is < ' ' and not '\t'))
                return null;
            try
            {
                return ConfigText.Settings($"name {Value}")["name"].ToLowerInvariant();
            }
            catch (FormatException)
            {
                return null;
            }
        }
    }

    /// <summary>The value if it only has digits; otherwise null.</summary>
    public long? Number =>
        long.TryParse(PlainValue, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;

    /// <summary>The entries of both arguments, each argument sorted by key.</summary>
    public static Output<IReadOnlyList<DeclaredDirective>> AllOf(IRedisServer server) => Output
        .Tuple(server.Args.Config.ToOutput(), server.Args.UnsupportedConfig.ToOutput())
        .Apply(IReadOnlyList<DeclaredDirective> (maps) =>
        [
            .. Entries($"{server.Prefix}{nameof(server.Args.Config)}", maps.Item1, isUnsupported: false),
            .. Entries($"{server.Prefix}{nameof(server.Args.UnsupportedConfig)}", maps.Item2, isUnsupported: true),
        ]);

    /// <summary>The values of both arguments by <see cref="Name"/>. Repeated names are refused elsewhere.</summary>
    public static Output<ImmutableDictionary<string, string>> ValuesOf(IRedisServer server) => AllOf(server).Apply(
        all => all.DistinctBy(entry => entry.Name).ToImmutableDictionary(entry => entry.Name, entry => entry.Value));

    /// <summary>Hides the value.</summary>
    public override string ToString() => Key;

    private static IEnumerable<DeclaredDirective> Entries(
        string argument, ImmutableDictionary<string, string> map, bool isUnsupported) => map
        .OrderBy(entry => entry.Key, StringComparer.Ordinal)
        .Select(entry => new DeclaredDirective(argument, entry.Key, entry.Value) { IsUnsupported = isUnsupported });
}
