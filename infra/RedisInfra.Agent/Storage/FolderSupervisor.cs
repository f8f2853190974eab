using RedisInfra.Agent.Events;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Agent.Storage.Planning;
using RedisInfra.Agent.Zookeeper;
using RedisInfra.Contract.Events;
using RedisInfra.Contract.Memory;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Servers;
using RedisInfra.Contract.Storage;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Storage;

/// <summary>
/// Wraps the supervisor of a server whose data folders outlive the pod (ADR 0031). The inner supervisor is only created
/// when this server may use the folders and holds their leases, so it never reads or changes the files of another
/// server.
/// </summary>
internal sealed class FolderSupervisor : Supervisor
{
    private static readonly TimeSpan s_releaseTimeout = TimeSpan.FromSeconds(5);

    private readonly ServerKind _kind;
    private readonly IReadOnlyList<OwnedFolder> _folders;
    private readonly Func<Supervisor> _createSupervisor;
    private readonly TaskCompletionSource _accepted = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Null for ZooKeeper.</summary>
    private readonly FolderIsolation? _isolation;
    private VolumeEventFile? _events;
    private State _state = new(Server: null, Obstacle: "the agent has just started");

    public FolderSupervisor(
        Pod pod, ServerKind kind, IReadOnlyList<OwnedFolder> folders, Func<Supervisor> createSupervisor) : base(pod)
    {
        _kind = kind;
        _folders = folders;
        _createSupervisor = createSupervisor;
        _isolation = kind == ServerKind.Zookeeper ? null : new(pod, folders[0]);
        // After a restart of the agent alone, the server must stay ready even if its volume hangs.
        if (FindServerProcesses().Count > 0)
            Accept();
    }

    public override AgentStatus Status =>
        _state.Server?.Status ?? new(false, _state.Obstacle) { CheckObstacle = _state.Obstacle };

    public override Task MayStop => _state.Server?.MayStop ?? Task.CompletedTask;

    public override TimeSpan StopTimeout => _state.Server?.StopTimeout ?? base.StopTimeout;

    /// <summary>Ends when a lease is lost, or when the kubelet stops the agent.</summary>
    public override async Task RunAsync()
    {
        var isTerminated = false;
        using var signal = Pod.Processes.OnTermination(Terminate, preventsExit: true);
        // The loops get threads of their own, because a volume that hangs blocks the thread that uses it.
        await await Task.WhenAny(Pod.RunInBackground(base.RunAsync), SuperviseAsync(), WaitForEndAsync());
        if (isTerminated)
        {
            await ReleaseAsync().WaitAsync(s_releaseTimeout, Pod.Time).ConfigureAwait(
                ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        }

        void Terminate()
        {
            isTerminated = true;
            _ended.TrySetResult();
        }

        // WhenAny would learn of the end on the thread pool, and so leave the one thread of a simulation.
        async Task WaitForEndAsync() => await _ended.Task;
    }

    /// <summary>
    /// Wakes only the inner supervisor, never this supervisor's loop: each step of that loop counts towards the expiry
    /// of another pod's lease.
    /// </summary>
    public override void Wake() => _state.Server?.Wake();

    public override Task<AgentReply> AnswerAsync(AgentCall call)
    {
        if (call is AgentCall.DescribeFolders)
            return OwnedFolder.DescribeAsync(_folders, areAccepted: _state.Server is not null);
        if (_state.Server is { } server)
            return ForwardAsync(call, server);
        return call is AgentCall.GetStatus or AgentCall.CheckHealth
            ? base.AnswerAsync(call)
            : Task.FromResult(new AgentReply(AgentOutcome.NoServer, _state.Obstacle));
    }

    public override Task<HttpReply>? RespondAsync(string path, CancellationToken cancellationToken) =>
        _state.Server?.RespondAsync(path, cancellationToken);

    public override Task<string> GetMetricsAsync() => _state.Server?.GetMetricsAsync() ?? base.GetMetricsAsync();

    /// <summary>Keeps the pod's history in the first folder, as soon as the folders are accepted. Never ends.</summary>
    public async Task KeepEventsAsync()
    {
        Pod.Events.VolumeProblem = "the agent hasn't got access to the data folder yet";
        await _accepted.Task;
        _events = new VolumeEventFile(Pod, _folders[0]);
        await _events.KeepAsync();
    }

    protected override Task<TimeSpan> StepAsync()
    {
        if (_ended.Task.IsCompleted)
            return Task.FromResult(Timeout.InfiniteTimeSpan);
        if (_state.Server is not null)
        {
            RenewLeases();
            return Task.FromResult(LeasePlanner.RenewalInterval);
        }

        try
        {
            if (TryToAcceptFolders() is { } obstacle)
                Report(obstacle);
        }
        catch (Exception exception) when (IsExpected(exception))
        {
            Report($"the data folder can't be used: {exception.Message}");
        }

        return Task.FromResult(LeasePlanner.CheckInterval);
    }

    private async Task<AgentReply> ForwardAsync(AgentCall call, Supervisor server)
    {
        var reply = await server.AnswerAsync(call);
        var sharesFiles = _isolation is not null && _folders[0].Lease.FollowsExpiry;
        return sharesFiles && reply.Health is { } health
            ? reply with { Health = health with { SharesFiles = true } }
            : reply;
    }

    private void Report(string obstacle)
    {
        if (obstacle != _state.Obstacle)
            Pod.Log.Write("wait", obstacle);
        _state = _state with { Obstacle = obstacle };
    }

    /// <returns>The reason why the server has to wait; null if the folders were accepted.</returns>
    private string? TryToAcceptFolders()
    {
        if (OwnedFolder.ReadAssignment(Pod) is not { } assignment)
            return "the pod doesn't mount the Secret that says whose data folders it may use";

        // The folders are checked before the lease is taken, so that another deployment never takes the lease from the
        // owner.
        var configuration = ReadConfiguration();
        var misfits = _folders.SelectMany(folder => FolderRules.Unpermitted(folder.Read(), assignment, configuration));
        if (misfits.FirstOrDefault() is { } misfit)
        {
            ReleaseLeases();
            return $"no server starts, because {misfit.Reason}. Run redisinfra up: it says how to go on";
        }

        if (IsUndeclared(assignment))
            return "no server starts, because this pod isn't declared";
        if (!TryToAcquireLeases())
            return "another pod holds the lease of the data folder, so this server waits until that one has stopped";

        // The former holder may have changed the folders until a moment ago.
        if (!_folders.All(folder => TryToPrepare(folder, assignment, configuration)))
            return "the data folder has changed while its lease was acquired";
        if (_isolation?.Advance() is false)
            return "the former pod's lease has expired, so the files are being copied out of its reach";
        Accept();
        return null;
    }

    /// <summary>
    /// Whether somebody has added this pod to servers without replication. It must not claim a folder that has no
    /// owner yet, because all pods of a standalone server mount the same folder.
    /// </summary>
    private bool IsUndeclared(FolderAssignment assignment)
    {
        if (_kind != ServerKind.Server || assignment.Members.Count == 0)
            return false;
        var isDeclared = assignment.Members.Contains(Pod.Variable(PodLayout.Member));
        return !isDeclared && _folders.Any(folder => folder.ReadRecord().Value is null);
    }

    /// <summary>
    /// Acquires the leases in the order of the folders, so that two waiting pods never end up with one lease each.
    /// </summary>
    private bool TryToAcquireLeases()
    {
        var holdsAll = true;
        foreach (var folder in _folders)
            holdsAll &= folder.Lease.Advance(isFolderInUse: false, mayAcquire: holdsAll) != LeaseStep.Wait;
        return holdsAll;
    }

    private bool TryToPrepare(OwnedFolder folder, FolderAssignment assignment, ServerLimits configuration)
    {
        var report = folder.Read();
        var action = FolderRules.Decide(report, assignment, configuration);
        if (action == FolderAction.Discard)
        {
            Pod.Log.Write("discard", $"as the user has allowed, the old files were moved to {folder.SetDataAside()}");
            folder.Claim(assignment, needs: null);
        }
        else if (action == FolderAction.Adopt)
        {
            if (report.DataFiles is not null)
                Pod.Log.Write("adopt", $"as the user has allowed, the server starts on the files in {report.Path}");
            folder.Claim(assignment, FolderRules.NeedsAfterAdoption(report, assignment, configuration));
        }

        return action != FolderAction.Refuse;
    }

    /// <summary>
    /// Reads the declared limits. The version is left out, because it isn't known before the server runs. Redis itself
    /// refuses files that are too new.
    /// </summary>
    private ServerLimits ReadConfiguration()
    {
        if (_kind == ServerKind.Zookeeper)
            return new();
        var budget = Pod.Variable(PodLayout.MemoryBudget);
        var share = MemoryShare.Choose(budget, Pod.Access.Read("settings"), current: null);
        var settings = ConfigText.Settings(Pod.ReadMounted(PodLayout.Config));
        var databases = ConfigText.AmountOf(settings.GetValueOrDefault("databases", ""));
        return new()
        {
            MaxMemory = MemoryShare.MaxMemoryOf(budget, share),
            Databases = (int?)databases ?? ServerLimits.UsualDatabases,
        };
    }

    private void Accept()
    {
        _state = _state with { Server = _createSupervisor() };
        _accepted.SetResult();
    }

    private async Task SuperviseAsync()
    {
        await _accepted.Task;
        var server = _state.Server!;
        var recordKeeper = new RecordKeeper(Pod, _folders, server);
        await await Task.WhenAny(server.RunAsync(), Pod.RunInBackground(recordKeeper.RunAsync));
    }

    private void RenewLeases()
    {
        if (_folders.All(folder => folder.Lease.Advance(isFolderInUse: true, mayAcquire: true) != LeaseStep.StopServer))
            return;

        // The server is killed, because a graceful stop would save its data over the files of the new holder.
        Pod.Log.Write(
            "kill", "another pod has taken the lease of the data folder, so this server must not write any more");
        FindServerProcesses().ForEach(Pod.Processes.Kill);
        _ended.TrySetResult();
    }

    /// <summary>
    /// Saves the pod's history and releases the leases if no server runs. The kubelet normally stops the agent after
    /// the server. But a failed liveness probe stops only the agent, and then the leases must stay.
    /// </summary>
    private Task ReleaseAsync() => Pod.RunInBackground(() => ChangeAsync(() =>
    {
        if (FindServerProcesses().Count > 0)
            return Task.FromResult(false);

        Pod.Log.Write(EventNames.PodStop, "the pod stops, and its server has ended");
        _events?.TrySave();
        ReleaseLeases();
        return Task.FromResult(true);
    }));

    private void ReleaseLeases()
    {
        foreach (var folder in _folders)
            folder.Lease.Release();
    }

    private List<int> FindServerProcesses()
    {
        if (_kind == ServerKind.Zookeeper)
            return [.. new ZookeeperFiles(Pod).FindServers()];
        var process = StateFile.Read<ServerState>(Pod)?.Process;
        return Pod.Processes.IsRunning(process) ? [process.Id] : [];
    }

    /// <param name="Server">The supervisor of the server; null until the folders are accepted.</param>
    /// <param name="Obstacle">The reason why the folders aren't accepted yet.</param>
    private sealed record State(Supervisor? Server, string Obstacle);
}
