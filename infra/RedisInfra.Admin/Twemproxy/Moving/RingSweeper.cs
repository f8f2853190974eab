using RedisInfra.Admin.Servers;
using RedisInfra.Redis.Copying;

namespace RedisInfra.Admin.Twemproxy.Moving;

/// <summary>Deletes keys that a server shouldn't have.</summary>
internal static class RingSweeper
{
    private const int KeysAtOnce = 500;

    /// <summary>Deletes copies of an earlier run, and keys that no client of the old ring can read.</summary>
    public static Task DropCopiesAsync(RingContext context, int server, CancellationToken cancellationToken) =>
        SweepAsync(context, server, key => context.Change.OldOwner(key.Span), (_, _) => { }, cancellationToken);

    /// <summary>Deletes moved keys at their old server; only allowed when the new ring is valid.</summary>
    public static Task DropMovedAsync(RingContext context, int server, CancellationToken cancellationToken) =>
        SweepAsync(context, server, key => context.Change.NewOwner(key.Span),
            (owner, keys) => context.Tally.AddDeleted(server, owner, keys), cancellationToken);

    private static async Task SweepAsync(RingContext context, int server,
        Func<ReadOnlyMemory<byte>, int> ownerOf, Action<int, long> reportDeleted, CancellationToken cancellationToken)
    {
        var member = context.Members[server];
        var scan = new KeyScan(context.Nodes.At(member));
        while (!scan.IsDone)
        {
            var keys = await scan.NextAsync(cancellationToken);
            foreach (var misplaced in keys.GroupBy(ownerOf).Where(group => group.Key != server))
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
