using System.Collections.Concurrent;
using System.Diagnostics;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Slots;

namespace Lab.Tests.Harness;

/// <summary>
/// Clients that write numbered keys all the time, each the next only when the one before was acknowledged, and that
/// follow the cluster as clients do: one redirection for each try, and its Service when that fails. Each write checks
/// the value that it replaces, so a later write can't hide a lost one.
/// </summary>
internal sealed class Workload : IAsyncDisposable
{
    private const int Writers = 8;
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(20);
    private readonly LiveCluster _cluster;
    private readonly int _keys;
    private readonly CancellationTokenSource _stopping = new();
    private readonly string?[] _owners = new string?[SlotRange.SlotCount];
    private readonly int[] _acknowledged = new int[Writers];
    private readonly TimeSpan[] _longest = new TimeSpan[Writers];
    private readonly Task _writing;
    private readonly ConcurrentQueue<string> _lost = new();
    private readonly string _service;

    private Workload(LiveCluster cluster, string service, int keys, TimeSpan pause)
    {
        _cluster = cluster;
        _keys = keys;
        _service = service;
        _writing = Task.WhenAll(Enumerable.Range(0, Writers).Select(w => Task.Run(() => WriteAsync(w, pause))));
    }

    public int Acknowledged => _acknowledged.Sum();

    /// <summary>The longest time from the first try of a write to its acknowledgement, since the last call.</summary>
    public TimeSpan TakeLongest()
    {
        var longest = _longest.Max();
        Array.Clear(_longest);
        return longest;
    }

    /// <summary>Starts it.</summary>
    /// <param name="cluster">Where it writes.</param>
    /// <param name="keys">
    /// The keys of each writer, which it writes again and again: so many that they never fill the members' memory.
    /// </param>
    /// <param name="pause">
    /// The pause of each writer between two writes. The default gives each of three shards a write about every 2 ms.
    /// Without a pause, the writers would take one of two cores.
    /// </param>
    public static async Task<Workload> StartAsync(LiveCluster cluster, int keys = 1000, TimeSpan? pause = null) =>
        new(cluster, await cluster.ServiceAsync(), keys, pause ?? TimeSpan.FromMilliseconds(5));

    /// <summary>Until each writer has written all its keys.</summary>
    public Task HasAllKeysAsync(TimeSpan limit) => Poll.UntilAsync(
        () => Task.FromResult(_acknowledged.All(number => number >= _keys)), limit,
        () => $"{_keys} keys of each writer; {string.Join(' ', _acknowledged)}");

    /// <summary>Whether writes go on: many more are acknowledged within the limit.</summary>
    public async Task GoesOnAsync(TimeSpan limit)
    {
        var floors = _acknowledged.Select(a => a + 5).ToArray();
        await Poll.UntilAsync(
            () => Task.FromResult(_acknowledged.Zip(floors).All(p => p.First >= p.Second)), limit,
            () => $"every writer goes on; {string.Join(' ', _acknowledged)}");
    }

    /// <summary>Stops, and reads every acknowledged key back.</summary>
    public async Task<IReadOnlyList<string>> FindLostAsync()
    {
        await _stopping.CancelAsync();
        await _writing;
        var wrong = await Task.WhenAll(Enumerable.Range(0, Writers).Select(CheckAsync));
        return [.. _lost, .. wrong.SelectMany(w => w)];
    }

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await _writing;
        _stopping.Dispose();
    }

    private string Key(int writer, int number) => $"w{writer}:{number % _keys}";

    private async Task WriteAsync(int writer, TimeSpan pause)
    {
        await using var client = new Client(this);
        for (var number = 1; !_stopping.IsCancellationRequested; number++)
        {
            await Task.Delay(pause);
            var began = Stopwatch.GetTimestamp();
            if (await client.TryAsync("GETSET", Key(writer, number), $"{number}") is not { } old)
            {
                return; // stopped before it was acknowledged
            }

            // An earlier try may have been done without being acknowledged.
            if (number > _keys && (old.IsNull || (old.Text != $"{number - _keys}" && old.Text != $"{number}")))
                _lost.Enqueue($"{TimeProvider.System.GetUtcNow():T} {Key(writer, number)} of {number - _keys}");
            var took = Stopwatch.GetElapsedTime(began);
            if (took > _longest[writer])
                _longest[writer] = took;

            Volatile.Write(ref _acknowledged[writer], number);
        }
    }

    private async Task<IReadOnlyList<string>> CheckAsync(int writer)
    {
        await using var client = new Client(this) { GoesOn = true };
        List<string> lost = [];
        var last = _acknowledged[writer];
        for (var number = Math.Max(1, last - _keys + 1); number <= last; number++)
        {
            var value = await client.TryAsync("GET", Key(writer, number));
            // The very last write may have been done without being acknowledged.
            var isNewer = value?.Text == $"{last + 1}" && number == last + 1 - _keys;
            if (!isNewer && (value is null || value.Value.IsNull || value.Value.Text != $"{number}"))
                lost.Add($"{Key(writer, number)} of {_acknowledged[writer]}");
        }

        return lost;
    }

    private sealed class Client(Workload all) : IAsyncDisposable
    {
        private static readonly TimeSpan s_giveUpAfter = TimeSpan.FromSeconds(60);
        private readonly Dictionary<string, RespConnection> _open = new(StringComparer.Ordinal);

        /// <summary>Whether it goes on when the workload stops.</summary>
        public bool GoesOn { get; init; }

        /// <summary>The acknowledgement; null when it was stopped first.</summary>
        public async Task<RespValue?> TryAsync(params string[] command)
        {
            using var limit = new CancellationTokenSource(s_giveUpAfter);
            var slot = KeySlot.Compute(command[1]);
            while (!(GoesOn ? limit : all._stopping).IsCancellationRequested)
            {
                var address = all._owners[slot] ?? all._service;
                try
                {
                    return await SendAsync(address, RespCommand.Create(command));
                }
                catch (Exception lost) when (lost is RedisConnectionException or RedisErrorException)
                {
                    Array.Clear(all._owners);
                    // The Service may choose another member next time.
                    if (_open.Remove(all._service, out var first))
                        await first.DisposeAsync();
                    await Task.Delay(s_pause, CancellationToken.None);
                }
            }

            return null;
        }

        public async ValueTask DisposeAsync()
        {
            foreach (var connection in _open.Values)
                await connection.DisposeAsync();
        }

        private async Task<RespValue> SendAsync(string address, RespCommand command)
        {
            try
            {
                return await (await OpenAsync(address)).ExecuteAsync(command);
            }
            catch (RedisErrorException redirect) when (redirect.Code is "MOVED" or "ASK")
            {
                // MOVED 3999 10.0.0.7:6379
                var target = redirect.Error.Split(' ')[2].Split(':')[0];
                var connection = await OpenAsync(target);
                if (redirect.Code == "ASK")
                    await connection.ExecuteAsync(RespCommand.Create("ASKING"));
                else
                    await LearnSlotsAsync(connection);
                return await connection.ExecuteAsync(command);
            }
        }

        private async Task LearnSlotsAsync(RespConnection connection)
        {
            foreach (var range in (await connection.ExecuteAsync(RespCommand.Create("CLUSTER", "SLOTS"))).Items)
            {
                var (first, last) = ((int)range.Items[0].Integer, (int)range.Items[1].Integer);
                Array.Fill(all._owners, range.Items[2].Items[0].Text, first, last - first + 1);
            }
        }

        private async Task<RespConnection> OpenAsync(string address)
        {
            if (_open.TryGetValue(address, out var known) && known.IsOpen)
                return known;

            return _open[address] = await all._cluster.ConnectAsync(address);
        }
    }
}
