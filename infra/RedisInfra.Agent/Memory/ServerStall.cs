using RedisInfra.Agent.Servers;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent.Memory;

/// <summary>
/// Slows the clients of a master that must not be paused, by keeping the master busy with scripts. Between two stalls,
/// the master runs one round of its event loop. A stall ends by itself, also if the agent fails.
/// </summary>
/// <param name="files">The files of this pod's server.</param>
internal sealed class ServerStall(ServerFiles files)
{
    /// <summary>One script stays below the thresholds of the slow log and of BUSY replies.</summary>
    private const int ScriptMs = 8;

    private static readonly RespCommand s_script = RespCommand.Create(
        "EVAL_RO", $"local t=os.clock()+{ScriptMs}/1000 while os.clock()<t do end", "0");

    /// <summary>While the stall of one connection runs, the next stall already waits on the other connection.</summary>
    private readonly LocalServer[] _connections = [new(files), new(files)];

    private readonly Task[] _requests = [Task.CompletedTask, Task.CompletedTask];

    /// <summary>
    /// The time that a script has last taken. A script can only measure its CPU time, because its clock stands still,
    /// and takes much longer on a busy node.
    /// </summary>
    private TimeSpan _scriptTime = TimeSpan.FromMilliseconds(ScriptMs);

    /// <summary>Must be called every few milliseconds, for as long as clients should be slowed.</summary>
    /// <param name="stall">The time between two rounds of the server's event loop.</param>
    /// <returns>A request that has ended since the last call, and that may have failed.</returns>
    public Task Continue(TimeSpan stall)
    {
        var index = Array.FindIndex(_requests, request => request.IsCompleted);
        if (index < 0)
            return Task.CompletedTask;

        var previous = _requests[index];
        _requests[index] = StallAsync(_connections[index], scripts: Math.Max(1, (int)(stall / _scriptTime)));
        return previous;
    }

    private async Task StallAsync(LocalServer server, int scripts)
    {
        var startedAt = files.Pod.Time.GetTimestamp();
        var replies = await server.SendManyAsync([.. Enumerable.Repeat(s_script, scripts)]);
        if (replies[0].IsError)
            throw new RedisErrorException("EVAL_RO", replies[0].Text);

        // The request has also waited for the stall of the other connection.
        var measured = files.Pod.Time.GetElapsedTime(startedAt) / (scripts * _connections.Length);
        _scriptTime = TimeSpan.FromMilliseconds(Math.Max(ScriptMs, measured.TotalMilliseconds));
    }
}
