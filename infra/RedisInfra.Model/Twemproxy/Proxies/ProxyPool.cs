using System.Globalization;
using RedisInfra.Model.Twemproxy.Ring;

namespace RedisInfra.Model.Twemproxy.Proxies;

/// <summary>A pool of a proxy. Its shards say which ring it may use, because its own file may be outdated.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Port">Its port for clients.</param>
/// <param name="Settings">Its lines of nutcracker.yml that don't determine the places of keys.</param>
/// <param name="Ring">Those that do.</param>
public sealed record ProxyPool(string Name, int Port, string Settings, string Ring)
{
    private const string Listen = "  listen: ";

    private static readonly string[] s_ofRing = ["  hash: ", "  hash_tag: ", "  distribution: ", "  servers:", "   - "];

    /// <summary>Why it must not be served; null if it may.</summary>
    public string? Closed { get; init; }

    /// <summary>Reads the pools in the nutcracker.yml of a component.</summary>
    public static IReadOnlyList<ProxyPool> Parse(string file) =>
    [
        .. from text in file.Split("\n\n", StringSplitOptions.RemoveEmptyEntries)
           let lines = text.Split('\n', StringSplitOptions.RemoveEmptyEntries)
           let listen = lines.Single(line => line.StartsWith(Listen, StringComparison.Ordinal))
           let parts = lines.Skip(1).Where(line => line != listen)
               .ToLookup(line => s_ofRing.Any(line.StartsWith), line => $"{line}\n")
           select new ProxyPool(
               lines[0].TrimEnd(':'), int.Parse(listen.Split(':')[^1], CultureInfo.InvariantCulture),
               string.Concat(parts[false]), string.Concat(parts[true])),
    ];

    /// <summary>The servers of its ring.</summary>
    public IReadOnlyList<RingServer> Shards() => RingFenceText.ReadLines(Name, Ring.Split('\n'))?.Servers ?? [];

    /// <summary>
    /// The pool as its shards allow it. The highest generation counts, because a shard may have been restored from an
    /// old snapshot. At least half of them must answer, so that a single outdated one doesn't decide.
    /// </summary>
    /// <param name="answers">For each shard, its <see cref="RingFenceText"/>; "" for none, null for silence.</param>
    public ProxyPool AllowedBy(IReadOnlyList<string?> answers)
    {
        var given = answers.OfType<string>().ToList();
        if (given.Count * 2 < answers.Count)
            return this with { Closed = $"only {given.Count} of {answers.Count} shards answer" };
        return given.Select(text => RingFenceText.Read(Name, text)).MaxBy(fence => fence?.Generation) switch
        {
            null => this,
            { IsClosed: true } => this with { Closed = "it is closed while keys move" },
            var fence => this with { Ring = RingFenceText.Lines(fence.Ring) },
        };
    }
}
