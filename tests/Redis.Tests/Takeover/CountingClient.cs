using Redis.Tests.Backups;
using RedisInfra.Admin.Takeover;
using RedisInfra.Bench.Takeover;
using RedisInfra.Redis.Resp;

namespace Redis.Tests.Takeover;

/// <summary>
/// Increments counters at the side that the "Service" leads to, and checks each answer. It only looks at the Service
/// after an error, as a client does that keeps its connection.
/// </summary>
internal sealed class CountingClient : IAsyncDisposable
{
    private readonly long[] _counters = new long[50];
    private readonly CancellationTokenSource _stop = new();
    private readonly Task _working;
    private long _atTarget;

    public CountingClient(LocalSite site, int[] source, int[] target) =>
        _working = Task.Run(() => WorkAsync(() => site.IsSwitched ? target : source, target));

    public static int[] PortsOf(BackedUpServers servers) => [.. servers.Declared.Select(server => server.Port)];

    /// <summary>Waits until each counter was checked at the target.</summary>
    public async Task FinishAsync(CancellationToken token)
    {
        while (Interlocked.Read(ref _atTarget) < 2 * _counters.Length && !_working.IsCompleted)
            await Task.Delay(10, token);
        await DisposeAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _working;
    }

    private async Task WorkAsync(Func<int[]> service, int[] target)
    {
        var (ports, connections, unsure) = (service(), new Dictionary<int, RespConnection>(), 0);
        for (var (number, tries) = (0, 0); !_stop.IsCancellationRequested; await Task.Delay(1))
        {
            var port = ports[tries % ports.Length];
            try
            {
                if (connections.GetValueOrDefault(port) is not { IsOpen: true })
                    connections[port] = await new ServerAccess().ConnectAsync(new("127.0.0.1", port), default);
                var value = (await connections[port].ExecuteAsync(default, "INCR", $"counter:{number}")).Integer;
                Assert.InRange(value, _counters[number] + 1, _counters[number] + 1 + unsure);
                (_counters[number], number, unsure) = (value, (number + 1) % _counters.Length, 0);
                Interlocked.Add(ref _atTarget, ports == target ? 1 : 0);
            }
            catch (Exception failure) when (failure.IsRequestFailure())
            {
                // It may have been done without an answer.
                unsure += failure is RedisConnectionException ? 1 : 0;
                (ports, tries) = (failure is RedisErrorException { Code: "MOVED" } ? ports : service(), tries + 1);
            }
        }

        foreach (var connection in connections.Values)
            await connection.DisposeAsync();
    }
}
