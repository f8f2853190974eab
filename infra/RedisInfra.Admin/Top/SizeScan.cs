using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Model.Top;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Top;

/// <summary>
/// Measures the keys in all databases of one server. It reads no value, changes no key's access time, and has one small
/// pipeline under way at a time, so that clients are served in between.
/// </summary>
internal sealed class SizeScan(KeyServer server, TimeProvider time)
{
    /// <summary>The elements from which MEMORY USAGE estimates the size of a collection.</summary>
    private const int SampledElements = 32;

    /// <exception cref="RedisErrorException">The server refused a command, for example while it loads.</exception>
    public async Task<ScanResult> RunAsync(KeyRanking ranking, TimeSpan timeLimit, CancellationToken cancellationToken)
    {
        var start = time.GetTimestamp();
        var info = await server.InfoAsync("default", cancellationToken);
        if (info.IsLoading)
            throw new RedisErrorException("SCAN", "LOADING the server is still loading its data");

        // The databases take turns, so that a large database doesn't hide the others.
        var unfinished = new Queue<(int Database, KeyScan Scan)>(
            info.Databases.Select(database => (database, new KeyScan(In(database)))));
        while (unfinished.TryDequeue(out var next))
        {
            var names = await next.Scan.NextAsync(cancellationToken);
            foreach (var key in await MeasureAsync(next.Database, names, cancellationToken))
                ranking.Add(key);
            if (!next.Scan.IsDone)
                unfinished.Enqueue(next);
            if (time.GetElapsedTime(start) >= timeLimit)
                break;
        }

        var result = ranking.ToResult(isComplete: unfinished.Count == 0);
        return result with { Keys = await WithTypesAsync(result.Keys, cancellationToken) };
    }

    private async Task<IEnumerable<LargeKey>> MeasureAsync(
        int database, List<ReadOnlyMemory<byte>> names, CancellationToken cancellationToken)
    {
        var commands = names.Select(name => SlotCommands.MemoryUsage(name, SampledElements));
        var sizes = await In(database).SendAsync([.. commands], cancellationToken);
        if (sizes.FirstOrDefault(size => size.IsError && size.ErrorCode != "ASK") is { IsError: true } refusal)
            throw new RedisErrorException("MEMORY USAGE", refusal.Text);

        // A key has no size if it has expired, was deleted, or has moved to another shard since it was listed.
        return names.Zip(sizes, (name, size) => new LargeKey(database, name, size.Integer)).Where(key => key.Bytes > 0);
    }

    private async Task<List<LargeKey>> WithTypesAsync(IEnumerable<LargeKey> keys, CancellationToken cancellationToken)
    {
        List<LargeKey> typed = [];
        foreach (var database in keys.GroupBy(key => key.Database))
        {
            var commands = database.Select(key => RespCommand.OfBinary(["TYPE"], key.Name));
            var types = await In(database.Key).SendAsync([.. commands], cancellationToken);
            typed.AddRange(database.Zip(types, (key, type) => key with { Type = type.IsError ? null : type.Text }));
        }

        return [.. typed.OrderByDescending(key => key.Bytes)];
    }

    /// <summary>Each pipeline selects its database, because the connection may be a new one.</summary>
    private KeyServer In(int database) => new(server.Name, async (commands, cancellationToken) =>
    {
        var replies = await server.SendAsync(
            [RespCommand.Create("SELECT", $"{database}"), .. commands], cancellationToken);
        if (replies[0].IsError)
            throw new RedisErrorException("SELECT", replies[0].Text);
        return replies[1..];
    });
}
