using System.Threading.Channels;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Redis.Copying;

/// <summary>Copies the keys of a source to the servers that a router chooses: for rings, and for restores.</summary>
/// <param name="source">The server that has the keys. It keeps them.</param>
/// <param name="route">Chooses the server for a key, or none.</param>
/// <param name="partBytes">The most memory of the keys in one part. A bigger key is a part of its own.</param>
internal sealed class KeyCopier(KeyServer source, KeyRouter route, long partBytes)
{
    private const int PartsAhead = 4;

    /// <summary>The most keys in the next part.</summary>
    public Func<int> PartKeys { get; init; } = () => 1000;

    /// <summary>Whether nobody else uses the source. Sizes are then exact, and not from one element.</summary>
    public bool IsPrivate { get; init; }

    /// <summary>
    /// Hands over all keys in parts, one at a time. The next keys are listed meanwhile, so the source is never idle.
    /// </summary>
    public async Task EachPartAsync(Func<KeyPart, CancellationToken, Task> copy, CancellationToken token)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(token);
        var ready = Channel.CreateBounded<KeyPart>(PartsAhead);
        var listing = ListAsync(ready.Writer, stop.Token);
        try
        {
            await foreach (var part in ready.Reader.ReadAllAsync(stop.Token))
                await copy(part, stop.Token);
        }
        finally
        {
            // Listing is only cancelled if copying has failed, because that closes the connection.
            if (!listing.IsCompleted)
                await stop.CancelAsync();
            await listing;
        }
    }

    /// <summary>The command whose reply is the size of a key, or null if there is none.</summary>
    public RespCommand Size(ReadOnlyMemory<byte> key) =>
        RespCommand.FromWords("MEMORY", "USAGE", key, "SAMPLES", IsPrivate ? "0" : "1");

    /// <summary>Groups keys of one owner.</summary>
    public IEnumerable<KeyPart> Parts(int owner, IEnumerable<(ReadOnlyMemory<byte> Key, long Bytes)> keys)
    {
        var (part, bytes, most) = (new List<ReadOnlyMemory<byte>>(), 0L, PartKeys());
        foreach (var key in keys)
        {
            if (part.Count > 0 && (part.Count == most || bytes + key.Bytes > partBytes))
            {
                yield return new(owner, part, bytes);
                (part, bytes) = ([], 0);
            }

            part.Add(key.Key);
            bytes += key.Bytes;
        }

        if (part.Count > 0)
            yield return new(owner, part, bytes);
    }

    /// <summary>Reads keys into this process.</summary>
    /// <param name="keys">Their names.</param>
    /// <param name="expiry">PTTL, or PEXPIRETIME.</param>
    /// <param name="token">Cancels it.</param>
    public async Task<IEnumerable<DumpedKey>> DumpAsync(
        List<ReadOnlyMemory<byte>> keys, string expiry, CancellationToken token)
    {
        var replies = await source.ExecuteAsync(
            [.. keys.SelectMany(key => new[] { RespCommand.FromWords("DUMP", key), RespCommand.FromWords(expiry, key) })],
            token);
        return keys.Select((key, i) => new DumpedKey(key, replies[2 * i].Bytes, replies[(2 * i) + 1].Integer));
    }

    private async Task ListAsync(ChannelWriter<KeyPart> ready, CancellationToken token)
    {
        try
        {
            var listing = new KeyScan(source);
            var waiting = new Dictionary<int, List<ReadOnlyMemory<byte>>>();
            while (!listing.IsDone)
            {
                foreach (var key in await listing.NextAsync(token))
                {
                    if (route(key.Span) is not (>= 0 and var owner))
                        continue;
                    if (!waiting.TryGetValue(owner, out var keys))
                        waiting[owner] = keys = [];
                    keys.Add(key);
                }

                foreach (var (owner, keys) in waiting)
                {
                    if (keys.Count < PartKeys() && !listing.IsDone)
                        continue;
                    var sizes = await source.ExecuteAsync([.. keys.Select(Size)], token);
                    var there = keys.Zip(sizes).Where(key => !key.Second.IsNull);
                    foreach (var part in Parts(owner, there.Select(key => (key.First, key.Second.Integer))))
                        await ready.WriteAsync(part, token);
                    keys.Clear();
                }
            }

            ready.Complete();
        }
        catch (Exception exception)
        {
            ready.Complete(exception);
        }
    }
}
