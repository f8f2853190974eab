using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Resp;
using static RedisInfra.Redis.Resp.RespCommand;

namespace RedisInfra.Admin.Takeover;

/// <summary>
/// Compares keys with their copies by content, because versions and settings encode the same content differently.
/// </summary>
internal static class KeyComparison
{
    /// <summary>The end of a dump: the version of its format, and a checksum that includes the version.</summary>
    private const int FooterBytes = 10;

    private const int PageElements = 1000;
    private const int PageBytes = 1 << 20;

    /// <summary>A copy expires a little later than its original, by the time that it spent in transit.</summary>
    private const long ExpiryToleranceMs = 60_000;

    public static async Task<List<ReadOnlyMemory<byte>>> FindDifferentKeysAsync(
        KeyServer server, TargetServers target, int database, KeyPart part, CancellationToken cancellationToken)
    {
        var source = server.In(database);
        var comparesDumps = part.Bytes <= target.MaxPartBytes;
        var read = comparesDumps ? "DUMP" : "TYPE";
        var queries = new List<(ReadOnlyMemory<byte> Key, RespCommand Command)>(2 * part.Keys.Count);
        foreach (var key in part.Keys)
        {
            queries.Add((key, FromWords(read, key)));
            queries.Add((key, FromWords("PTTL", key)));
        }

        var copies = await target.ExecuteAsync(database, queries, cancellationToken);
        var originals = await source.ExecuteAsync([.. queries.Select(query => query.Command)], cancellationToken);
        List<ReadOnlyMemory<byte>> different = [];
        List<ReadOnlyMemory<byte>> undecided = [];
        foreach (var (i, key) in part.Keys.Index())
        {
            // The key may have expired since it was listed.
            var ttl = originals[(2 * i) + 1].Integer;
            if (ttl == DumpedKey.Missing)
                continue;

            if (!HaveSameExpiry(ttl, copies[(2 * i) + 1].Integer))
                different.Add(key);
            else if (!comparesDumps || !AreSameDump(originals[2 * i].Bytes.Span, copies[2 * i].Bytes.Span))
                undecided.Add(key);
        }

        // All keys are read at the same time, so that their commands share round trips.
        var areSame = await Task.WhenAll(undecided.Select(HasSameContentAsync));
        different.AddRange(undecided.Where((_, i) => !areSame[i]));
        return different;

        async Task<bool> HasSameContentAsync(ReadOnlyMemory<byte> key)
        {
            var digests = await Task.WhenAll(
                DigestAsync(source, key, cancellationToken),
                DigestAsync(target.MasterOf(key).In(database), key, cancellationToken));
            if (digests[0].SetEquals(digests[1]))
                return true;

            var exists = await source.ExecuteAsync(FromWords("EXISTS", key), cancellationToken);
            return exists.Integer == 0;
        }
    }

    private static bool HaveSameExpiry(long originalTtl, long copyTtl)
    {
        var isOriginalPersistent = originalTtl == DumpedKey.NoExpiry;
        var isCopyPersistent = copyTtl == DumpedKey.NoExpiry;
        return isOriginalPersistent == isCopyPersistent && Math.Abs(originalTtl - copyTtl) <= ExpiryToleranceMs;
    }

    private static bool AreSameDump(ReadOnlySpan<byte> original, ReadOnlySpan<byte> copy)
    {
        if (original.Length <= FooterBytes || copy.Length <= FooterBytes)
            return false;
        return original[..^FooterBytes].SequenceEqual(copy[..^FooterBytes]);
    }

    /// <summary>A hash for each element or page of a key. For a key of a module, only the type is known.</summary>
    private static async Task<HashSet<string>> DigestAsync(
        KeyServer server, ReadOnlyMemory<byte> key, CancellationToken cancellationToken)
    {
        var type = (await server.ExecuteAsync(FromWords("TYPE", key), cancellationToken)).Text;
        HashSet<string> digest = [type];
        if (type == "stream")
        {
            var groups = await QueryAsync(server, FromWords("XINFO", "GROUPS", key), cancellationToken);
            foreach (var group in groups.Items)
            {
                var lastDelivered = group.Field("last-delivered-id");
                digest.Add(Hash("group", group.Field("name"), lastDelivered, group.Field("consumers")));
            }
        }

        if (type is "set" or "hash" or "zset")
            await AddElementsAsync(digest, server, key, type, cancellationToken);
        else if (type is "string" or "list" or "stream")
            await AddPagesAsync(digest, server, key, type, cancellationToken);
        return digest;
    }

    /// <summary>Hashes each element by itself, because two servers scan a key in different orders.</summary>
    private static async Task AddElementsAsync(
        HashSet<string> digest, KeyServer server, ReadOnlyMemory<byte> key, string type,
        CancellationToken cancellationToken)
    {
        // SSCAN, HSCAN or ZSCAN.
        var scan = $"{type[0]}SCAN";
        var valuesPerElement = type == "set" ? 1 : 2;
        var cursor = "0";
        do
        {
            var reply = await QueryAsync(
                server, FromWords(scan, key, cursor, "COUNT", PageElements), cancellationToken);
            if (reply.Items is not [var nextCursor, var values])
                return;

            foreach (var element in values.Items.Chunk(valuesPerElement))
                digest.Add(type == "zset" ? Hash(NormalizeScore(element[1].Text), element[0]) : Hash("", element));
            cursor = nextCursor.Text;
        }
        while (cursor != "0");
    }

    /// <summary>Hashes a key whose elements have an order, each page with its number.</summary>
    private static async Task AddPagesAsync(
        HashSet<string> digest, KeyServer server, ReadOnlyMemory<byte> key, string type,
        CancellationToken cancellationToken)
    {
        var streamStart = "-";
        for (var page = 0L; ; page++)
        {
            var command = type switch
            {
                "string" => FromWords("GETRANGE", key, page * PageBytes, ((page + 1) * PageBytes) - 1),
                "list" => FromWords("LRANGE", key, page * PageElements, ((page + 1) * PageElements) - 1),
                _ => FromWords("XRANGE", key, streamStart, "+", "COUNT", PageElements),
            };
            var reply = await QueryAsync(server, command, cancellationToken);
            digest.Add(Hash($"{page}", reply));

            var isFullPage = reply.Items.Count >= PageElements || reply.Bytes.Length >= PageBytes;
            if (reply.IsError || !isFullPage)
                return;
            if (type == "stream")
                streamStart = $"({reply.Items[^1].Items[0].Text}";
        }
    }

    /// <summary>
    /// Sends a command, and returns an error as a reply instead of throwing: a client may replace the key meanwhile,
    /// and the key then counts as different.
    /// </summary>
    private static async Task<RespValue> QueryAsync(
        KeyServer server, RespCommand command, CancellationToken cancellationToken) =>
        (await server.SendAsync([command], cancellationToken))[0];

    /// <summary>Versions print the same score with different numbers of digits.</summary>
    private static string NormalizeScore(string text)
    {
        var isNumber = double.TryParse(text, CultureInfo.InvariantCulture, out var score);
        return isNumber ? score.ToString("R", CultureInfo.InvariantCulture) : text;
    }

    private static string Hash(string label, params IEnumerable<RespValue> values)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        hash.AppendData(Encoding.UTF8.GetBytes(label));
        Append(values);
        return Convert.ToBase64String(hash.GetHashAndReset().AsSpan(0, 12));

        void Append(IEnumerable<RespValue> items)
        {
            foreach (var item in items)
            {
                var bytes = ((RespWord)item).Bytes;
                hash.AppendData(Encoding.ASCII.GetBytes($":{bytes.Length}:{item.Items.Count}:"));
                hash.AppendData(bytes.Span);
                Append(item.Items);
            }
        }
    }
}
