using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Servers.Planning;

/// <summary>
/// A client for which the server holds input that it doesn't process. Two equal values mean that the client has neither
/// sent a byte nor got a command executed between them.
/// </summary>
/// <param name="Id">The client's ID.</param>
/// <param name="BytesReceived">All bytes that the server has read from the client.</param>
/// <param name="Commands">All commands of the client that the server has executed.</param>
public sealed record StalledClient(long Id, long BytesReceived, long Commands)
{
    /// <summary>Reads a line of CLIENT LIST; null for any other client.</summary>
    /// <param name="line">The line.</param>
    /// <param name="sincePause">
    /// The time since the last pause may have begun. A client that has been idle for longer is only a slow sender.
    /// </param>
    public static StalledClient? Parse(string line, TimeSpan sincePause)
    {
        if (line.Contains(" qbuf=0 ", StringComparison.Ordinal))
            return null;

        var client = InfoText.ParseClient(line);
        var isBlockedOrReplicating = client.Text("flags").IndexOfAny(['b', 'M', 'S']) >= 0;
        var wasActiveInPause = client.Number("idle") <= Math.Ceiling(sincePause.TotalSeconds);
        return !isBlockedOrReplicating && wasActiveInPause
            ? new(client.Number("id"), client.Number("tot-net-in"), client.Number("tot-cmds"))
            : null;
    }
}
