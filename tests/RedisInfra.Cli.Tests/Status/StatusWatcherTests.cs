using RedisInfra.Cli.Common;
using RedisInfra.Cli.Status;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Tests.Status;

public sealed class StatusWatcherTests
{
    private static readonly TimeSpan s_deadline = TimeSpan.FromMinutes(1);

    [Fact]
    public async Task RunAsync_ChecksFailOrHang_ShowsUnknownAndRecovers()
    {
        var checks = new Queue<Task<StackStatus>>(
        [
            Task.FromException<StackStatus>(new IOException("no route")),
            Task.FromException<StackStatus>(new DiagnosticException(CommandLineErrors.UnknownStack.At("dev"))),
            new TaskCompletionSource<StackStatus>().Task,
            Task.FromResult(Healthy("master", keys: 1)),
        ]);
        var watch = new StatusWatcher(limit => checks.Dequeue().WaitAsync(limit), TimeProvider.System)
        {
            Interval = TimeSpan.Zero,
            Timeout = TimeSpan.FromMilliseconds(50),
        };

        var shown = await WatchAsync(watch, times: 5);

        Assert.Equal([0, 4, 4, 4, 0], shown.Select(status => status.ExitCode));
        Assert.DoesNotContain("The stack has no Redis.", StatusViewTests.Lines(shown[1]));
    }

    [Fact]
    public async Task RunAsync_CheckIsLate_WithdrawsTheLastOk()
    {
        var watch = new StatusWatcher(new TaskCompletionSource<StackStatus>().Task.WaitAsync, TimeProvider.System)
        {
            Interval = TimeSpan.Zero,
            LateAfter = TimeSpan.Zero,
        };

        Assert.Equal([0, 4], (await WatchAsync(watch, times: 2)).Select(status => status.ExitCode));
    }

    [Theory]
    [InlineData(false, "Checked at ")]
    [InlineData(true, "\"checkedAt\"")]
    public async Task FollowAsync_InALog_AppendsForANewRoleButNotForNewKeys(bool isJson, string heading)
    {
        var log = new StringWriter();
        List<StackStatus> series =
            [Healthy("master", keys: 1), Healthy("master", keys: 2), Healthy("replica", keys: 2)];

        await new StatusOutput(Terminal.Plain(log), isJson ? log : null).FollowAsync(show =>
        {
            series.ForEach(show);
            return Task.FromResult(series[^1]);
        });

        Assert.Equal(2, log.ToString().Split(heading).Length - 1);
        Assert.Contains("replica", log.ToString());
    }

    private static async Task<List<StackStatus>> WatchAsync(StatusWatcher watch, int times)
    {
        using var stop = new CancellationTokenSource(s_deadline);
        List<StackStatus> shown = [];
        var last = await watch.RunAsync(Healthy("master", keys: 1), Show, stop.Token);
        Assert.Same(shown[^1], last);
        return shown;

        void Show(StackStatus status)
        {
            shown.Add(status);
            if (shown.Count == times)
                stop.Cancel();
        }
    }

    private static StackStatus Healthy(string role, long keys)
    {
        StatusCell[] row = [StatusCell.Word("role", role), StatusCell.Number("keys", keys)];
        return new([new DeploymentStatus("cache", new DeploymentHealth([]), [new("cluster", "cache", "", [row])])]);
    }
}
