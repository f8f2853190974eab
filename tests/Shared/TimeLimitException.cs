namespace RedisInfra.Tests;

/// <summary>
/// Something was right, but took too long, which a busy machine can cause. The test gets a second try, so it must have
/// checked its data before.
/// </summary>
internal sealed class TimeLimitException(string message) : Exception(message)
{
    public static void ThrowIfOver(TimeSpan limit, TimeSpan took, string what)
    {
        if (took > limit)
            throw new TimeLimitException($"{what} took {took.TotalSeconds:0.0} s, more than {limit.TotalSeconds:0} s");
    }
}
