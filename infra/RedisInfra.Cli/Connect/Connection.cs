using RedisInfra.Redis.Resp;

namespace RedisInfra.Cli.Connect;

/// <summary>
/// A connection to a pod. Unlike <see cref="RespConnection"/>, it has no deadlines, as BLPOP needs, and can read
/// replies without sending a command, as SUBSCRIBE needs.
/// </summary>
/// <param name="isProxy">Whether the pod is a twemproxy, which closes the connection on a command it lacks.</param>
internal sealed class Connection(string pod, Stream stream, bool isProxy) : IAsyncDisposable
{
    private readonly RespReader _reader = new(stream, new RespLimits());

    public string Pod => pod;

    public async Task<RespValue> SendAsync(RespCommand command, CancellationToken cancellationToken)
    {
        await stream.WriteAsync(command.Encoded, cancellationToken);

        // A server only answers SHUTDOWN if it keeps running.
        if (command.Name == "SHUTDOWN" && !isProxy)
            return await _reader.ReadAsync(cancellationToken) ?? RespValue.Create(RespKind.SimpleString, [.. "OK"u8]);
        return await ReadAsync(cancellationToken);
    }

    public async Task<RespValue> ReadAsync(CancellationToken cancellationToken) =>
        await _reader.ReadAsync(cancellationToken) ?? throw new IOException($"{pod} closed the connection");

    public ValueTask DisposeAsync() => stream.DisposeAsync();
}
