using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Tests.Rollout;

public sealed partial class RolloutTests
{
    [Fact]
    public async Task Preview_NewTemplateWhileANodeIsDead_IsRefused()
    {
        _pods.Absent = [FakePods.OnDeadNode("cache-1-1")];

        var refusal = await Assert.ThrowsAsync<DiagnosticException>(() => UpdateAsync(preview: true));

        Assert.Matches("^RI5141 .*node-b.*cache-1-1", refusal.Message);
    }

    [Fact]
    public async Task Update_ServerCrashesWhileAnotherNodeIsDead_ReplacesOnlyItsPod()
    {
        _pods.Absent = [FakePods.OnDeadNode("cache-1-1")];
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
        _pods.Absent = [FakePods.OnDeadNode("cache-1-1")];

        await UpdateAsync(preview: true);
        await UpdateAsync();

        Assert.Empty(_restarted);
        Assert.Equal(2, _engine.Lines.Count(line => line.Message.StartsWith("RI5140 ")));

        _pods.Absent = [];
        await UpdateAsync();
        Assert.Equal(4, _restarted.Count);
    }

    [Fact]
    public async Task Update_NodeDiesWhileItsPodStops_StopsWithTheNodeAndWhatIsLeft()
    {
        _cluster.Deleted = pod => _pods.Absent = [FakePods.OnDeadNode(pod.Name)];

        var stopped = await Assert.ThrowsAsync<DiagnosticException>(() => UpdateAsync());

        Assert.Matches("^RI5142 .*node-b.*cache-0-0.*Not restarted: cache-0-1", stopped.Message);
    }
}
