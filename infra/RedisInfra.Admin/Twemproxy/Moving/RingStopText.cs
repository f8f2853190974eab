using RedisInfra.Model.Errors;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Admin.Twemproxy.Moving;

/// <summary>The message for a run that stopped before its end.</summary>
internal static class RingStopText
{
    public static Diagnostic Describe(string where, RingMovePhase phase, string reason) =>
        ServerErrors.ChangeStopped.At(where, $"The move stopped. {reason}", State(phase), Remedy(phase));

    private static string State(RingMovePhase phase) => phase switch
    {
        RingMovePhase.None => "Nothing was changed.",
        RingMovePhase.Copying => "The proxies work as before, and no key was deleted.",
        RingMovePhase.Stopping => "The proxies may be stopped, and no key was deleted.",
        _ => "Every key is at its new server, and the old proxies must not be started again.",
    };

    private static string Remedy(RingMovePhase phase) => phase switch
    {
        RingMovePhase.None => "Running up again starts from the beginning.",
        RingMovePhase.Copying => "Running up again continues. With the previous ring declared, up deletes the copies "
            + "instead.",
        RingMovePhase.Stopping => "Running up again continues. With the previous ring declared, up deletes the copies "
            + "and lets the proxies serve again.",
        _ => "When the cause is removed, running up again starts the new proxies if necessary, and deletes the old "
            + "copies.",
    };
}
