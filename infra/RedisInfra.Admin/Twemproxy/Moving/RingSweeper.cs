using RedisInfra.Admin.Servers;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Redis.Copying;

namespace RedisInfra.Admin.Twemproxy.Moving;

/// <summary>Deletes keys that a server shouldn't have.</summary>
internal static class RingSweeper
{
    private const int KeysAtOnce = 500;

    /// <summary>Deletes the keys that only the new ring places at a server, such as an earlier run's copies.</summary>
    public static Task DropCopiesAsync(RingContext context, int server, CancellationToken cancellationToken) =>
        SweepAsync(context, server, key => IsCopy(context.Change, server, key.Span), cancellationToken);

    /// <summary>Deletes all keys that no client of the old ring can read; only allowed with consent.</summary>
    public static Task DropMisplacedAsync(RingContext context, int server, CancellationToken cancellationToken) =>
        SweepAsync(context, server, key => context.Change.OldOwner(key.Span) != server, cancellationToken);

    /// <summary>
    /// Deletes moved keys at their old server, and misplaced keys if that is allowed. The new ring must be valid.
    /// </summary>
    /// <returns>The number of deleted keys.</returns>
    public static Task<long> DropMovedAsync(RingContext context, int server, CancellationToken cancellationToken)
    {
        var change = context.Change;
        var mayDeleteStrays = context.MayDeleteStrays;
        return SweepAsync(
            context, server,
            key => change.NewOwner(key.Span) != server && (mayDeleteStrays || change.OldOwner(key.Span) == server),
            cancellationToken);
    }

    private static bool IsCopy(RingChange change, int server, ReadOnlySpan<byte> key) =>
        change.OldOwner(key) != server && change.NewOwner(key) == server;

    private static async Task<long> SweepAsync(
        RingContext context, int server, Func<ReadOnlyMemory<byte>, bool> mustGo, CancellationToken cancellationToken)
    {
        var member = context.Members[server];
        var scan = new KeyScan(context.Nodes.At(member));
        var deleted = 0L;
        while (!scan.IsDone)
        {
            var keys = await scan.NextAsync(cancellationToken);
            foreach (var batch in keys.Where(mustGo).Chunk(KeysAtOnce))
            {
                var replies = await context.Nodes.ExecuteAsync(member, [RingCommands.Delete(batch)], cancellationToken);
                deleted += replies[0].Integer;
            }
        }
        return deleted;
    }
}
