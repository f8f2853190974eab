using RedisInfra.Model.Twemproxy.Ring;

namespace RedisInfra.Admin.Twemproxy.Moving;

/// <summary>The message for a run that stopped before its end.</summary>
internal static class RingStopText
{
    public static string Of(RingMovePhase phase, string why) => $"RI3450 the move stopped: {why}. " + phase switch
    {
        RingMovePhase.None => "Nothing was changed; running it again starts from the beginning.",
        RingMovePhase.Copying => "The proxies work as before, and no key was deleted. Running it again continues. "
            + "With the previous ring declared, up deletes the copies instead.",
        RingMovePhase.Stopping => "The proxies may be stopped, and no key was deleted. Running it again continues. "
            + "With the previous ring declared, up deletes the copies and lets the proxies serve again.",
        _ => "Every key is at its new server, and the old proxies must not be started again. Running it again starts "
            + "the new ones if necessary, and deletes the old copies.",
    };
}
