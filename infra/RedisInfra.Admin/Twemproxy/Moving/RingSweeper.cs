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
        SweepAsync(context, server, key => IsCopy(context.Change, server, key.Span), (_, _) => { }, cancellationToken);

    /// <summary>Deletes all keys that no client of the old ring can read; only allowed with consent.</summary>
    public static Task DropMisplacedAsync(RingContext context, int server, CancellationToken cancellationToken) =>
        SweepAsync(
            context, server, key => context.Change.OldOwner(key.Span) != server, (_, _) => { }, cancellationToken);

    /// <summary>
    /// Deletes moved keys at their old server, and misplaced keys if that is allowed. The new ring must be valid.
    /// </summary>
    public static Task DropMovedAsync(RingContext context, int server, CancellationToken cancellationToken)
    {
        var change = context.Change;
        var mayDeleteStrays = context.MayDeleteStrays;
        return SweepAsync(
            context, server,
            key => change.NewOwner(key.Span) != server && (mayDeleteStrays || change.OldOwner(key.Span) == server),
            (owner, keys) => context.Tally.AddDeleted(server, owner, keys), cancellationToken);
    }

    private static bool IsCopy(RingChange change, int server, ReadOnlySpan<byte> key) =>
        change.OldOwner(key) != server && change.NewOwner(key) == server;

    /// <param name="reportDeleted">Receives the owner of keys in the new ring, and their number.</param>
    private static async Task SweepAsync(RingContext context, int server,
        Func<ReadOnlyMemory<byte>, bool> mustGo, Action<int, long> reportDeleted, CancellationToken cancellationToken)
    {
        var member = context.Members[server];
        var scan = new KeyScan(context.Nodes.At(member));
        while (!scan.IsDone)
        {
            var keys = await scan.NextAsync(cancellationToken);
            foreach (var misplaced in keys.Where(mustGo).GroupBy(key => context.Change.NewOwner(key.Span)))
            {
                foreach (var batch in misplaced.Chunk(KeysAtOnce))
                {
                    var replies = await context.Nodes.ExecuteAsync(
                        member, [RingCommands.Delete(batch)], cancellationToken);
                    reportDeleted(misplaced.Key, replies[0].Integer);
                }
            }
        }
    }
}
