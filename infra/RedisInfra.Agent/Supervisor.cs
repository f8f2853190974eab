using RedisInfra.Admin.Resp;
using RedisInfra.Model.Agents;
using RedisInfra.Model.Servers;

namespace RedisInfra.Agent;

/// <summary>Looks at the server, asks <see cref="ServerPlanner"/>, and does what that decides.</summary>
internal sealed class Supervisor
{
    private static readonly TimeSpan s_whileServing = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_whileWaiting = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan s_afterFailure = TimeSpan.FromSeconds(1);

    private readonly SemaphoreSlim _changing = new(1, 1);
    private readonly Pod _pod;
    private readonly ServerPlanner _planner;
    private ServerDecision _decision;
    private (FileCheck Result, string Fingerprint)? _check;
    private string? _failure;

    public Supervisor(Pod pod, ServerPlanner planner)
    {
        (_pod, _planner, Server) = (pod, planner, new LocalServer(pod));
        Reloader = new Reloader(pod, Server);
        // A server doesn't lose its clients because its agent is new.
        _decision = new(
            pod.State is { HasLoaded: true, Conversion: Conversion.None } && Processes.Runs(pod.State.Process)
                ? ServerStep.Serve : ServerStep.Wait,
            "the agent has just started");
    }

    public LocalServer Server { get; }

    public Reloader Reloader { get; }

    public AgentStatus Status => new(Upgrade.Build, _decision.IsReady, _decision.Reason)
    {
        Damage = _check?.Result.Damage,
        LoadFailure = _pod.State.FailedToLoad ? "it has ended while it loaded its files" : null,
    };

    /// <summary>Whether an exception comes from the server or from files, so that trying again may help.</summary>
    public static bool IsExpected(Exception exception) => exception
        is RedisErrorException or RedisConnectionException or IOException or UnauthorizedAccessException
        or FormatException;

    public async Task RunAsync()
    {
        while (true)
        {
            TimeSpan pause;
            try
            {
                pause = await StepAsync();
                _failure = null;
            }
            catch (Exception exception) when (IsExpected(exception))
            {
                if (_failure != exception.Message)
                    Log.Write("retry", exception.Message);
                (_failure, pause) = (exception.Message, s_afterFailure);
            }

            await Task.Delay(pause);
        }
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
    public AgentReply Repair(bool discard)
    {
        if (CurrentCheck() is not { Damage: not null } check)
            return new(AgentOutcome.Refused, "no damage is known, so nothing was changed");
        if (!discard && check.Cut is null)
        {
            return new(
                AgentOutcome.Refused,
                "these files can't be repaired, so nothing was changed. Restore a backup, or start without data with: "
                + $"./redisinfra repair data --discard {Environment.GetEnvironmentVariable("POD_NAME")}");
        }

        var folder = discard ? _pod.Data.SetAside() : _pod.Data.Cut(check.Cut!.Value.File, check.Cut.Value.Length);
        var done = $"{(discard ? "discarded" : "repaired")}. The damaged files are in {folder}";
        _check = null;
        _pod.Save(_pod.State with { Process = null });
        Log.Write("repair", done);
        return new(AgentOutcome.Done, done);
    }

    /// <returns>The time until the next step.</returns>
    private Task<TimeSpan> StepAsync() => ChangeAsync(async () =>
    {
        var server = await Server.LookAsync();
        if (server is ServerSighting.Answering { Persistence: var info })
        {
            if (ServerPlanner.HasEndedLog(_pod.State, info))
                _pod.Data.NoteEndOfLog();
            _pod.Save(ServerPlanner.Seen(_pod.State, info));
        }

        var decision = _planner.Next(server, _pod.State, CurrentCheck(), _pod.Data.List);
        try
        {
            // Before the server counts as ready, because this may open its ports.
            if (server is ServerSighting.Answering && Reloader.IsOutdated)
                await ReloadAsync();
        }
        finally
        {
            if (decision != _decision)
                Log.Write($"{decision.Step}", decision.Reason);
            _decision = decision;
            await DoAsync(decision.Step, server);
        }

        return decision.Step switch
        {
            ServerStep.Prepare or ServerStep.Open => TimeSpan.Zero,
            ServerStep.Serve or ServerStep.Snapshot => s_whileServing,
            _ => _check?.Result.Damage is null ? s_whileWaiting : s_whileServing,
        };
    });

    private async Task ReloadAsync()
    {
        var isFirst = _pod.State.Expected is null;
        await Reloader.ReloadAsync(setsBack: false);
        if (!isFirst)
            Log.Write("reload", "users, settings, ports or certificates have changed");
    }

    private async Task DoAsync(ServerStep step, ServerSighting server)
    {
        switch (step)
        {
            case ServerStep.CheckFiles:
                var fingerprint = _pod.Data.Fingerprint;
                _check = (_pod.Data.Check(Declared("aof-load-truncated") != "no"), fingerprint);
                break;
            case ServerStep.SetLogAside:
                _pod.Data.SetLogAside();
                break;
            case ServerStep.Prepare:
                Prepare(((ServerSighting.Waiting)server).Process);
                break;
            case ServerStep.Start:
                Linux.EndPipe(_pod.PathOf(PodLayout.Gate));
                break;
            case ServerStep.EnableLog or ServerStep.DisableLog:
                await Server.SetAsync([new("appendonly", step == ServerStep.EnableLog ? "yes" : "no")]);
                break;
            case ServerStep.Snapshot:
                await Server.SendAsync("BGSAVE");
                break;
            case ServerStep.DeleteLog:
                _pod.Data.DeleteLog();
                break;
            case ServerStep.Open:
                _pod.Data.Note(Conversion.None);
                _pod.Save(_pod.State with { Conversion = Conversion.None, Applied = null, Expected = null });
                break;
            case ServerStep.Kill:
                Linux.Kill(_pod.State.Process!.Id);
                break;
        }
    }

    private void Prepare(ServerProcess process)
    {
        _pod.Data.DeleteTemporaryFiles();
        var configuration = _pod.Configure(
            ServerPlanner.Prepared(_pod.State, process, _pod.Data.List(), Declared("appendonly") == "yes"));
        _pod.Data.Note(configuration.State.Conversion);
        foreach (var (_, path, content) in configuration.TlsFiles)
            Pod.Write(path, content);
        Pod.Write(_pod.PathOf(PodLayout.NodeConfig), configuration.Render(ModulesOf(process)));
        _pod.Save(configuration.State with { Given = configuration.Wanted });
        _check = null;
    }

    /// <summary>Without its modules, a server refuses files that need them. So nothing is lost.</summary>
    private IEnumerable<string> ModulesOf(ServerProcess process)
    {
        try
        {
            return Processes.ModulesOf(process, _pod.Root);
        }
        catch (UnauthorizedAccessException exception)
        {
            Log.Write("skip-modules", $"only declared modules are loaded: {exception.Message}");
            return [];
        }
    }

    /// <summary>Null if somebody has changed the files since, for example to restore a backup.</summary>
    private FileCheck? CurrentCheck()
    {
        if (_check is { } check && check.Fingerprint != _pod.Data.Fingerprint)
            _check = null;
        return _check?.Result;
    }

    private string? Declared(string directive) =>
        ConfigText.Settings(_pod.Config).GetValueOrDefault(directive)?.ToLowerInvariant();
}
