using RedisInfra.Redis.Waiting;

namespace RedisInfra.Admin.Tests.Waiting;

public sealed class WaitTests
{
    private readonly SkippingTime _time = new();

    [Fact]
    public async Task UntilAsync_ConditionIsTrueAtOnce_DoesNotPause()
    {
        await StartWait(timeoutSeconds: 0).UntilAsync(() => Task.FromResult(true), default);

        Assert.Equal(0, _time.Seconds);
    }

    [Fact]
    public async Task UntilAsync_ConditionStaysFalse_SaysWhatItWaitedForAndHowLong()
    {
        var timeout = await Assert.ThrowsAsync<TimeoutException>(
            () => StartWait(timeoutSeconds: 3).UntilAsync(() => Task.FromResult(false), default));

        Assert.Equal("timed out after 3.0 s waiting for cache-0 to answer", timeout.Message);
        Assert.Equal(3, _time.Seconds);
    }

    [Theory]
    [InlineData(2, true)]
    [InlineData(3, true)]
    [InlineData(4, false)]
    public async Task TryUntilAsync_ConditionBecomesTrue_CountsUpToTheDeadline(int trueAtSeconds, bool expected)
    {
        var wait = StartWait(timeoutSeconds: 3);

        Assert.Equal(expected, await wait.TryUntilAsync(() => _time.Seconds >= trueAtSeconds, default));
    }

    [Fact]
    public async Task UntilAsync_ConditionThrows_DoesNotTryAgain()
    {
        await Assert.ThrowsAsync<IOException>(
            () => StartWait(timeoutSeconds: 3).UntilAsync(() => throw new IOException(), default));

        Assert.Equal(0, _time.Seconds);
    }

    [Fact]
    public async Task TryPauseAsync_RenewedByProgress_EndsOneTimeoutAfterTheLastProgress()
    {
        var wait = StartWait(timeoutSeconds: 3);

        while (await wait.TryPauseAsync(default))
        {
            if (_time.Seconds <= 10)
                wait.Renew();
        }

        Assert.Equal(13, _time.Seconds);
    }

    [Fact]
    public async Task TryPauseAsync_IntervalDoubles_BacksOff()
    {
        var wait = StartWait(timeoutSeconds: 5);

        while (await wait.TryPauseAsync(default))
            wait.Interval *= 2;

        Assert.Equal(1 + 2 + 4, _time.Seconds);
    }

    [Fact]
    public Task TryPauseAsync_Cancelled_Throws() => Assert.ThrowsAnyAsync<OperationCanceledException>(
        () => StartWait(timeoutSeconds: 3).TryPauseAsync(new CancellationToken(canceled: true)));

    private Wait StartWait(int timeoutSeconds) =>
        new("cache-0 to answer", TimeSpan.FromSeconds(timeoutSeconds), TimeSpan.FromSeconds(1), _time);

    /// <summary>A clock that jumps to the end of each pause.</summary>
    private sealed class SkippingTime : TimeProvider
    {
        public long Seconds { get; private set; }

        public override long TimestampFrequency => 1;

        public override long GetTimestamp() => Seconds;

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            Seconds += (long)dueTime.TotalSeconds;
            return base.CreateTimer(callback, state, TimeSpan.Zero, period);
        }
    }
}
