namespace RedisInfra.Agent;

/// <summary>Short waits for a condition that is cheap to check.</summary>
internal static class Poll
{
    private static readonly TimeSpan s_interval = TimeSpan.FromMilliseconds(50);

    /// <returns>Whether the condition became true in time.</returns>
    public static async Task<bool> UntilAsync(Func<bool> condition, TimeSpan timeout, CancellationToken token = default)
    {
        var start = TimeProvider.System.GetTimestamp();
        while (!condition())
        {
            if (TimeProvider.System.GetElapsedTime(start) >= timeout)
                return false;
            await Task.Delay(s_interval, token);
        }

        return true;
    }
}
