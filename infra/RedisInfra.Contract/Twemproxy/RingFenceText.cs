using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using RedisInfra.Contract.Documents;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Contract.Twemproxy;

/// <summary>
/// Writes and reads a fence as servers store it: a line "7 open" or "7 closed", the ring's lines as in nutcracker.yml,
/// and perhaps "other:" with the lines of that ring. Every line can decide where keys are, so an unknown line makes
/// the text unreadable. A later format therefore only needs a line with its number.
/// </summary>
public static class RingFenceText
{
    private const string Closed = "closed";
    private const string Open = "open";
    private const string Other = "other:";
    private const string ServerIndent = "   - ";

    /// <summary>The lines of a pool that determine the places of keys.</summary>
    public static string Lines(RingPool pool)
    {
        var text = new StringBuilder();
        text.Append(CultureInfo.InvariantCulture, $"  hash: {RingNames.NameOf(pool.Hash)}\n");
        if (pool.HashTag.Length > 0)
            text.Append(CultureInfo.InvariantCulture, $"  hash_tag: {Quoted(pool.HashTag)}\n");
        text.Append(CultureInfo.InvariantCulture, $"  distribution: {RingNames.NameOf(pool.Distribution)}\n");
        text.Append("  servers:\n");
        foreach (var server in pool.Servers)
        {
            // Always with its name: the default name is made of the address, which may change.
            text.Append(CultureInfo.InvariantCulture,
                $"{ServerIndent}{server.Endpoint}:{server.Weight} {server.Name}\n");
        }

        return $"{text}";
    }

    /// <summary>The stored form of a fence.</summary>
    public static string Format(RingFence fence)
    {
        var head = string.Create(
            CultureInfo.InvariantCulture, $"{fence.Generation} {(fence.IsClosed ? Closed : Open)}\n");
        return head + Lines(fence.Ring) + (fence.Other is { } other ? $"{Other}\n{Lines(other)}" : "");
    }

    /// <summary>Reads the stored form of a fence, which is "" on a server without a fence.</summary>
    public static Parsed<RingFence> Read(string pool, string text) =>
        text == "" ? Parsed<RingFence>.Absent : Parsed<RingFence>.Existing(Parse(pool, text));

    private static RingFence? Parse(string pool, string text)
    {
        var lines = text.Split('\n', StringSplitOptions.RemoveEmptyEntries);
        var head = lines.Length == 0 ? [] : lines[0].Split(' ');
        if (head is not [var number, Closed or Open]
            || !long.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out var generation))
        {
            return null;
        }

        var isClosed = head[1] == Closed;
        var otherIndex = Array.IndexOf(lines, Other);
        var ringLines = otherIndex < 0 ? lines[1..] : lines[1..otherIndex];
        if (ReadLines(pool, ringLines) is not { } ring)
            return null;
        if (otherIndex < 0)
            return new RingFence(generation, isClosed, ring, Other: null);

        var other = ReadLines(pool, lines[(otherIndex + 1)..]);
        return other is null ? null : new RingFence(generation, isClosed, ring, other);
    }

    /// <summary>Reads the fences of shards. Each has the whole ring, so equal texts are only parsed once.</summary>
    public static List<Parsed<RingFence>> ReadAll(string pool, IReadOnlyList<string> texts)
    {
        var fences = texts.Distinct().ToDictionary(text => text, text => Read(pool, text));
        return [.. texts.Select(text => fences[text])];
    }

    /// <summary>Reads <see cref="Lines"/>; null if they aren't a ring.</summary>
    public static RingPool? ReadLines(string name, IEnumerable<string> lines)
    {
        var servers = ImmutableArray.CreateBuilder<RingServer>();
        var pool = new RingPool(name, []) { IsRedis = true };
        foreach (var line in lines.Where(line => line != ""))
        {
            if (line.StartsWith(ServerIndent, StringComparison.Ordinal))
            {
                if (RingServerText.Read(line[ServerIndent.Length..], out _) is not { } server)
                    return null;
                servers.Add(server);
                continue;
            }

            var parts = line.Trim().Split(": ", 2);
            if (parts is not [var key, var value])
            {
                if (parts is not ["servers:"])
                    return null;
                continue;
            }

            var hash = RingNames.Hashes.Where(word => word.Name == value).ToList();
            var distribution = RingNames.Distributions.Where(word => word.Name == value).ToList();
            if (key == "hash" && hash.Count == 1)
                pool = pool with { Hash = hash[0].Hash };
            else if (key == "hash_tag" && Unquoted(value) is { } tag)
                pool = pool with { HashTag = tag };
            else if (key == "distribution" && distribution.Count == 1)
                pool = pool with { Distribution = distribution[0].Distribution };
            else
                return null;
        }

        return servers.Count == 0 ? null : pool with { Servers = servers.ToImmutable() };
    }

    /// <summary>A string in quotation marks, as in nutcracker.yml.</summary>
    public static string Quoted(string text) =>
        "\"" + text.Replace("\\", "\\\\", StringComparison.Ordinal).Replace("\"", "\\\"", StringComparison.Ordinal)
        + "\"";

    private static string? Unquoted(string text)
    {
        if (text is not ['"', .. var inner, '"'])
            return null;

        return inner.Replace("\\\"", "\"", StringComparison.Ordinal).Replace("\\\\", "\\", StringComparison.Ordinal);
    }
}
