using Redis.Tests.Harness;
using RedisInfra.Contract.Memory;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace Redis.Tests.Memory;

/// <summary>
/// Fills the memory of a pod's server. Its guard has a limit of 256 MiB, half of it for data. Nothing enforces that
/// limit here, so these tests show what the guard does, and the lab tests show that it is enough.
/// </summary>
internal sealed class GuardedPod(LocalPod pod, CancellationToken deadline)
{
    /// <summary>About 120 MiB. The values are smaller than a page, so a child keeps them all until it ends.</summary>
    private const int Keys = 110_000;

    private const int Batch = 200;

    /// <summary>The hash tag keeps the keys in the first shard of a cluster.</summary>
    private const string Prefix = "{b}:";

    private static readonly string s_value = new('v', 1000);

    public async Task<string> AskAsync(params string[] words)
    {
        var reply = (await pod.SendAsync(deadline, RespCommand.Create(words)))[0];
        return (reply.Items is [.., var last] ? last : reply).Text;
    }

    public async Task<InfoText> InfoAsync() => InfoText.Parse(await AskAsync("INFO", "everything"));

    public async Task<GuardReport> ReportAsync() =>
        (await pod.CallAsync(new AgentCall.CheckHealth(), deadline)).Health!.MemoryGuard!;

    public Task UntilAsync(Func<GuardReport, bool> holds) =>
        pod.UntilAsync(async () => holds(await ReportAsync()), deadline);

    public Task UntilInfoAsync(Func<InfoText, bool> holds) =>
        pod.UntilAsync(async () => holds(await InfoAsync()), deadline);

    /// <summary>Writes each key once, unless a condition holds before.</summary>
    public async Task WriteAsync(Func<bool>? until = null)
    {
        for (var first = 0; first < Keys && until?.Invoke() is not true; first += Batch)
        {
            var commands = Enumerable.Range(first, Batch)
                .Select(key => RespCommand.Create("SET", Prefix + key, s_value));
            Assert.All(await pod.SendAsync(deadline, [.. commands]), reply => Assert.Equal("OK", reply.Text));
        }
    }

    /// <summary>Changes each page in one command, which no pause can slow down.</summary>
    public Task ChangeAllAtOnceAsync() => RunForEachKeyAsync("redis.call('SETRANGE', key, 0, 'w')");

    /// <summary>Leaves every page of the allocator nearly empty, and stores as much data in other pages.</summary>
    public async Task FragmentAsync()
    {
        await RunForEachKeyAsync("if i % 4 > 0 then redis.call('DEL', key) end");
        await RunForEachKeyAsync("if i % 4 == 1 then redis.call('SET', key, string.rep('w', 3500)) end");
    }

    /// <summary>Starts a child that doesn't end within a test.</summary>
    public async Task StartEndlessAsync(string command)
    {
        await UntilInfoAsync(
            info => info.Number("rdb_bgsave_in_progress") + info.Number("aof_rewrite_in_progress") == 0);
        await AskAsync("CONFIG", "SET", "rdb-key-save-delay", "100000");
        Assert.StartsWith("Background", await AskAsync(command));
        await AskAsync("CONFIG", "SET", "rdb-key-save-delay", "0");
    }

    private async Task RunForEachKeyAsync(string statement) => Assert.Equal(
        "done",
        await AskAsync("EVAL", $"for i=0,{Keys - 1} do local key='{Prefix}'..i {statement} end return 'done'", "0"));
}
