using RedisInfra.Admin.Resp;
using RedisInfra.Model.Agents;
using RedisInfra.Model.SentinelSets;

namespace RedisInfra.Agent;

/// <summary>Again and again, it looks at the pod's server, asks a planner, and does what that decides.</summary>
internal abstract class Supervisor
{
    protected static readonly TimeSpan WhileServing = TimeSpan.FromSeconds(1);
    protected static readonly TimeSpan WhileWaiting = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan s_afterFailure = TimeSpan.FromSeconds(1);

    private readonly SemaphoreSlim _changing = new(1, 1), _woken = new(0);
    private string? _failure;

    protected Supervisor(Pod pod)
    {
        (Pod, Server) = (pod, new LocalServer(pod));
        Reloader = new Reloader(pod, Server);
    }

    public LocalServer Server { get; }

    public Reloader Reloader { get; }

    public abstract AgentStatus Status { get; }

    /// <summary>Completes when the server may be stopped.</summary>
    public virtual Task MayStop => Task.CompletedTask;

    /// <summary>The time after which it is stopped anyway.</summary>
    public virtual TimeSpan StopWithin => MemberPlanner.StopWithin;

    protected Pod Pod { get; }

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

            await _woken.WaitAsync(pause);
        }
    }

    /// <summary>Takes the next step without a pause.</summary>
    public void Wake()
    {
        if (_woken.CurrentCount == 0)
            _woken.Release();
    }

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

    /// <summary>Only for files that are known to be damaged. No server runs then.</summary>
    public virtual AgentReply Repair(bool discard) =>
        new(AgentOutcome.Refused, "no damage is known, so nothing was changed");

    /// <returns>The time until the next step.</returns>
    protected abstract Task<TimeSpan> StepAsync();

    /// <summary>Gives a server that answers what the pod mounts, if it lacks something.</summary>
    protected async Task ReloadAsync()
    {
        if (!Reloader.IsOutdated)
            return;
        var isFirst = Pod.State.Expected is null;
        await Reloader.ReloadAsync(setsBack: false);
        if (!isFirst)
            Log.Write("reload", "users, settings, ports or certificates have changed");
    }
}
