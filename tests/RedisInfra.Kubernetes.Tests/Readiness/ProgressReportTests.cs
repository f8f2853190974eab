using RedisInfra.Kubernetes.Readiness;

namespace RedisInfra.Kubernetes.Tests.Readiness;

public sealed class ProgressReportTests
{
    [Theory]
    [InlineData(108)]
    [InlineData(1000)]
    public void Update_AllPodsStartWithinAMinute_ReportsAFewCounts_AndTheLastWhenItIsDue(int pods)
    {
        List<string> lines = [];
        var progress = new ProgressReport(lines.Add);
        TimeSpan? dueAt = null;

        for (var ready = 1; ready <= pods; ready++)
            dueAt = progress.Update(ReadinessState.Waiting($"{ready} ready"), TimeSpan.FromMinutes(1) * ready / pods);
        progress.Update(ReadinessState.Waiting($"{pods} ready"), dueAt!.Value);

        Assert.InRange(lines.Count, 8, 15);
        Assert.Equal($"{pods} ready", lines[^1]);
    }
}
