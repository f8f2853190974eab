using RedisInfra.Redis.Resp;
using static RedisInfra.Redis.Resp.RespCommand;

namespace RedisInfra.Redis.Copying;

/// <summary>
/// Copies a stream by commands: entries, counters, groups, consumers and pending entries. As in a server's own AOF
/// rewrite, a pending entry is dropped if the stream no longer has that entry.
/// </summary>
internal sealed class StreamRebuilder(KeyServer source, KeyServer target, CancellationToken cancellationToken)
{
    private const int PendingAtOnce = 1000;

    /// <returns>The number of entries in the stream.</returns>
    public async Task<long> CopyAsync(ReadOnlyMemory<byte> key, ReadOnlyMemory<byte> name, long step)
    {
        var info = await source.ExecuteAsync(
            [FromWords("XINFO", "STREAM", key), FromWords("XINFO", "GROUPS", key)], cancellationToken);
        // Only XGROUP CREATE with MKSTREAM can create a stream without entries.
        await target.ExecuteAsync(
            [FromWords("XGROUP", "CREATE", name, "", "0", "MKSTREAM"), FromWords("XGROUP", "DESTROY", name, "")],
            cancellationToken);
        await CopyPagesAsync(
            from => FromWords("XRANGE", key, from, "+", "COUNT", step),
            entry => FromWords(["XADD", name, entry[0], .. entry[1].Items]));
        var stream = info[0];
        await target.ExecuteAsync(
            FromWords(
                "XSETID", name, stream.Field("last-generated-id"), "ENTRIESADDED", stream.Field("entries-added"),
                "MAXDELETEDID", stream.Field("max-deleted-entry-id")),
            cancellationToken);
        foreach (var group in info[1].Items)
            await CopyGroupAsync(key, name, group);

        return stream.Field("length").Integer;
    }

    private async Task CopyGroupAsync(ReadOnlyMemory<byte> key, ReadOnlyMemory<byte> name, RespValue group)
    {
        var groupName = group.Field("name");
        var entriesRead = group.Field("entries-read");
        var consumers = await source.ExecuteAsync(FromWords("XINFO", "CONSUMERS", key, groupName), cancellationToken);
        var createGroup = FromWords(
            "XGROUP", "CREATE", name, groupName, group.Field("last-delivered-id"),
            "ENTRIESREAD", entriesRead.IsNull ? -1 : entriesRead.Integer);
        var createConsumers = consumers.Items.Select(
            consumer => FromWords("XGROUP", "CREATECONSUMER", name, groupName, consumer.Field("name")));
        await target.ExecuteAsync([createGroup, .. createConsumers], cancellationToken);

        // A pending entry has an id, a consumer, an idle time and a number of deliveries.
        await CopyPagesAsync(
            from => FromWords("XPENDING", key, groupName, from, "+", PendingAtOnce),
            pending => FromWords(
                "XCLAIM", name, groupName, pending[1], 0, pending[0], "IDLE", pending[2], "RETRYCOUNT", pending[3],
                "FORCE", "JUSTID"));
    }

    /// <summary>Reads pages of items that begin with an id, and writes each item.</summary>
    private async Task CopyPagesAsync(Func<string, RespCommand> read, Func<IReadOnlyList<RespValue>, RespCommand> write)
    {
        // Servers refuse a range that starts after the highest possible id.
        const string HighestId = "18446744073709551615-18446744073709551615";
        var from = "-";
        while (true)
        {
            var page = (await source.ExecuteAsync(read(from), cancellationToken)).Items;
            if (page.Count == 0)
                return;
            await target.ExecuteAsync([.. page.Select(item => write(item.Items))], cancellationToken);

            var lastId = page[^1].Items[0].Text;
            if (lastId == HighestId)
                return;
            from = $"({lastId}";
        }
    }
}
