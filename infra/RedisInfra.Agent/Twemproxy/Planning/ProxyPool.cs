using System.Globalization;
using RedisInfra.Contract.Twemproxy;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Agent.Twemproxy.Planning;

/// <summary>A pool of a proxy. Its shards say which ring it may use, because its own file may be outdated.</summary>
/// <param name="Port">The pool's port for clients.</param>
/// <param name="Settings">The pool's lines of nutcracker.yml that don't determine the places of keys.</param>
/// <param name="Ring">The lines that determine the places of keys.</param>
public sealed record ProxyPool(string Name, int Port, string Settings, string Ring)
{
    private const string Listen = "  listen: ";

    private static readonly string[] s_ringPrefixes =
        ["  hash: ", "  hash_tag: ", "  distribution: ", "  servers:", "   - "];

    /// <summary>Why the pool must not be served; null if it may.</summary>
    public string? Closed { get; init; }

    /// <summary>Reads the pools in the nutcracker.yml of a component.</summary>
    public static IReadOnlyList<ProxyPool> Parse(string file) =>
        [.. file.Split("\n\n", StringSplitOptions.RemoveEmptyEntries).Select(ParsePool)];

    /// <summary>The servers of the pool's ring.</summary>
    public IReadOnlyList<RingServer> Shards() => RingFenceText.ReadLines(Name, Ring.Split('\n'))?.Servers ?? [];

    /// <summary>
    /// Returns the pool with the ring that its shards allow, or closed. The fence with the highest generation counts,
    /// because a shard may have been restored from an old snapshot. At least half of the shards must answer, so that a
    /// single outdated shard doesn't decide. An unreadable fence counts as no answer.
    /// </summary>
    /// <param name="answers">For each shard, its <see cref="RingFenceText"/>; "" for none, null if unreachable.</param>
    public ProxyPool AllowedBy(IReadOnlyList<string?> answers)
    {
        var received = RingFenceText.ReadAll(Name, [.. answers.OfType<string>()]);
        if (received.Count * 2 < answers.Count)
            return this with { Closed = $"only {received.Count} of {answers.Count} shards answer" };
        var hasTooFewReadable = received.Count(fence => fence.Flaw is null) * 2 < answers.Count;
        if (hasTooFewReadable)
            return this with { Closed = "the shards' ring is unreadable: redisinfra status names the shards" };

        var newest = received.Select(fence => fence.Value).MaxBy(fence => fence?.Generation);
        if (newest is null)
            return this;

        return newest.IsClosed
            ? this with { Closed = "it is closed while keys move" }
            : this with { Ring = RingFenceText.Lines(newest.Ring) };
    }

    private static ProxyPool ParsePool(string text)
    {
        var lines = text.Split('\n', StringSplitOptions.RemoveEmptyEntries);
        var listen = lines.Single(line => line.StartsWith(Listen, StringComparison.Ordinal));
        var port = int.Parse(listen.Split(':')[^1], CultureInfo.InvariantCulture);
        var byIsRing = lines.Skip(1).Where(line => line != listen)
            .ToLookup(line => s_ringPrefixes.Any(line.StartsWith), line => $"{line}\n");
        return new ProxyPool(
            lines[0].TrimEnd(':'), port, Settings: string.Concat(byIsRing[false]), Ring: string.Concat(byIsRing[true]));
    }
}
