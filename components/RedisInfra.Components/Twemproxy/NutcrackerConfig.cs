using System.Globalization;
using System.Text;
using RedisInfra.Contract.Twemproxy;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Components;

/// <summary>Creates nutcracker.yml without the password, which the agent inserts.</summary>
internal static class NutcrackerConfig
{
    /// <summary>The start script of a proxy, by file name.</summary>
    public static IReadOnlyDictionary<string, string> Scripts { get; } = PodScripts.Load("Twemproxy/scripts");

    /// <param name="rings">The pools.</param>
    /// <param name="domain">The domain of the shards' DNS names.</param>
    public static string Render(IEnumerable<RingLayout> rings, string domain) =>
        string.Join('\n', rings.Select(ring => Render(ring.Pool, RingOf(ring, domain))));

    /// <param name="served">The pool.</param>
    /// <param name="ring">Its servers, and the settings that decide which server has a key.</param>
    public static string Render(ServedPool served, RingPool ring)
    {
        var pool = served.Args;
        var text = new StringBuilder($"{served.Name}:\n");
        void Line(string key, string value) => text.Append("  ").Append(key).Append(": ").Append(value).Append('\n');

        Line("listen", $"0.0.0.0:{Number(served.PodPort)}");
        Line("hash", RingNames.NameOf(ring.Hash));
        if (ring.HashTag is not "")
            Line("hash_tag", RingFenceText.Quoted(ring.HashTag));
        Line("distribution", RingNames.NameOf(ring.Distribution));
        if (pool.Timeout is { } timeout)
            Line("timeout", Number((long)timeout.TotalMilliseconds));
        Line("auto_eject_hosts", pool.EjectAfterFailures is null ? "false" : "true");
        if (pool.EjectAfterFailures is { } failures)
        {
            Line("server_failure_limit", Number(failures));
            Line("server_retry_timeout", Number((long)pool.EjectFor.TotalMilliseconds));
        }

        Line("preconnect", pool.Preconnect ? "true" : "false");
        // Closes the connections of clients that have disappeared without closing them.
        Line("tcpkeepalive", "true");
        // With more than one connection, a client's requests could be executed in the wrong order.
        Line("server_connections", "1");
        Line("redis", "true");
        text.Append("  servers:\n");
        foreach (var server in ring.Servers)
            text.Append(CultureInfo.InvariantCulture, $"   - {server.Endpoint}:{server.Weight} {server.Name}\n");
        return text.ToString();
    }

    // A name with a final dot doesn't use the search list: nutcracker blocks all requests while it resolves a name. The
    // name of a shard with replicas has no dot: see PodLayout.Masters.
    private static RingPool RingOf(RingLayout ring, string domain) =>
        ring.RingWith(hostOf: shard => ring.HasReplicas ? shard : $"{shard}.{domain}.");

    private static string Number(long value) => value.ToString(CultureInfo.InvariantCulture);
}
