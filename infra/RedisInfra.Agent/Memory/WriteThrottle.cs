using RedisInfra.Agent.Servers;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent.Memory;

/// <summary>
/// Slows the writers of a master. It keeps writes paused, and now and then gives each waiting client one turn. It never
/// sends CLIENT UNPAUSE, and Redis keeps the later end of two pauses, so the pause of a switchover or a backup is never
/// shortened. Each pause ends by itself, also if the agent fails.
/// </summary>
/// <param name="time">The pod's clock.</param>
/// <param name="server">A connection that nothing else uses, because it waits like a writer.</param>
internal sealed class WriteThrottle(TimeProvider time, LocalServer server)
{
    /// <summary>Long enough for an agent that has to wait for a CPU.</summary>
    private static readonly TimeSpan s_longestPause = TimeSpan.FromMilliseconds(400);

    /// <summary>
    /// Redis holds this command back like any write. It then fails, because no library has such a name.
    /// </summary>
    private static readonly RespCommand s_writeWithoutEffect = RespCommand.Create("FUNCTION", "DELETE", "no library");

    private Task? _request;
    private long _lastTurnAt;

    /// <summary>Must be called every few milliseconds, for as long as writers should be slowed.</summary>
    /// <param name="wait">The time between two turns; null if writers aren't slowed.</param>
    /// <returns>The request that has ended since the last call, which may have failed.</returns>
    public Task Continue(TimeSpan? wait)
    {
        if (_request is { IsCompleted: false })
            return Task.CompletedTask;

        var previous = _request;
        // The first request opens the connection and has this code compiled, before time is short.
        var idle = previous is null ? SendAsync([RespCommand.Create("PING")]) : Task.CompletedTask;
        _request = wait is null ? idle : PauseAsync(wait.Value);
        return previous ?? Task.CompletedTask;
    }

    private Task PauseAsync(TimeSpan wait)
    {
        var duration = wait < s_longestPause ? wait : s_longestPause;
        var pause = RespCommand.Create("CLIENT", "PAUSE", $"{(int)duration.TotalMilliseconds}", "WRITE");
        var isTurnDue = time.GetElapsedTime(_lastTurnAt) + duration >= wait;

        // For a turn, the current pause runs out, and the next pause waits behind the writers. Redis serves them in
        // order, so each gets exactly one turn, however late the agent reads the reply.
        return SendAsync(isTurnDue ? [s_writeWithoutEffect, pause] : [pause]);
    }

    private async Task SendAsync(RespCommand[] commands)
    {
        var replies = await server.SendManyAsync(commands);
        if (replies[^1].IsError)
            throw new RedisErrorException("CLIENT PAUSE", replies[^1].Text);
        if (commands.Length > 1)
            _lastTurnAt = time.GetTimestamp();
    }
}
