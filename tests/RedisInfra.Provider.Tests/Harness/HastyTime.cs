namespace RedisInfra.Provider.Tests.Harness;

/// <summary>A clock that is a hundred times as fast.</summary>
internal sealed class HastyTime : TimeProvider
{
    private const int Speed = 100;

    public override long GetTimestamp() => base.GetTimestamp() * Speed;

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        base.CreateTimer(callback, state, dueTime > TimeSpan.Zero ? dueTime / Speed : dueTime, period);
}
