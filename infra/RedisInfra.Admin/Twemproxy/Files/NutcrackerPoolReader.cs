using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Admin.Twemproxy.Files;

/// <summary>Reads one pool.</summary>
internal sealed class NutcrackerPoolReader(string file, NutcrackerEntry pool, List<Diagnostic> found)
{
    private const int MaxPort = 65535;
    private static readonly string[] s_numbers =
    [
        "timeout", "backlog", "client_connections", "redis_db", "server_connections", "server_retry_timeout",
        "server_failure_limit",
    ];
    private static readonly string[] s_switches =
        ["redis", "tcpkeepalive", "reuseport", "preconnect", "auto_eject_hosts"];
    private static readonly string[] s_others =
        ["listen", "hash", "hash_tag", "distribution", "redis_auth", "servers"];

    /// <summary>Reads the pool as far as possible, and adds its errors to the findings.</summary>
    public RingPool Read()
    {
        NutcrackerFile.Twice(pool.Entries.Select(entry => (entry.Key, entry.Line)), "that key", file, found);
        foreach (var entry in pool.Entries)
            Look(entry);
        foreach (var needed in new[] { "listen", "servers" })
        {
            if (Entry(needed) is null)
                Add(pool.Line, $"The pool {pool.Key} has no \"{needed}\".", "Add this key.");
        }
        var servers = Servers();
        var isRedis = Text("redis") == "true";
        if (!isRedis && Entry("redis_auth") is { } auth)
            Add(auth.Line, "The pool has redis_auth, but redis isn't true.", "Add redis: true, or remove the key.");
        var tag = Text("hash_tag") ?? "";
        return new RingPool(pool.Key, servers)
        {
            Listen = Text("listen") ?? "",
            Hash = RingNames.Hashes.Where(one => one.Name == Text("hash")).Select(one => (RingHash?)one.Hash)
                .FirstOrDefault() ?? RingHash.Fnv1aBits64,
            HashTag = RingServerText.IsTag(tag) ? tag : "",
            Distribution = RingNames.Distributions.Where(one => one.Name == Text("distribution"))
                .Select(one => one.Distribution).FirstOrDefault(RingDistribution.Ketama),
            TimeoutMs = Number(Text("timeout")),
            IsRedis = isRedis,
            HasPassword = Entry("redis_auth") is not null,
            Database = Number(Text("redis_db")) ?? 0,
        };
    }

    private void Look(NutcrackerEntry entry)
    {
        var key = entry.Key;
        if (!s_numbers.Contains(key) && !s_switches.Contains(key) && !s_others.Contains(key))
        {
            var keys = string.Join(", ", s_others.Concat(s_numbers).Concat(s_switches));
            Add(entry.Line, $"The key \"{key}\" is unknown.", $"Correct or remove it. The known keys are {keys}.");
            return;
        }
        var isList = key == "servers";
        if (isList == entry.Items.IsDefault)
        {
            Value(entry, isList ? "a list is needed" : "a string is needed");
            return;
        }
        var text = entry.Text ?? "";
        if (s_numbers.Contains(key) && Number(text) is null)
            Value(entry, "it isn't a number from 0");
        if (key == "server_connections" && Number(text) == 0)
            Value(entry, "nutcracker needs at least 1");
        if (s_switches.Contains(key) && text is not ("true" or "false"))
            Value(entry, "it is neither true nor false");
        if (key == "hash" && RingNames.Hashes.All(one => one.Name != text))
            Value(entry, $"it must be one of {string.Join(", ", RingNames.Hashes.Select(one => one.Name))}");
        if (key == "distribution" && RingNames.Distributions.All(one => one.Name != text))
            Value(entry, $"it must be one of {string.Join(", ", RingNames.Distributions.Select(one => one.Name))}");
        if (key == "hash_tag" && !RingServerText.IsTag(text))
            Value(entry, "a hash tag has two characters");
        if (key == "listen" && !IsAddress(text))
            Value(entry, "it is neither host:port nor a path");
    }

    private ImmutableArray<RingServer> Servers()
    {
        var entry = Entry("servers");
        if (entry is null || entry.Items.IsDefault)
            return [];
        if (entry.Items.IsEmpty)
            Add(entry.Line, $"The pool {pool.Key} has no servers.", "Add at least one.");
        var servers = new List<(RingServer Server, int Line)>();
        foreach (var (text, line) in entry.Items)
        {
            if (RingServerText.Read(text, out var why) is { } server)
                servers.Add((server, line));
            else
                Add(line, $"The server \"{text}\" is invalid: {why}.", "Write it like cache-0:6379:1 cache-0.");
        }
        NutcrackerFile.Twice(servers.Select(one => (one.Server.Name, one.Line)), "a server of that name", file, found);
        return [.. servers.Select(one => one.Server)];
    }

    private void Value(NutcrackerEntry entry, string why)
    {
        // A password must not appear in messages, whatever else is wrong with it.
        var what = entry.Key == "redis_auth" || entry.Text is null ? entry.Key : $"{entry.Key}: {entry.Text}";
        Add(entry.Line, $"\"{what}\" is invalid: {why}.", "Write a value that nutcracker accepts.");
    }

    private void Add(int line, string text, string remedy) =>
        found.Add(TwemproxyErrors.InvalidFile.At($"{file}:{line}", text, remedy: remedy));

    private NutcrackerEntry? Entry(string key) => pool.Entries.FirstOrDefault(entry => entry.Key == key);

    private string? Text(string key) => Entry(key)?.Text;

    private static int? Number(string? text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;

    private static bool IsAddress(string text)
    {
        if (text.StartsWith('/'))
            return true;
        var colon = text.LastIndexOf(':');
        return colon > 0 && Number(text[(colon + 1)..]) is > 0 and <= MaxPort;
    }
}
