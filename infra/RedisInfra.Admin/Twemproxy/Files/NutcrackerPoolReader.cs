using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Admin.Twemproxy.Files;

/// <summary>Reads one pool.</summary>
internal sealed class NutcrackerPoolReader(string file, NutcrackerEntry pool, List<Diagnostic> findings)
{
    /// <summary>
    /// A distribution that gives a key no fixed server. A takeover refuses such a pool, but the file is valid, and its
    /// other pools can be taken over.
    /// </summary>
    public const string RandomDistribution = "random";

    private const int MaxPort = 65535;
    private static readonly string[] s_numberKeys =
    [
        "timeout", "backlog", "client_connections", "redis_db", "server_connections", "server_retry_timeout",
        "server_failure_limit",
    ];
    private static readonly string[] s_booleanKeys =
        ["redis", "tcpkeepalive", "reuseport", "preconnect", "auto_eject_hosts"];
    private static readonly string[] s_otherKeys =
        ["listen", "hash", "hash_tag", "distribution", "redis_auth", "servers"];

    /// <summary>All keys that a pool may have.</summary>
    public static IReadOnlyList<string> Keys => [.. s_otherKeys, .. s_numberKeys, .. s_booleanKeys];

    /// <summary>Reads the pool as far as possible, and adds its errors to the findings.</summary>
    public RingPool Read()
    {
        NutcrackerFile.ReportDuplicates(
            pool.Entries.Select(entry => (entry.Key, entry.Line)), "that key", file, findings);
        foreach (var entry in pool.Entries)
            CheckEntry(entry);
        foreach (var needed in new[] { "listen", "servers" })
        {
            if (Entry(needed) is null)
                Report(pool.Line, $"The pool {pool.Key} has no \"{needed}\".", "Add this key.");
        }
        var servers = ReadServers();
        var isRedis = Text("redis") == "true";
        if (!isRedis && Entry("redis_auth") is { } auth)
            Report(auth.Line, "The pool has redis_auth, but redis isn't true.", "Add redis: true, or remove the key.");
        var tag = Text("hash_tag") ?? "";
        return new RingPool(pool.Key, servers)
        {
            Listen = Text("listen") ?? "",
            Hash = RingNames.Hashes.Where(known => known.Name == Text("hash"))
                .Select(known => known.Hash)
                .FirstOrDefault(RingHash.Fnv1aBits64),
            HashTag = RingServerText.IsTag(tag) ? tag : "",
            Distribution = RingNames.Distributions.Where(known => known.Name == Text("distribution"))
                .Select(known => known.Distribution)
                .FirstOrDefault(RingDistribution.Ketama),
            TimeoutMs = Number(Text("timeout")),
            IsRedis = isRedis,
            HasPassword = Entry("redis_auth") is not null,
            Database = Number(Text("redis_db")) ?? 0,
        };
    }

    private void CheckEntry(NutcrackerEntry entry)
    {
        var key = entry.Key;
        if (!Keys.Contains(key))
        {
            var keys = string.Join(", ", Keys);
            Report(entry.Line, $"The key \"{key}\" is unknown.", $"Correct or remove it. The known keys are {keys}.");
            return;
        }
        var needsList = key == "servers";
        var isList = !entry.Items.IsDefault;
        if (isList != needsList)
        {
            ReportValue(entry, needsList ? "a list is needed" : "a string is needed");
            return;
        }
        var text = entry.Text ?? "";
        if (s_numberKeys.Contains(key) && Number(text) is null)
            ReportValue(entry, "it isn't a number from 0");
        if (key == "server_connections" && Number(text) == 0)
            ReportValue(entry, "nutcracker needs at least 1");
        if (s_booleanKeys.Contains(key) && text is not ("true" or "false"))
            ReportValue(entry, "it is neither true nor false");
        if (key == "hash")
            CheckChoice(entry, RingNames.Hashes.Select(known => known.Name));
        if (key == "distribution")
            CheckChoice(entry, RingNames.Distributions.Select(known => known.Name).Append(RandomDistribution));
        if (key == "hash_tag" && !RingServerText.IsTag(text))
            ReportValue(entry, "a hash tag has two characters");
        if (key == "listen" && !IsAddress(text))
            ReportValue(entry, "it is neither host:port nor a path");
    }

    private void CheckChoice(NutcrackerEntry entry, IEnumerable<string> choices)
    {
        if (!choices.Contains(entry.Text ?? ""))
            ReportValue(entry, $"it must be one of {string.Join(", ", choices)}");
    }

    private ImmutableArray<RingServer> ReadServers()
    {
        var entry = Entry("servers");
        if (entry is null || entry.Items.IsDefault)
            return [];
        if (entry.Items.IsEmpty)
            Report(entry.Line, $"The pool {pool.Key} has no servers.", "Add at least one.");
        var servers = new List<(RingServer Server, int Line)>();
        foreach (var (text, line) in entry.Items)
        {
            if (RingServerText.Read(text, out var reason) is { } server)
                servers.Add((server, line));
            else
                Report(line, $"The server \"{text}\" is invalid: {reason}.", "Write it like cache-0:6379:1 cache-0.");
        }
        NutcrackerFile.ReportDuplicates(
            servers.Select(item => (item.Server.Name, item.Line)), "a server of that name", file, findings);
        return [.. servers.Select(item => item.Server)];
    }

    private void ReportValue(NutcrackerEntry entry, string reason)
    {
        // A password must not appear in messages, whatever else is wrong with it.
        var what = entry.Key == "redis_auth" || entry.Text is null ? entry.Key : $"{entry.Key}: {entry.Text}";
        Report(entry.Line, $"\"{what}\" is invalid: {reason}.", "Write a value that nutcracker accepts.");
    }

    private void Report(int line, string text, string remedy) =>
        findings.Add(TwemproxyErrors.InvalidFile.At($"{file}:{line}", text, remedy: remedy));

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
