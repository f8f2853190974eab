using RedisInfra.Admin.Servers;
using RedisInfra.Redis.Copying;

namespace RedisInfra.Admin.Twemproxy.Moving;

/// <summary>Deletes keys that a server shouldn't have.</summary>
internal static class RingSweeper
{
    private const int KeysAtOnce = 500;

    /// <summary>Deletes copies of an earlier run, and keys that no client of the old ring can read.</summary>
    public static Task DropStrangersAsync(RingContext context, int server, CancellationToken cancellationToken) =>
        SweepAsync(context, server, key => context.Change.OldOwner(key.Span), (_, _) => { }, cancellationToken);

    /// <summary>Deletes moved keys at their old server; only allowed when the new ring is valid.</summary>
    public static Task DropMovedAsync(RingContext context, int server, CancellationToken cancellationToken) =>
        SweepAsync(context, server, key => context.Change.NewOwner(key.Span),
            (owner, keys) => context.Tally.Cleaned(server, owner, keys), cancellationToken);

    private static async Task SweepAsync(RingContext context, int server,
        Func<ReadOnlyMemory<byte>, int> ownerOf, Action<int, long> deleted, CancellationToken cancellationToken)
    {
        var member = context.Members[server];
        var listing = new KeyScan(context.Nodes.At(member));
        while (!listing.IsDone)
        {
            var wrong = (await listing.NextAsync(cancellationToken)).Select(key => (Owner: ownerOf(key), Key: key))
                .Where(key => key.Owner != server).ToList();
            foreach (var chunk in wrong.GroupBy(key => key.Owner, key => key.Key)
                .SelectMany(owned => owned.Chunk(KeysAtOnce).Select(keys => (owned.Key, Keys: keys))))
            {
                var gone = await context.Nodes.ExecuteAsync(
                    member, [RingCommands.Delete(chunk.Keys)], cancellationToken);
                deleted(chunk.Key, gone[0].Integer);
            }
        }
    }
}
