using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Tests.Rollout;

public sealed partial class RolloutTests
{
    [Fact]
    public async Task Preview_NewTemplateWhileANodeIsDead_IsRefused()
    {
        _cluster.LoseNodeOf(_cluster.Pod("cache-1-1"));

        var refusal = await Assert.ThrowsAsync<DiagnosticException>(() => UpdateAsync(preview: true));

        Assert.Matches("^RI5141 .*node-b.*cache-1-1", refusal.Message);
    }

    [Fact]
    public async Task Update_ServerCrashesWhileAnotherNodeIsDead_ReplacesOnlyItsPod()
    {
        _cluster.LoseNodeOf(_cluster.Pod("cache-1-1"));
        Crash("cache-1-0");
        Crash("cache-1-1");

        await UpdateAsync(preview: true);
        await UpdateAsync();

        Assert.Equal(["cache-1-0"], _restarted);
    }

    [Fact]
    public async Task Update_InterruptedRestartWhileANodeIsDead_IsPostponedUntilTheNodeIsBack()
    {
        PutAppliedDigest("cache-0", "same");
        PutAppliedDigest("cache-1", "2");
        _cluster.LoseNodeOf(_cluster.Pod("cache-1-1"));

        await UpdateAsync(preview: true);
        await UpdateAsync();

        Assert.Empty(_restarted);
        Assert.Equal(2, _engine.Lines.Count(line => line.Message.StartsWith("RI5140 ")));

        _cluster.RecoverNodeOf(_cluster.Pod("cache-1-1"));
        await UpdateAsync();
        Assert.Equal(4, _restarted.Count);
    }

    [Fact]
    public async Task Update_NodeDiesWhileItsPodStops_StopsWithTheNodeAndWhatIsLeft()
    {
        var stopping = _cluster.Pod("cache-0-0");
        _cluster.Deleted = pod =>
        {
            _cluster.LoseNodeOf(stopping);
            _cluster.Objects[pod.DisplayName] = stopping;
        };

        var stopped = await Assert.ThrowsAsync<DiagnosticException>(() => UpdateAsync());

        Assert.Matches("^RI5142 .*node-b.*cache-0-0.*Not restarted: cache-0-1", stopped.Message);
    }
}
