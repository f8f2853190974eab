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

    /// <summary>
    /// Whether nobody else uses the source. MEMORY USAGE then measures all elements of a key, instead of estimating
    /// from one element.
    /// </summary>
    public bool IsPrivate { get; init; }

    /// <summary>
    /// Passes all keys on in parts, one at a time. The next keys are listed meanwhile, so the source is never idle.
    /// </summary>
    /// <param name="copy">Gets the caller's token, so the writes that it starts may outlast this method.</param>
    public async Task EachPartAsync(Func<KeyPart, CancellationToken, Task> copy, CancellationToken cancellationToken)
    {
        using var stopListing = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var ready = Channel.CreateBounded<KeyPart>(PartsAhead);
        var listing = ListAsync(ready.Writer, stopListing.Token);
        try
        {
            // ReadAllAsync would continue on the thread pool, and so leave the one thread of a simulation.
            while (await ready.Reader.WaitToReadAsync(cancellationToken))
                await copy(await ready.Reader.ReadAsync(cancellationToken), cancellationToken);
        }
        catch
        {
            // Listing is only cancelled if copying has failed, because cancelling closes the connection.
            stopListing.Cancel();
            throw;
        }
        finally
        {
            await listing;
        }
    }

    /// <summary>The command whose reply is the size of a key. The reply is null if the key doesn't exist.</summary>
    public RespCommand Size(ReadOnlyMemory<byte> key) =>
        RespCommand.FromWords("MEMORY", "USAGE", key, "SAMPLES", IsPrivate ? "0" : "1");

    /// <summary>Groups keys of one owner into parts, within the limits of keys and bytes.</summary>
    public IEnumerable<KeyPart> Parts(int owner, IEnumerable<(ReadOnlyMemory<byte> Key, long Bytes)> keys)
    {
        var part = new List<ReadOnlyMemory<byte>>();
        var bytes = 0L;
        var maxKeys = PartKeys();
        foreach (var key in keys)
        {
            var isFull = part.Count == maxKeys || bytes + key.Bytes > partBytes;
            if (part.Count > 0 && isFull)
            {
                yield return new(owner, part, bytes);
                part = [];
                bytes = 0;
            }

            part.Add(key.Key);
            bytes += key.Bytes;
        }

        if (part.Count > 0)
            yield return new(owner, part, bytes);
    }

    /// <summary>Reads keys into this process.</summary>
    /// <param name="expiryCommand">PTTL, or PEXPIRETIME.</param>
    public async Task<IEnumerable<DumpedKey>> DumpAsync(
        List<ReadOnlyMemory<byte>> keys, string expiryCommand, CancellationToken cancellationToken)
    {
        var commands = new List<RespCommand>(2 * keys.Count);
        foreach (var key in keys)
        {
            commands.Add(RespCommand.FromWords("DUMP", key));
            commands.Add(RespCommand.FromWords(expiryCommand, key));
        }

        var replies = await source.ExecuteAsync(commands, cancellationToken);
        return keys.Select((key, i) => new DumpedKey(key, replies[2 * i].Bytes, replies[(2 * i) + 1].Integer));
    }

    private async Task ListAsync(ChannelWriter<KeyPart> ready, CancellationToken cancellationToken)
    {
        try
        {
            var listing = new KeyScan(source);
            var waiting = new Dictionary<int, List<ReadOnlyMemory<byte>>>();
            while (!listing.IsDone)
            {
                foreach (var key in await listing.NextAsync(cancellationToken))
                {
                    var owner = route(key.Span);
                    if (owner < 0)
                        continue;
                    if (!waiting.TryGetValue(owner, out var keys))
                    {
                        keys = [];
                        waiting.Add(owner, keys);
                    }

                    keys.Add(key);
                }

                foreach (var (owner, keys) in waiting)
                {
                    if (keys.Count < PartKeys() && !listing.IsDone)
                        continue;
                    var sizes = await source.ExecuteAsync([.. keys.Select(Size)], cancellationToken);
                    var existing = keys.Zip(sizes, (key, size) => (Key: key, Size: size))
                        .Where(entry => !entry.Size.IsNull)
                        .Select(entry => (entry.Key, entry.Size.Integer));
                    foreach (var part in Parts(owner, existing))
                        await ready.WriteAsync(part, cancellationToken);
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

/// <summary>Keys that are copied in one step.</summary>
/// <param name="Owner">The server that gets them, as the router has numbered it.</param>
/// <param name="Bytes">The memory that they take at the source.</param>
internal sealed record KeyPart(int Owner, List<ReadOnlyMemory<byte>> Keys, long Bytes);
