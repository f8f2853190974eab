using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Resp;
using static RedisInfra.Redis.Resp.RespCommand;

namespace RedisInfra.Admin.Takeover;

/// <summary>Compares keys with their copies by content, because versions and settings encode it differently.</summary>
internal static class KeyComparison
{
    private const int FooterBytes = 10, Piece = 1000, PieceBytes = 1 << 20;

    /// <summary>A copy expires a little later, by the time that it was on its way.</summary>
    private const long SameExpiryMs = 60_000;

    /// <returns>The keys of a part that differ.</returns>
    public static async Task<List<ReadOnlyMemory<byte>>> DifferentAsync(
        KeyServer server, TargetServers target, int database, KeyPart part, CancellationToken token)
    {
        var source = server.In(database);
        var read = part.Bytes > target.Largest ? "TYPE" : "DUMP";
        List<(ReadOnlyMemory<byte>, RespCommand Command)> questions =
            [.. part.Keys.SelectMany(key => new[] { (key, FromWords(read, key)), (key, FromWords("PTTL", key)) })];
        var copies = await target.ExecuteAsync(database, questions, token);
        var originals = await source.ExecuteAsync([.. questions.Select(question => question.Command)], token);
        List<ReadOnlyMemory<byte>> different = [], unsure = [];
        foreach (var (i, key) in part.Keys.Index())
        {
            var (original, copy) = (originals[2 * i].Bytes, copies[2 * i].Bytes);
            var (left, leftOfCopy) = (originals[(2 * i) + 1].Integer, copies[(2 * i) + 1].Integer);
            // It may have expired since it was listed.
            if (left == -2)
                continue;
            if ((left == -1) != (leftOfCopy == -1) || Math.Abs(left - leftOfCopy) > SameExpiryMs)
                different.Add(key);
            else if (!(read == "DUMP" && IsSame(original.Span, copy.Span)))
                unsure.Add(key);
        }

        // Their commands share round trips.
        var areSame = await Task.WhenAll(unsure.Select(HasContentAsync));
        different.AddRange(unsure.Where((_, i) => !areSame[i]));
        return different;

        async Task<bool> HasContentAsync(ReadOnlyMemory<byte> key)
        {
            var both = await Task.WhenAll(
                DigestAsync(source, key, token), DigestAsync(target.For(key).In(database), key, token));
            return both[0].SetEquals(both[1])
                || (await source.ExecuteAsync(FromWords("EXISTS", key), token)).Integer == 0;
        }
    }

    private static bool IsSame(ReadOnlySpan<byte> original, ReadOnlySpan<byte> copy) => original.Length > FooterBytes
        && copy.Length > FooterBytes && original[..^FooterBytes].SequenceEqual(copy[..^FooterBytes]);

    /// <summary>A hash for each element or piece of a key. Of a module's key, only the type is known.</summary>
    private static async Task<HashSet<string>> DigestAsync(
        KeyServer server, ReadOnlyMemory<byte> key, CancellationToken token)
    {
        var type = (await server.ExecuteAsync(FromWords("TYPE", key), token)).Text;
        HashSet<string> digest = [type];
        if (type == "stream")
        {
            digest.UnionWith(
                from one in (await AskAsync("XINFO", "GROUPS", key)).Items
                select Hash("group", one.Field("name"), one.Field("last-delivered-id"), one.Field("consumers")));
        }

        for (var (at, page) = (type == "stream" ? "-" : "0", 0L); at is not null && KeyRebuilder.Knows(type); page++)
        {
            var reply = await (type switch
            {
                "string" => AskAsync("GETRANGE", key, page * PieceBytes, ((page + 1) * PieceBytes) - 1),
                "list" => AskAsync("LRANGE", key, page * Piece, ((page + 1) * Piece) - 1),
                "stream" => AskAsync("XRANGE", key, at, "+", "COUNT", Piece),
                _ => AskAsync($"{type[0]}SCAN", key, at, "COUNT", Piece),
            });
            if (type is "set" or "hash" or "zset")
            {
                // Versions print the same score with different numbers of digits.
                digest.UnionWith(reply.Items is not [_, var elements] ? [] : elements.Items.Chunk(type == "set" ? 1 : 2)
                    .Select(one => type == "zset" ? Hash(Score(one[1].Text), one[0]) : Hash("", one)));
                at = reply.Items is [{ Text: not "0" } cursor, _] ? cursor.Text : null;
            }
            else
            {
                digest.Add(Hash($"{page}", reply));
                at = reply.IsError || (reply.Items.Count < Piece && reply.Bytes.Length < PieceBytes) ? null
                    : type == "stream" ? $"({reply.Items[^1].Items[0].Text}" : at;
            }
        }

        return digest;

        // A client may replace the key meanwhile. The error then makes it differ.
        async Task<RespValue> AskAsync(params RespWord[] words) => (await server.SendAsync([FromWords(words)], token))[0];
    }

    private static string Score(string text) => double.TryParse(text, CultureInfo.InvariantCulture, out var score)
        ? score.ToString("R", CultureInfo.InvariantCulture) : text;

    private static string Hash(string place, params IEnumerable<RespValue> values)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        hash.AppendData(Encoding.UTF8.GetBytes(place));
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
