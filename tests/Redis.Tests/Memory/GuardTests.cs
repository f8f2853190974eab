using Redis.Tests.Harness;
using RedisInfra.Agent.Memory.Planning;
using RedisInfra.Components;
using RedisInfra.Contract.Memory;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Resp;

namespace Redis.Tests.Memory;

/// <summary>The memory guard of a single server.</summary>
public sealed class GuardTests : IAsyncLifetime
{
    private const string Valkey = TestServers.Valkey91;
    private const string Slowed = "\"slow-writers\"";

    private readonly CancellationTokenSource _deadline = new(TimeSpan.FromSeconds(150));
    private LocalPod _pod = null!;

    private CancellationToken Deadline => _deadline.Token;

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        await _pod.DisposeAsync();
        _deadline.Dispose();
    }

    [Fact]
    public async Task Writer_WhileMemoryIsBelowTheThreshold_IsNeverPaused()
    {
        var server = await FillAsync();

        await server.WriteAsync();
        await server.StartEndlessAsync("BGSAVE");

        Assert.Equal(0, (await server.InfoAsync()).Calls("client|pause"));
        Assert.Equal(new GuardReport(), await server.ReportAsync());
    }

    [Fact]
    public async Task Writer_DuringASave_IsSlowed_AndTheLongerPauseOfABackupStays()
    {
        var server = await FillAsync();
        await server.StartEndlessAsync("BGSAVE");

        await server.WriteAsync(until: () => _pod.Log.Contains(Slowed));
        await server.UntilAsync(report => report.SlowedMs > 0);
        Assert.Equal("OK", await server.AskAsync("SET", "slowed", "but not stopped"));
        var metrics = await _pod.GetAsync(PodLayout.MetricsPath, Deadline);
        Assert.DoesNotContain($"{GuardMetrics.SlowedSeconds} 0\n", metrics.Output);

        var pausedAt = TimeProvider.System.GetTimestamp();
        await _pod.SendAsync(
            Deadline, RespCommand.Create("CLIENT", "PAUSE", "6000", "WRITE"), RespCommand.Create("SET", "paused", "1"));
        Assert.InRange(TimeProvider.System.GetElapsedTime(pausedAt).TotalSeconds, 5.9, double.MaxValue);
    }

    /// <summary>The lab tests show that stalled subscribers are then disconnected.</summary>
    [PinnedServersTheory]
    [InlineData(Valkey)]
    public async Task Replies_OfValkey_AreCopiedSoThatTheyCountForClients(string version)
    {
        var server = await FillAsync(version);

        foreach (var setting in CopyAvoidance.SettingNames)
            Assert.Equal("0", await server.AskAsync("CONFIG", "GET", setting));
    }

    [Theory]
    [InlineData("BGSAVE", "Background saving terminated with success")]
    [InlineData("BGREWRITEAOF", "Background AOF rewrite finished successfully")]
    public async Task Save_ThatWouldExceedTheLimit_IsGivenUp_AndRepeated(string command, string success)
    {
        var server = await FillAsync();
        await server.StartEndlessAsync(command);

        await server.ChangeAllAtOnceAsync();

        await _pod.UntilLoggedAsync(success, Deadline);
        await server.UntilAsync(report => report is { SavesGivenUp: 1, FailedAttempts: 0 });
        Assert.False((await _pod.CallAsync(new AgentCall.Describe(), Deadline)).Server!.OwesRewrite);
        Assert.Equal("OK", await server.AskAsync("SET", "after", "1"));
    }

    /// <summary>Debian's builds use the system's jemalloc, which can't defragment.</summary>
    [Fact]
    public async Task Fragmentation_ThatTheServerCannotRemove_IsReported()
    {
        var server = await FillAsync();

        await server.FragmentAsync();

        await server.UntilAsync(report => report.LacksDefragmentation);
    }

    [PinnedServersTheory]
    [InlineData(Valkey)]
    public async Task Fragmentation_CloseToTheLimit_IsRemoved_AndIsNoDrift(string version)
    {
        var server = await FillAsync(version);

        await server.FragmentAsync();

        await server.UntilAsync(report => report.Defragmentations > 0);
        Assert.Empty((await _pod.CallAsync(new AgentCall.FindDrift(), Deadline)).Drift!);
        // The next agent must switch the defragmentation off again.
        await _pod.StartAgentAsync(Deadline);
        await _pod.UntilAsync(async () => await server.AskAsync("CONFIG", "GET", "activedefrag") == "no", Deadline);
        Assert.InRange((await server.InfoAsync()).Number("allocator_frag_bytes"), 0, 64 << 20);
        Assert.Empty((await _pod.CallAsync(new AgentCall.FindDrift(), Deadline)).Drift!);
    }

    private async Task<GuardedPod> FillAsync(string? version = null)
    {
        _pod = new LocalPod(version) { Config = "auto-aof-rewrite-percentage 0\n" };
        await _pod.StartAsync(RedisPersistence.Aof(RedisAofSync.BySystem), Deadline);
        var server = new GuardedPod(_pod, Deadline);
        await server.WriteAsync();
        return server;
    }
}
