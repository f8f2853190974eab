namespace RedisInfra.Kubernetes;

/// <summary>
/// Makes a call for each of many pods or objects, with limited concurrency. Sequential calls take minutes over a slow
/// network, and an API server refuses too many calls at once.
/// </summary>
public static class Concurrently
{
    /// <summary>The most calls that are under way at the same time.</summary>
    public const int Limit = 32;

    /// <summary>The results, in the order of the items. After a failure, no more calls start.</summary>
    public static async Task<TResult[]> SelectAsync<T, TResult>(IEnumerable<T> items, Func<T, Task<TResult>> call)
    {
        var queue = items.ToList();
        var results = new TResult[queue.Count];
        var lastTaken = -1;
        await Task.WhenAll(queue.Take(Limit).Select(_ => WorkAsync()));
        return results;

        async Task WorkAsync()
        {
            try
            {
                var index = Interlocked.Increment(ref lastTaken);
                while (index < queue.Count)
                {
                    results[index] = await call(queue[index]);
                    index = Interlocked.Increment(ref lastTaken);
                }
            }
            finally
            {
                // After a failure, this keeps the other workers from starting more calls.
                Volatile.Write(ref lastTaken, queue.Count);
            }
        }
    }

    /// <summary>Makes a call without a result for each item. After a failure, no more calls start.</summary>
    public static Task ForEachAsync<T>(IEnumerable<T> items, Func<T, Task> call) => SelectAsync(items, async item =>
    {
        await call(item);
        return item;
    });
}
