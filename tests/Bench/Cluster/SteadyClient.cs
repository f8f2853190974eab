using System.Diagnostics;
using System.Net.Sockets;
using System.Text;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Bench.Cluster;

/// <summary>
/// Increments counters all over a cluster on loopback: one command at a time, with a pause of 1 ms. It follows
/// redirections and checks each answer. A client library would take a large part of the cores that are measured.
/// </summary>
internal sealed class SteadyClient(IEnumerable<int> ports) : IDisposable
{
    private const int MostRedirections = 100;
    private readonly long[] _counters = new long[500];
    private readonly Dictionary<int, int> _owners = [];

    private readonly Dictionary<int, StreamReader> _servers = ports.ToDictionary(port => port, port =>
        new StreamReader(new TcpClient("127.0.0.1", port) { NoDelay = true, ReceiveTimeout = 30_000 }.GetStream()));

    /// <summary>Works while a process runs.</summary>
    /// <exception cref="IOException">The process or a command has failed, or a write was lost.</exception>
    public async Task<Sample> MeasureAsync(ProcessStartInfo start, CancellationToken cancellationToken)
    {
        IncrementAll();
        using var end = new CancellationTokenSource();
        var working = Task.Factory.StartNew(() => Work(end.Token), TaskCreationOptions.LongRunning);
        var running = MeasuredProcess.SucceedAsync(start, cancellationToken);
        await Task.WhenAny(running);
        await end.CancelAsync();
        var (run, waits) = (await running, await working);
        IncrementAll();
        return new Sample(run.Elapsed, waits[waits.Length * 99 / 100], waits[^1]);
    }

    public void Dispose() => _servers.Values.ToList().ForEach(server => server.Dispose());

    private TimeSpan[] Work(CancellationToken end)
    {
        var waits = new List<TimeSpan>();
        while (!end.WaitHandle.WaitOne(1))
        {
            var began = Stopwatch.GetTimestamp();
            Increment(waits.Count % _counters.Length);
            waits.Add(Stopwatch.GetElapsedTime(began));
        }
        return [.. waits.Order()];
    }

    private void IncrementAll()
    {
        for (var number = 0; number < _counters.Length; number++)
            Increment(number);
    }

    private void Increment(int number)
    {
        var (command, slot) = ($"INCR counter:{number}", KeySlot.Compute($"counter:{number}"));
        var reply = Send(_owners.GetValueOrDefault(slot, _servers.Keys.First()), command);
        for (var i = 0; i < MostRedirections && reply.Split(' ', ':') is ["-MOVED" or "-ASK", .., var port]; i++)
        {
            reply = reply.StartsWith("-ASK", StringComparison.Ordinal)
                ? Send(int.Parse(port), "ASKING", command) : Send(_owners[slot] = int.Parse(port), command);
        }
        if (reply != $":{++_counters[number]}")
            throw new IOException($"{command} was answered with {reply} instead of {_counters[number]}");
    }

    /// <returns>The last reply.</returns>
    private string Send(int port, params string[] commands)
    {
        _servers[port].BaseStream.Write(Encoding.ASCII.GetBytes(string.Join("\r\n", commands) + "\r\n"));
        return Array.ConvertAll(commands, _ => _servers[port].ReadLine())[^1] ?? "nothing";
    }
}
