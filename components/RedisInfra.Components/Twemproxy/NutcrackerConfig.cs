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
    public static string Render(IEnumerable<RingLayout> rings, string domain)
    {
        var text = new StringBuilder();
        foreach (var ring in rings)
            Append(text, ring, domain);
        return text.ToString();
    }

    private static void Append(StringBuilder text, RingLayout ring, string domain)
    {
        var pool = ring.Args;
        void Line(string key, string value) => text.Append("  ").Append(key).Append(": ").Append(value).Append('\n');

        text.Append(text.Length == 0 ? "" : "\n").Append(pool.Name).Append(":\n");
        Line("listen", $"0.0.0.0:{Number(ring.PodPort)}");
        Line("hash", NutcrackerNames.NameOf(pool.Hash));
        if (pool.HashTag is { } tag)
            Line("hash_tag", RingFenceText.Quoted(tag));
        Line("distribution", RingNames.NameOf(NutcrackerNames.ToModel(pool.Distribution)));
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
        foreach (var shard in ring.Shards)
            text.Append("   - ").Append(Server(ring, shard, domain)).Append('\n');
    }

    /// <summary>The line of a shard in the file, without the dash.</summary>
    // A name with a final dot doesn't use the search list: nutcracker blocks all requests while it resolves a name. The
    // name of a shard with replicas has no dot: see PodLayout.Masters.
    private static string Server(RingLayout ring, RingShard shard, string domain)
    {
        var host = ring.HasReplicas ? shard.Pod : $"{shard.Pod}.{domain}.";
        return string.Create(CultureInfo.InvariantCulture,
            $"{host}:{ServerDefaults.Port}:{shard.Weight} {shard.Pod}");
    }

    private static string Number(long value) => value.ToString(CultureInfo.InvariantCulture);
}
