using System.Net.Sockets;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Redis.Resp;

/// <summary>
/// A RESP2 connection to one server. Several threads can send commands, which are pipelined. Replies arrive in order.
/// If a command is cancelled or misses its deadline, the connection is closed, so that a late reply can't be mistaken
/// for the reply to the next command.
/// </summary>
public sealed class RespConnection : IRedisConnection
{
    private const int WriteBytes = 64 * 1024;

    /// <summary>The time to read what a server has sent before it closed the connection.</summary>
    private static readonly TimeSpan s_drainTimeout = TimeSpan.FromSeconds(1);

    private readonly RespConnectionOptions _options;
    private readonly Stream _stream;
    private readonly RespReader _reader;
    private readonly SemaphoreSlim _writing = new(1, 1);
    private readonly Queue<Batch> _waiting = new();
    private readonly CancellationTokenSource _closing = new();
    private RedisConnectionException? _failure;
    private Task _reading = Task.CompletedTask;

    /// <summary>The last reply, if it is an error with which the server may explain why it closes.</summary>
    private volatile string? _closingError;

    private RespConnection(RespConnectionOptions options, Stream stream)
    {
        _options = options;
        _stream = stream;
        _reader = new RespReader(stream, new RespLimits(), options.Push is not null);
    }

    /// <summary>What the server is called in messages.</summary>
    public string Name => _options.Name;

    /// <inheritdoc/>
    public bool IsOpen => Volatile.Read(ref _failure) is null;

    /// <summary>Connects and signs in.</summary>
    /// <exception cref="RedisConnectionException">The connection or the TLS handshake failed, or timed out.</exception>
    /// <exception cref="RedisErrorException">The server refused the password or the user.</exception>
    public static async Task<RespConnection> ConnectAsync(
        RespConnectionOptions options, CancellationToken cancellationToken = default)
    {
        using var limit = new AnswerLimit(options.ConnectTimeout, options.Time, cancellationToken);
        Stream? stream = null;
        RespConnection? connection = null;
        try
        {
            stream = await options.Connect(limit.Token);
            if (options.Tls is not null)
                stream = await options.Tls.WrapAsync(stream, options.Host, limit.Token);
            connection = new RespConnection(options, stream);
            connection._reading = connection.ReadAllAsync();
            await connection.SignInAsync(limit.Token);
            return connection;
        }
        catch (Exception exception)
        {
            if (connection is not null)
                await connection.DisposeAsync();
            else if (stream is not null)
                await stream.DisposeAsync();
            cancellationToken.ThrowIfCancellationRequested();
            if (limit.HasExpired)
            {
                throw new RedisConnectionException(ConnectionFailure.TimedOut,
                    $"no connection to {options.Name} within {options.ConnectTimeout.TotalSeconds:0.#} s", exception);
            }
            if (exception is SocketException or IOException)
            {
                throw new RedisConnectionException(ConnectionFailure.Connect,
                    $"no connection to {options.Name}: {exception.Message}", exception);
            }
            throw;
        }
    }

    /// <inheritdoc/>
    public async Task<RespValue> ExecuteAsync(RespCommand command, CancellationToken cancellationToken = default)
    {
        var replies = await ExecuteManyAsync([command], cancellationToken);
        if (replies[0].IsError)
            throw new RedisErrorException(command.Name, replies[0].Text);
        return replies[0];
    }

    /// <summary>Sends a command of strings and gives its reply.</summary>
    /// <inheritdoc cref="ExecuteAsync(RespCommand, CancellationToken)"/>
    public Task<RespValue> ExecuteAsync(CancellationToken cancellationToken, params ReadOnlySpan<string> words) =>
        ExecuteAsync(RespCommand.Create(words), cancellationToken);

    /// <inheritdoc/>
    public Task<RespValue[]> ExecuteManyAsync(
        IReadOnlyList<RespCommand> commands, CancellationToken cancellationToken = default) =>
        ExecuteManyAsync(commands, timeout: null, cancellationToken);

    /// <summary>Sends commands in one go with a deadline of their own; null for the connection's.</summary>
    /// <inheritdoc cref="ExecuteManyAsync(IReadOnlyList{RespCommand}, CancellationToken)"/>
    public async Task<RespValue[]> ExecuteManyAsync(
        IReadOnlyList<RespCommand> commands, TimeSpan? timeout, CancellationToken cancellationToken)
    {
        if (commands.Count == 0)
            return [];
        cancellationToken.ThrowIfCancellationRequested();
        var batch = new Batch(commands.Sum(command => command.Replies));
        var limit = (timeout ?? _options.CommandTimeout) + (commands[0].Rest?.Word.Time ?? TimeSpan.Zero);
        using var deadline = new CancellationTokenSource(limit, _options.Time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        string Describe() =>
            commands.Count == 1 ? commands[0].Name : $"{commands[0].Name} and {commands.Count - 1} more";
        var failure = () => cancellationToken.IsCancellationRequested
            ? new RedisConnectionException(ConnectionFailure.Closed, $"{Name}: {Describe()} was cancelled")
            : new RedisConnectionException(ConnectionFailure.TimedOut,
                $"{Name} didn't answer {Describe()} within {limit.TotalSeconds:0.#} s");
        await using var closeOnCancel = linked.Token.UnsafeRegister(_ => Close(failure()), null);
        try
        {
            // Sending waits when the peer doesn't read; replies come in meanwhile, so both ends keep moving.
            await SendAsync(commands, batch, linked.Token);
            return await batch.Replies.Task;
        }
        catch (Exception exception) when (exception is RedisConnectionException or OperationCanceledException)
        {
            cancellationToken.ThrowIfCancellationRequested();
            throw _failure ?? exception;
        }
    }

    /// <summary>Closes the connection; commands without a reply fail.</summary>
    public async ValueTask DisposeAsync()
    {
        Close(new RedisConnectionException(ConnectionFailure.Closed, $"the connection to {Name} was closed"));
        await _reading;
        await _stream.DisposeAsync();
    }

    private async Task SignInAsync(CancellationToken cancellationToken)
    {
        if (_options.Password is { } password)
        {
            var isPlainTunnel = _options.Tls is null && _stream is not NetworkStream;
            if (isPlainTunnel)
                await AwaitServerAsync(cancellationToken);

            try
            {
                await ExecuteAsync(new Login(_options.User, password).Command, cancellationToken);
            }
            catch (RedisErrorException refusal) when (
                refusal.Code == "WRONGPASS" && _options.FallbackLogin is { } other)
            {
                await ExecuteAsync(other.Command, cancellationToken);
            }
        }

        if (_options.Push is not null)
            await ExecuteAsync(RespCommand.Create("HELLO", "3"), cancellationToken);
    }

    /// <summary>
    /// A tunnel opens even if nobody listens at its end. Some versions of containerd then write what was sent into the
    /// node's log, so the password has to wait for an answer.
    /// </summary>
    private async Task AwaitServerAsync(CancellationToken cancellationToken)
    {
        try
        {
            await ExecuteAsync(RespCommand.Create("PING"), cancellationToken);
        }
        catch (RedisErrorException answer) when (answer.Code is not ("ERR" or "DENIED"))
        {
            // NOAUTH is an answer, too. With the other two codes, a server says why it closes the connection.
        }
    }

    private async Task SendAsync(IReadOnlyList<RespCommand> commands, Batch batch, CancellationToken cancellationToken)
    {
        await _writing.WaitAsync(cancellationToken);
        try
        {
            // Nothing is thrown inside of the lock: with .NET 10, the lock was then sometimes never released.
            lock (_waiting)
            {
                if (_failure is null)
                    _waiting.Enqueue(batch);
            }
            if (_failure is { } closed)
                throw closed;
            if (commands.Count == 1)
            {
                await _stream.WriteAsync(commands[0].Encoded, cancellationToken);
                if (commands[0].Rest is { } rest)
                {
                    await rest.Word.SendAsync(_stream, _options.Time, cancellationToken);
                    await _stream.WriteAsync(rest.Encoded, cancellationToken);
                }
            }
            else
            {
                var bytes = commands.Sum(command => (long)command.Encoded.Length);
                using var buffer = new MemoryStream((int)Math.Min(WriteBytes, bytes));
                for (var i = 0; i < commands.Count; i++)
                {
                    buffer.Write(commands[i].Encoded);
                    if (buffer.Length < WriteBytes && i < commands.Count - 1)
                        continue;
                    await _stream.WriteAsync(buffer.GetBuffer().AsMemory(0, (int)buffer.Length), cancellationToken);
                    buffer.SetLength(0);
                }
            }
            await _stream.FlushAsync(cancellationToken);
        }
        catch (Exception exception) when (exception is IOException or ObjectDisposedException)
        {
            // A server that refuses a client sends its reason and closes, which can make the write fail. Afterwards,
            // the batch has either that reason as its reply, or the failure.
            await _reading.WaitAsync(s_drainTimeout, _options.Time, cancellationToken)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            Close(ClosedByServer(exception));
        }
        finally
        {
            _writing.Release();
        }
    }

    private async Task ReadAllAsync()
    {
        var isFirstReply = true;
        try
        {
            while (await _reader.ReadAsync(_closing.Token) is { } value)
            {
                if (value.Kind == RespKind.Push)
                {
                    _options.Push?.Invoke(value);
                    continue;
                }
                Batch? batch;
                lock (_waiting)
                {
                    if (_waiting.TryPeek(out batch) && batch.IsLast)
                        _waiting.Dequeue();
                }
                // Any other error is the ordinary result of a command, and its caller gets it.
                var mayExplainClose = isFirstReply || batch is not { IsLast: true };
                _closingError = value.IsError && mayExplainClose ? value.Text : null;
                isFirstReply = false;
                if (batch is not null)
                    batch.Add(value);
                else if (value.IsError)
                    break;
                else
                    throw new RedisConnectionException(ConnectionFailure.Protocol, $"{Name} sent a reply to nothing");
            }
            Close(ClosedByServer(cause: null));
        }
        catch (RedisConnectionException exception)
        {
            Close(new RedisConnectionException(exception.Failure, $"{Name}: {exception.Message}", exception));
        }
        catch (Exception exception)
        {
            Close(ClosedByServer(exception));
        }
    }

    private RedisConnectionException ClosedByServer(Exception? cause)
    {
        var error = _closingError;
        var message = error is null ? $"{Name} closed the connection" : $"{Name} closed the connection: {error}";
        return new(ConnectionFailure.Closed, message, cause) { ServerError = error };
    }

    private void Close(RedisConnectionException failure)
    {
        Batch[] unanswered;
        lock (_waiting)
        {
            if (_failure is not null)
                return;
            Volatile.Write(ref _failure, failure);
            unanswered = [.. _waiting];
            _waiting.Clear();
        }
        foreach (var batch in unanswered)
            batch.Replies.TrySetException(failure);
        _closing.Cancel();
        _stream.Dispose();
    }

    /// <summary>The replies of commands that were sent together.</summary>
    private sealed class Batch(int count)
    {
        private readonly RespValue[] _replies = new RespValue[count];
        private int _next;

        public TaskCompletionSource<RespValue[]> Replies { get; } =
            new(TaskCreationOptions.RunContinuationsAsynchronously);

        public bool IsLast => _next == _replies.Length - 1;

        public void Add(RespValue value)
        {
            _replies[_next++] = value;
            if (_next == _replies.Length)
                Replies.TrySetResult(_replies);
        }
    }
}
