using RedisInfra.Redis.Resp;
using static RedisInfra.Redis.Resp.RespCommand;

namespace RedisInfra.Redis.Copying;

/// <summary>
/// Copies a stream by commands: entries, counters, groups, consumers and pending entries. As in a server's own rewrite
/// of its append-only file, a pending entry is dropped if the stream no longer has it.
/// </summary>
internal sealed class StreamRebuilder(KeyServer source, KeyServer target, CancellationToken token)
{
    private const int PendingAtOnce = 1000;

    /// <returns>The number of its entries.</returns>
    public async Task<long> CopyAsync(ReadOnlyMemory<byte> key, ReadOnlyMemory<byte> name, long step)
    {
        var about = await source.ExecuteAsync(
            [FromWords("XINFO", "STREAM", key), FromWords("XINFO", "GROUPS", key)], token);
        // Only a group can create a stream without entries.
        await target.ExecuteAsync(
            [FromWords("XGROUP", "CREATE", name, "", "0", "MKSTREAM"), FromWords("XGROUP", "DESTROY", name, "")], token);
        await PagesAsync(
            from => FromWords("XRANGE", key, from, "+", "COUNT", step),
            entry => FromWords(["XADD", name, entry[0], .. entry[1].Items]));
        var stream = about[0];
        await target.ExecuteAsync(
            FromWords(
                "XSETID", name, stream.Field("last-generated-id"), "ENTRIESADDED", stream.Field("entries-added"),
                "MAXDELETEDID", stream.Field("max-deleted-entry-id")),
            token);
        foreach (var group in about[1].Items)
        {
            var (id, read) = (group.Field("name"), group.Field("entries-read"));
            var consumers = await source.ExecuteAsync(FromWords("XINFO", "CONSUMERS", key, id), token);
            await target.ExecuteAsync(
                [
                    FromWords(
                        "XGROUP", "CREATE", name, id, group.Field("last-delivered-id"), "ENTRIESREAD",
                        read.IsNull ? -1 : read.Integer),
                    .. consumers.Items.Select(one => FromWords("XGROUP", "CREATECONSUMER", name, id, one.Field("name"))),
                ],
                token);
            await PagesAsync(
                from => FromWords("XPENDING", key, id, from, "+", PendingAtOnce),
                pending => FromWords(
                    "XCLAIM", name, id, pending[1], 0, pending[0], "IDLE", pending[2], "RETRYCOUNT", pending[3],
                    "FORCE", "JUSTID"));
        }

        return stream.Field("length").Integer;
    }

    /// <summary>Reads items that begin with an id, and writes each.</summary>
    private async Task PagesAsync(Func<string, RespCommand> read, Func<IReadOnlyList<RespValue>, RespCommand> write)
    {
        const string highest = "18446744073709551615-18446744073709551615";
        for (var from = "-"; from != $"({highest}";)
        {
            if ((await source.ExecuteAsync(read(from), token)).Items is not [.., var last] page)
                return;
            await target.ExecuteAsync([.. page.Select(item => write(item.Items))], token);
            from = $"({last.Items[0].Text}";
        }
    }
}
