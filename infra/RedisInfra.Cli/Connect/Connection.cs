using RedisInfra.Redis.Resp;

namespace RedisInfra.Cli.Connect;

/// <summary>
/// A connection to a pod. Unlike <see cref="RespConnection"/>, it has no deadlines, as BLPOP needs, and can read
/// replies without sending a command, as SUBSCRIBE needs.
/// </summary>
internal sealed class Connection(string pod, Stream stream) : IAsyncDisposable
{
    private readonly RespReader _reader = new(stream, new RespLimits());

    public string Pod => pod;

    public async Task<RespValue> SendAsync(RespCommand command, CancellationToken cancellationToken)
    {
        await stream.WriteAsync(command.Encoded, cancellationToken);
        return await ReadAsync(cancellationToken);
    }

    public async Task<RespValue> ReadAsync(CancellationToken cancellationToken) =>
        await _reader.ReadAsync(cancellationToken) ?? throw new IOException($"{pod} closed the connection");

    public ValueTask DisposeAsync() => stream.DisposeAsync();
}
