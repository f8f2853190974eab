using RedisInfra.Redis.Ring;

namespace RedisInfra.Model.Twemproxy.Ring;

/// <summary>A step from the ring in use to the declared one.</summary>
public abstract record RingChangeStep
{
    private RingChangeStep()
    {
    }

    /// <summary>Move keys from their places in one ring to those in the other, and switch the proxies.</summary>
    public sealed record Move(RingPool From, RingPool To) : RingChangeStep;

    /// <summary>Cancel a move that hasn't switched yet: copies are deleted, and the old ring stays in use.</summary>
    public sealed record GiveUp(RingPool From, RingPool To) : RingChangeStep;

    /// <summary>Allow proxies to use a ring; no key moves.</summary>
    public sealed record Serve(RingPool Ring) : RingChangeStep;
}
