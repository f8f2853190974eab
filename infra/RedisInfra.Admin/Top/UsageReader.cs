using RedisInfra.Model.Health;
using RedisInfra.Model.Top;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Top;

/// <summary>Measures the load and the keys of masters for <c>top</c>: docs/how-to/monitoring.md.</summary>
/// <param name="Limit">The number of keys, and of hash tags, that are kept of each master.</param>
/// <param name="LoadTime">How long the load and the hot keys are measured.</param>
/// <param name="ScanTime">The time after which the scan of a master ends, even if keys are left.</param>
internal sealed record UsageReader(int Limit, TimeSpan LoadTime, TimeSpan ScanTime, TimeProvider Time)
{
    /// <summary>A failure of the server is recorded in the result, together with the load if that was read.</summary>
    /// <param name="server">The master. It must reconnect after a cancellation, so that HOTKEYS can be stopped.</param>
    public async Task<ShardUsage> ReadAsync(ShardMaster master, KeyServer server, CancellationToken cancellationToken)
    {
        var usage = new ShardUsage(master.Shard, master.Pod);
        try
        {
            // The scan only begins afterwards, because its commands would count as load.
            usage = await new LoadMeter(server, Time).MeasureAsync(usage, LoadTime, cancellationToken);
            var ranking = new KeyRanking(Limit, master.HashTag);
            var scan = await new SizeScan(server, Time).RunAsync(ranking, ScanTime, cancellationToken);
            return usage with { Scan = scan };
        }
        catch (Exception failure) when (failure.IsRequestFailure())
        {
            cancellationToken.ThrowIfCancellationRequested();
            return usage with { Failure = failure.Message };
        }
    }
}
