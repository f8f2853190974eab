using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>The result of a MIGRATE for its keys.</summary>
internal enum MigrateVerdict
{
    /// <summary>The keys are at the destination, or didn't exist any more.</summary>
    Done,

    /// <summary>
    /// Some keys may be at both the source and the destination: the link broke or timed out (hazard 2).
    /// </summary>
    Ambiguous,

    /// <summary>The destination already has one of the keys.</summary>
    Busy,

    /// <summary>The destination can't accept the keys now; this may be temporary.</summary>
    Later,

    /// <summary>Repeating can't help.</summary>
    Never,
}

/// <summary>Interprets replies to MIGRATE. Pure.</summary>
internal static class MigrateReplies
{
    private static readonly string[] s_temporaryErrors =
    [
        "TRYAGAIN", "CLUSTERDOWN", "LOADING", "MASTERDOWN", "READONLY", "MOVED", "ASK", "NOREPLICAS", "BUSY ",
        "MISCONF",
    ];

    public static MigrateVerdict Judge(RespValue reply)
    {
        if (!reply.IsError)
            return MigrateVerdict.Done;
        var text = reply.Text;
        if (text.StartsWith("IOERR", StringComparison.Ordinal))
            return MigrateVerdict.Ambiguous;
        // "ERR Target instance replied with error: BUSYKEY …"; errors of the source start with their code.
        if (text.Contains("BUSYKEY", StringComparison.Ordinal))
            return MigrateVerdict.Busy;

        var colon = text.IndexOf(": ", StringComparison.Ordinal);
        var destinationError = colon < 0 ? text : text[(colon + 2)..];
        return IsTemporary(destinationError) || IsTemporary(text) ? MigrateVerdict.Later : MigrateVerdict.Never;

        static bool IsTemporary(string error) =>
            s_temporaryErrors.Any(code => error.StartsWith(code, StringComparison.Ordinal));
    }
}
