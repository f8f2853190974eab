using Pulumi;

namespace StandIns.Pulumi.Tests.Runtime;

public sealed class InFlightTasksTests
{
    private readonly InFlightTasks _tasks = new();

    [Fact]
    public async Task IdleAsync_NothingRuns_ReturnsAtOnce() => Assert.Empty(await _tasks.IdleAsync());

    [Fact]
    public async Task IdleAsync_TaskAddedWhileWaiting_WaitsForItToo()
    {
        var (first, second) = (new TaskCompletionSource(), new TaskCompletionSource());
        _tasks.Add(first.Task);
        var idle = _tasks.IdleAsync();
        _tasks.Add(second.Task);
        first.SetResult();
        Assert.False(idle.IsCompleted);

        second.SetResult();
        Assert.Empty(await idle);
    }

    /// <summary>As the official SDK does: so an output that never arrives makes a program hang.</summary>
    [Fact]
    public async Task IdleAsync_OneFails_StillWaitsForTheOthers()
    {
        var running = new TaskCompletionSource();
        _tasks.Add(running.Task);
        _tasks.Add(Task.FromException(new FormatException("x")));
        var idle = _tasks.IdleAsync();
        Assert.False(idle.IsCompleted);

        running.SetResult();
        Assert.Equal("x", Assert.Single(await idle).Message);
    }

    [Fact]
    public async Task IdleAsync_SameFailureThroughTwoTasks_IsOneFailure()
    {
        var failure = new FormatException("x");
        _tasks.Add(Task.FromException(failure));
        _tasks.Add(Task.FromException(failure));

        Assert.Same(failure, Assert.Single(await _tasks.IdleAsync()));
    }
}
