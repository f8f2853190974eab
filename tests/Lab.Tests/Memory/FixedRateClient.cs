using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text;

namespace Lab.Tests.Memory;

/// <summary>
/// Sends requests for random keys on a fixed schedule, whether or not replies arrive, as an application does that has
/// many users. Every sixth request is a read. Each request is timed from when it was due.
/// </summary>
internal sealed class FixedRateClient(string address, int port, string password, int keys)
{
    private const int WritesPerRead = 5;

    /// <summary>Random, so that files can't compress them.</summary>
    private static readonly string[] s_values =
        [.. Enumerable.Range(0, 1000).Select(_ => Convert.ToBase64String(RandomNumberGenerator.GetBytes(75)))];

    public static string KeyOf(int number) => $"key:{number:000000000}";

    /// <summary>A value of 100 B.</summary>
    public static string ValueOf(int number) => s_values[number % s_values.Length];

    /// <summary>Sends until <paramref name="end"/> is cancelled, and then waits for the last replies.</summary>
    public async Task<Waits> RunAsync(int connections, int writesPerSecond, CancellationToken end)
    {
        var open = await Task.WhenAll(Enumerable.Range(0, connections).Select(_ => OpenAsync()));
        var receiving = Task.WhenAll(open.Select(connection => connection.ReceiveAsync()));
        var perSecond = writesPerSecond * (WritesPerRead + 1) / WritesPerRead;
        await Task.Factory.StartNew(() => Send(open, perSecond, end), TaskCreationOptions.LongRunning);
        await receiving;
        return new([.. open.SelectMany(one => one.Waits).Order()], open.Sum(one => one.Errors));
    }

    private async Task<Connection> OpenAsync()
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        await socket.ConnectAsync(address, port);
        await socket.SendAsync(Encoding.ASCII.GetBytes($"*2\r\n$4\r\nAUTH\r\n${password.Length}\r\n{password}\r\n"));
        await socket.ReceiveAsync(new byte[64]);
        return new(socket);
    }

    private void Send(Connection[] connections, int perSecond, CancellationToken end)
    {
        var startedAt = Stopwatch.GetTimestamp();
        for (long sent = 0; !end.WaitHandle.WaitOne(1);)
        {
            for (; DueAt(sent) <= Stopwatch.GetTimestamp(); sent++)
                connections[sent % connections.Length].Add(NextRequest(), DueAt(sent));
            Array.ForEach(connections, connection => connection.Flush());
        }

        Array.ForEach(connections, connection => connection.End());

        long DueAt(long request) => startedAt + (request * Stopwatch.Frequency / perSecond);
    }

    private string NextRequest()
    {
        var number = Random.Shared.Next(keys);
        var key = $"${KeyOf(number).Length}\r\n{KeyOf(number)}\r\n";
        return Random.Shared.Next(WritesPerRead + 1) == 0
            ? $"*2\r\n$3\r\nGET\r\n{key}"
            : $"*3\r\n$3\r\nSET\r\n{key}$100\r\n{ValueOf(number)}\r\n";
    }

    private sealed class Connection(Socket socket)
    {
        private readonly ConcurrentQueue<long> _dueAt = [];
        private readonly StringBuilder _unsent = new();
        private readonly TaskCompletionSource _ended = new();
        private int _errorReplies;

        public List<TimeSpan> Waits { get; } = [];

        /// <summary>The error replies, and the requests that a closed connection has left without a reply.</summary>
        public int Errors => _errorReplies + _dueAt.Count;

        public void Add(string request, long dueAt)
        {
            _dueAt.Enqueue(dueAt);
            _unsent.Append(request);
        }

        public void Flush()
        {
            if (_unsent.Length > 0)
                socket.Send(Encoding.ASCII.GetBytes($"{_unsent}"), SocketFlags.None, out _);
            _unsent.Clear();
        }

        public void End()
        {
            _unsent.Append("*1\r\n$4\r\nPING\r\n");
            Flush();
            _ended.SetResult();
        }

        public async Task ReceiveAsync()
        {
            using var reader = new StreamReader(new NetworkStream(socket, ownsSocket: true));
            try
            {
                while (await reader.ReadLineAsync() is { } line and not "+PONG")
                {
                    if (line != "$100" && _dueAt.TryDequeue(out var dueAt))
                        Waits.Add(Stopwatch.GetElapsedTime(dueAt));
                    if (line.StartsWith('-'))
                        _errorReplies++;
                }
            }
            catch (IOException)
            {
                // The requests without a reply count as errors.
            }

            await _ended.Task;
        }
    }
}

/// <param name="Sorted">The time of each request that got a reply.</param>
/// <param name="Errors">The requests that failed.</param>
internal sealed record Waits(TimeSpan[] Sorted, int Errors)
{
    /// <summary>The p50, the p99 and the longest wait, in milliseconds.</summary>
    public override string ToString() => FormattableString.Invariant($"{At(0.5):0.0}/{At(0.99):0}/{At(1):0}");

    private double At(double share) => Sorted[(int)((Sorted.Length - 1) * share)].TotalMilliseconds;
}
