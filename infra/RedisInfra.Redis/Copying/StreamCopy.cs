using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Redis.Copying;

/// <summary>Copies a file of a known length through a connection that carries more than that file.</summary>
public static class StreamCopy
{
    private const int BufferBytes = 64 << 10;

    private static readonly TimeSpan s_stallTimeout = TimeSpan.FromMinutes(2);

    /// <summary>Copies exactly so many bytes.</summary>
    /// <param name="copied">Gets the size of each piece.</param>
    /// <exception cref="IOException">The source has ended early, or a side has stalled.</exception>
    public static async Task ExactlyAsync(
        Stream source, Stream destination, long bytes, Action<int> copied, CancellationToken cancellationToken)
    {
        var buffer = new byte[BufferBytes];
        using var stall = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        try
        {
            for (var left = bytes; left > 0; left -= buffer.Length)
            {
                stall.CancelAfter(s_stallTimeout);
                var piece = buffer.AsMemory(0, (int)Math.Min(left, buffer.Length));
                await source.ReadExactlyAsync(piece, stall.Token);
                await destination.WriteAsync(piece, stall.Token);
                copied(piece.Length);
            }
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new IOException($"the transfer has stalled for {Amounts.About(s_stallTimeout)}");
        }
    }
}
