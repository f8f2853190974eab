using RedisInfra.Model.Agents;
using RedisInfra.Model.Diagnostics;
using RedisInfra.Model.Folders;
using RedisInfra.Model.Servers;

namespace RedisInfra.Agent;

/// <summary>Supervises a Redis server, and does what <see cref="ServerPlanner"/> decides.</summary>
internal class ServerSupervisor : RedisSupervisor
{
    private readonly ServerPlanner _planner;
    private ServerDecision _decision;
    private (FileCheck Result, string Fingerprint)? _check;

    /// <summary>The fence on the volume. At first it is a value that no look finds, so the volume is updated.</summary>
    private WriteFence? _keptFence = WriteFence.None;

    public ServerSupervisor(Pod pod, ServerPlanner planner) : base(pod)
    {
        _planner = planner;
        // A server doesn't lose its clients because its agent is new.
        _decision = new(
            pod.State is { HasLoaded: true, Conversion: Conversion.None } && Processes.Runs(pod.State.Process)
                ? ServerStep.Serve : ServerStep.Wait,
            "the agent has just started");
    }

    public override AgentStatus Status => new(_decision.IsReady, _decision.Reason)
    {
        Damage = _check?.Result.Damage,
        LoadFailure = Pod.State.FailedToLoad ? "it has ended while it loaded its files" : null,
    };

    /// <summary>Another server that is known to have the data, so that this one's isn't needed; else null.</summary>
    protected string? Copy { get; set; }

    /// <summary>What the data needs now; null unless the server has loaded all of it.</summary>
    public async Task<DataNeeds?> MeasureNeedsAsync()
    {
        if (!_decision.IsReady)
            return null;
        var info = InfoText.Parse((await Server.SendAsync("INFO", "server", "memory", "persistence", "keyspace")).Text);
        return info.Number("loading") == 1 ? null : DataNeeds.From(info);
    }

    protected override AgentReply Repair(bool discard)
    {
        if (CurrentCheck() is not { Damage: not null } check)
            return base.Repair(discard);
        if (!discard && check.Cut is null)
        {
            return new(
                AgentOutcome.Refused,
                "these files can't be repaired, so nothing was changed. Restore a backup if you have one. "
                + DestructiveAdvice.DiscardDamagedFiles(Pod.Name));
        }

        var folder = discard ? Pod.Data.SetAside() : Pod.Data.Cut(check.Cut!.Value.File, check.Cut.Value.Length);
        var done = $"{(discard ? "discarded" : "repaired")}. The damaged files are in {folder}";
        _check = null;
        Pod.Save(Pod.State with { Process = null });
        Log.Write("repair", done);
        return new(AgentOutcome.Done, done);
    }

    protected override async Task<TimeSpan> StepAsync()
    {
        var server = await Server.LookAsync();
        if (server is ServerObservation.Answering { Persistence: var info })
        {
            if (ServerPlanner.HasEndedLog(Pod.State, info))
                Pod.Data.NoteEndOfLog();
            Pod.Save(ServerPlanner.Seen(Pod.State, info));
        }

        var decision = await ReviewAsync(_planner.Next(server, Pod.State, CurrentCheck(), Pod.Data.List, Copy), server);
        try
        {
            // Before the server counts as ready, because this may open its ports.
            if (server is ServerObservation.Answering)
                await ReloadAsync();
        }
        finally
        {
            if (decision != _decision)
                Log.Write($"{decision.Step}", decision.Reason);
            _decision = decision;
            await DoAsync(decision.Step, server);
        }

        if (decision.Step == ServerStep.Serve)
            await KeepFenceAsync();
        return decision.Step switch
        {
            ServerStep.Prepare or ServerStep.Open => TimeSpan.Zero,
            ServerStep.Serve or ServerStep.Snapshot => WhileServing,
            _ => _check?.Result.Damage is null ? WhileWaiting : WhileServing,
        };
    }

    /// <summary>Lets a topology hold a server back.</summary>
    protected virtual Task<ServerDecision> ReviewAsync(ServerDecision decision, ServerObservation server) =>
        Task.FromResult(decision);

    /// <summary>Called before a server starts without any files.</summary>
    protected virtual void StartsEmpty()
    {
    }

    private async Task DoAsync(ServerStep step, ServerObservation server)
    {
        switch (step)
        {
            case ServerStep.CheckFiles:
                var fingerprint = Pod.Data.Fingerprint;
                _check = (Pod.Data.Check(Declared("aof-load-truncated") != "no"), fingerprint);
                break;
            case ServerStep.SetLogAside:
                Pod.Data.SetLogAside();
                break;
            case ServerStep.Discard:
                Repair(discard: true);
                break;
            case ServerStep.Prepare:
                Prepare(((ServerObservation.Waiting)server).Process);
                break;
            case ServerStep.Start:
                Linux.OpenPipe(Pod.PathOf(PodLayout.Gate))?.Dispose();
                break;
            case ServerStep.EnableLog or ServerStep.DisableLog:
                await Server.SetAsync([new("appendonly", step == ServerStep.EnableLog ? "yes" : "no")]);
                break;
            case ServerStep.Snapshot:
                await Server.SendAsync("BGSAVE");
                break;
            case ServerStep.DeleteLog:
                Pod.Data.DeleteLog();
                break;
            case ServerStep.Open:
                Pod.Data.Note(Conversion.None);
                Pod.Save(Pod.State with { Conversion = Conversion.None, Applied = null, Expected = null });
                // At once, because a replica would tell its master that it has no port.
                await ReloadAsync();
                break;
            case ServerStep.Kill:
                Linux.Kill(Pod.State.Process!.Id);
                break;
        }
    }

    /// <summary>A server that was taken over must not take writes after a restart.</summary>
    private async Task KeepFenceAsync()
    {
        var fence = WriteFence.In(await Server.SettingsAsync(WriteFence.ReplicasSetting, WriteFence.LagSetting));
        if (fence != _keptFence)
            _keptFence = Pod.Data.Fence = fence;
    }

    private void Prepare(ServerProcess process)
    {
        Pod.Data.DeleteTemporaryFiles();
        var files = Pod.Data.List();
        if (files is { HasLog: false, HasSnapshot: false })
            StartsEmpty();
        var configuration =
            Pod.Configure(ServerPlanner.Prepared(Pod.State, process, files, Declared("appendonly") == "yes"));
        Pod.Data.Note(configuration.State.Conversion);
        Pod.Write(configuration.TlsFiles);
        var config = configuration.Render(Processes.ModulesOf(process.Id));
        if (Pod.Data.Fence is { } fence)
        {
            Log.Write("fence", "a takeover has fenced this server, so it takes no writes");
            config += fence.Config;
        }

        Pod.Write(Pod.PathOf(PodLayout.NodeConfig), config);
        Pod.Save(configuration.State with { Given = configuration.Wanted });
        _check = null;
    }

    /// <summary>Null if somebody has changed the files since, for example to restore a backup.</summary>
    private FileCheck? CurrentCheck()
    {
        if (_check is { } check && check.Fingerprint != Pod.Data.Fingerprint)
            _check = null;
        return _check?.Result;
    }

    private string? Declared(string directive) =>
        ConfigText.Settings(Pod.Config).GetValueOrDefault(directive)?.ToLowerInvariant();
}
