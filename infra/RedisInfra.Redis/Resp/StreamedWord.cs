namespace RedisInfra.Redis.Resp;

/// <summary>A word of a command that is too large to be held in memory.</summary>
/// <param name="Bytes">Its size.</param>
/// <param name="WriteAsync">Writes exactly that many bytes to the connection.</param>
/// <param name="Pause">The time between this word and the rest of the command.</param>
internal sealed record StreamedWord(long Bytes, Func<Stream, CancellationToken, Task> WriteAsync, TimeSpan Pause)
{
    private const double SlowestBytesPerSecond = 1 << 20;

    /// <summary>The time that is added to the command's deadline, for sending the word and for parsing it.</summary>
    public TimeSpan Time => Pause + TimeSpan.FromSeconds(Bytes / SlowestBytesPerSecond);

    /// <summary>Sends the word's bytes and the line end after them, and pauses.</summary>
    public async Task SendAsync(Stream stream, TimeProvider time, CancellationToken cancellationToken)
    {
        await WriteAsync(stream, cancellationToken);
        await stream.WriteAsync("\r\n"u8.ToArray(), cancellationToken);
        await stream.FlushAsync(cancellationToken);
        await Task.Delay(Pause, time, cancellationToken);
    }
}
