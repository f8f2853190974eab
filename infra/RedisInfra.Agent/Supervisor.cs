using RedisInfra.Admin.Resp;
using RedisInfra.Model.Agents;
using RedisInfra.Model.Sentinel.Failover;

namespace RedisInfra.Agent;

/// <summary>Again and again, it looks at the pod's server, asks a planner, and does what that decides.</summary>
internal abstract class Supervisor
{
    protected static readonly TimeSpan WhileServing = TimeSpan.FromSeconds(1);
    protected static readonly TimeSpan WhileWaiting = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan s_afterFailure = TimeSpan.FromSeconds(1);

    private readonly SemaphoreSlim _changing = new(1, 1);
    private readonly Pause _pause = new();
    private string? _failure;

    public abstract AgentStatus Status { get; }

    /// <summary>Completes when the server may be stopped.</summary>
    public virtual Task MayStop => Task.CompletedTask;

    /// <summary>The time after which it is stopped anyway.</summary>
    public virtual TimeSpan StopWithin => MemberPlanner.StopWithin;

    /// <summary>Whether an exception comes from the server or from files, so that trying again may help.</summary>
    public static bool IsExpected(Exception exception) => exception
        is RedisErrorException or RedisConnectionException or IOException or UnauthorizedAccessException
        or FormatException;

    public virtual async Task RunAsync()
    {
        while (true)
        {
            TimeSpan pause;
            try
            {
                pause = await ChangeAsync(StepAsync);
                _failure = null;
            }
            catch (Exception exception) when (IsExpected(exception))
            {
                if (_failure != exception.Message)
                    Log.Write("retry", exception.Message);
                (_failure, pause) = (exception.Message, s_afterFailure);
            }

            await _pause.WaitAsync(pause);
        }
    }

    /// <summary>Takes the next step without a pause.</summary>
    public virtual void Wake() => _pause.End();

    /// <summary>Runs something that changes the server or its files. Only one such thing runs at a time.</summary>
    public async Task<T> ChangeAsync<T>(Func<Task<T>> change)
    {
        await _changing.WaitAsync();
        try
        {
            return await change();
        }
        finally
        {
            _changing.Release();
        }
    }

    /// <summary>Answers the provider or the command line.</summary>
    public virtual Task<AgentReply> AnswerAsync(AgentCall call) => Task.FromResult(call is AgentCall.GetStatus
        ? AgentReply.Done with { Status = Status } : new(AgentOutcome.Refused, "its server has no such call"));

    /// <summary>The response to an HTTP request that isn't from the kubelet; null for an unknown path.</summary>
    public virtual Task<byte[]>? RespondAsync(string path, CancellationToken token) => null;

    /// <summary>The pause in a wait: short at first, because what has just begun is usually over soon.</summary>
    /// <param name="start">The timestamp at which the wait began.</param>
    protected static TimeSpan BackOff(long start)
    {
        var pause = TimeProvider.System.GetElapsedTime(start) / 8;
        return TimeSpan.FromTicks(Math.Clamp(pause.Ticks, WhileWaiting.Ticks, WhileServing.Ticks));
    }

    /// <returns>The time until the next step.</returns>
    protected abstract Task<TimeSpan> StepAsync();
}
