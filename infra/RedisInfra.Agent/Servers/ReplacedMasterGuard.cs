using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent.Servers;

/// <summary>
/// Kills a hanging master as soon as a replica has replaced it. When it woke up, it would acknowledge the writes that
/// wait in its sockets, and then discard them. The guard has its own loop, because the supervisor's loop waits for
/// that server.
/// </summary>
/// <param name="files">The files of this pod's server.</param>
/// <param name="server">This pod's server.</param>
/// <param name="isSuccessor">
/// Asks the replica at an address whether it has keys, and is a master that continues the history with this id.
/// </param>
internal sealed class ReplacedMasterGuard(
    ServerFiles files, LocalServer server, Func<string, string, Task<bool>> isSuccessor)
{
    public const string GivenUp = "a person has given this master up, so it waits until a replica is promoted";

    /// <summary>A server that has answered the supervisor within this time doesn't hang.</summary>
    private static readonly TimeSpan s_stepTime = TimeSpan.FromSeconds(1.2);

    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan s_answerTimeout = TimeSpan.FromSeconds(1);

    /// <summary>The time in which the command that has given a master up promotes a replica.</summary>
    private static readonly TimeSpan s_givenUpTime = TimeSpan.FromMinutes(3);

    private readonly Pod _pod = files.Pod;
    private Sample? _master;
    private long? _givenUpAt;

    /// <summary>Whether a person has given this master up, so that no server may start before it is replaced.</summary>
    public bool IsGivenUp => _givenUpAt is { } givenUpAt && _pod.Time.GetElapsedTime(givenUpAt) < s_givenUpTime;

    /// <summary>Called with each observation of the supervisor.</summary>
    public void Note(ServerObservation observed)
    {
        if (observed is ServerObservation.Unreachable)
            return;
        var info = (observed as ServerObservation.Answering)?.Info;
        _master = info?.Text("role") == "master" && files.State.Process is { } process
            ? new(info, process, _pod.Time.GetTimestamp())
            : null;
    }

    /// <summary>Lets the server of a master that was given up start again.</summary>
    public void NoteSuccessor() => _givenUpAt = null;

    /// <summary>Answers <see cref="AgentCall.GiveUpMaster"/>.</summary>
    /// <param name="isFenced">Whether the server refuses writes because it is cut off.</param>
    public async Task<AgentReply> GiveUpAsync(bool isFenced)
    {
        if (!isFenced && !files.State.FailedToLoad && await AnswersAsync(s_answerTimeout * 2))
            return new(AgentOutcome.Refused, "its server answers again");

        _givenUpAt = _pod.Time.GetTimestamp();
        _pod.Log.Write("give-up", GivenUp);
        if (files.State.Process is { } process && files.IsServerRunning)
            _pod.Processes.Kill(process.Id);
        return AgentReply.Done;
    }

    public async Task RunAsync()
    {
        var pause = new Pause(_pod.Time);
        while (true)
        {
            await pause.WaitAsync(s_answerTimeout);
            if (_master is not { } master || _pod.Time.GetElapsedTime(master.At) < s_stepTime)
                continue;
            if (!await AnswersAsync(s_answerTimeout))
                await WatchAsync(master);
        }
    }

    /// <summary>Returns when the server has answered or ended.</summary>
    private async Task WatchAsync(Sample master)
    {
        var id = master.Info.Text("master_replid");
        var replicas = master.Info.Replicas.Select(replica => replica.Text("ip")).ToList();

        // Each replica is asked by itself, so that one that is cut off doesn't delay the others.
        await Task.WhenAll(replicas.Select(async replica =>
        {
            var pause = new Pause(_pod.Time);
            while (Hangs())
            {
                if (await isSuccessor(replica, id) && Hangs())
                    Kill(master.Process, replica);
                await pause.WaitAsync(s_pollInterval);
            }
        }));

        bool Hangs() => ReferenceEquals(_master, master) && _pod.Processes.IsRunning(master.Process);
    }

    private void Kill(ServerProcess process, string successor)
    {
        _master = null;
        _pod.Log.Write($"{ServerStep.Kill}", $"the server hangs, and its replica at {successor} has replaced it");
        _pod.Processes.Kill(process.Id);
    }

    /// <summary>An error, such as that there are too many clients, is an answer too.</summary>
    private async Task<bool> AnswersAsync(TimeSpan timeout) =>
        await Requests.TryAsync<object>(_pod.Time, timeout, async deadline =>
        {
            try
            {
                await using var client = await server.ConnectAsNewClientAsync(deadline);
                return await client.ExecuteManyAsync([RespCommand.Create("PING")], deadline);
            }
            catch (Exception error) when (error is RedisErrorException or RedisConnectionException { ServerError: { } })
            {
                return error;
            }
        }) is not null;

    /// <summary>The last answer of a master.</summary>
    private sealed record Sample(InfoText Info, ServerProcess Process, long At);
}
