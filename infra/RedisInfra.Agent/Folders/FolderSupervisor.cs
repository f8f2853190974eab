using System.Runtime.InteropServices;
using RedisInfra.Model.Agents;
using RedisInfra.Model.Changes;
using RedisInfra.Model.Folders;
using RedisInfra.Model.Servers;

namespace RedisInfra.Agent;

/// <summary>
/// Stands before the supervisor of a server whose data folders outlive the pod (ADR 0031). That supervisor is only
/// created when the folders fit and their leases are held, so it never reads or changes the files of another server.
/// </summary>
internal sealed class FolderSupervisor : Supervisor
{
    private static readonly TimeSpan s_releaseTimeout = TimeSpan.FromSeconds(5);

    private readonly ServerKind _kind;
    private readonly IReadOnlyList<OwnedFolder> _folders;
    private readonly Func<Supervisor> _createSupervisor;
    private readonly TaskCompletionSource _accepted = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private Supervisor? _server;
    private string _obstacle = "the agent has just started";

    public FolderSupervisor(ServerKind kind, IReadOnlyList<OwnedFolder> folders, Func<Supervisor> createSupervisor)
    {
        _kind = kind;
        _folders = folders;
        _createSupervisor = createSupervisor;
        // After a restart of the agent alone, the server must stay ready even if its volume hangs.
        if (FindServerProcesses().Count > 0)
            Accept();
    }

    public override AgentStatus Status => _server?.Status ?? new(false, _obstacle);

    public override Task MayStop => _server?.MayStop ?? Task.CompletedTask;

    public override TimeSpan StopWithin => _server?.StopWithin ?? base.StopWithin;

    /// <summary>Ends when a lease is lost, or when the kubelet stops the agent.</summary>
    public override async Task RunAsync()
    {
        var terminated = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var signal = PosixSignalRegistration.Create(PosixSignal.SIGTERM, context =>
        {
            context.Cancel = true;
            terminated.TrySetResult();
        });
        await await Task.WhenAny(Task.Run(base.RunAsync), SuperviseAsync(), _ended.Task, terminated.Task);
        if (terminated.Task.IsCompleted)
            await ReleaseAsync().WaitAsync(s_releaseTimeout).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>Never wakes the own loop: each of its steps counts towards the expiry of another pod's lease.</summary>
    public override void Wake() => _server?.Wake();

    public override Task<AgentReply> AnswerAsync(AgentCall call)
    {
        if (call is AgentCall.DescribeFolders)
            return OwnedFolder.DescribeAsync(_folders, areAccepted: _server is not null);
        if (_server is not null)
            return _server.AnswerAsync(call);
        return call is AgentCall.GetStatus
            ? base.AnswerAsync(call)
            : Task.FromResult(new AgentReply(AgentOutcome.NoServer, _obstacle));
    }

    public override Task<byte[]>? RespondAsync(string path, CancellationToken token) =>
        _server?.RespondAsync(path, token);

    protected override Task<TimeSpan> StepAsync()
    {
        if (_ended.Task.IsCompleted)
            return Task.FromResult(Timeout.InfiniteTimeSpan);
        if (_server is not null)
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

    private void Report(string obstacle)
    {
        if (obstacle != _obstacle)
            Log.Write("wait", obstacle);
        _obstacle = obstacle;
    }

    /// <returns>The reason why the server has to wait; null if the folders were accepted.</returns>
    private string? TryToAcceptFolders()
    {
        if (OwnedFolder.ReadAssignment() is not { } assignment)
            return "the pod doesn't mount the Secret that says whose data folders it may use";

        // Before the lease, so that a stranger never takes it from the owner.
        var configuration = ReadConfiguration();
        var misfits = _folders.SelectMany(folder => FolderRules.Unpermitted(folder.Read(), assignment, configuration));
        if (misfits.FirstOrDefault() is { } misfit)
        {
            ReleaseLeases();
            return $"no server starts, because {misfit.Reason}. Run redisinfra up: it says how to go on";
        }

        if (!TryToAcquireLeases())
            return "another pod holds the lease of the data folder, so this server waits until that one has stopped";

        // The former holder may have changed the folders until a moment ago.
        if (!_folders.All(folder => TryToPrepare(folder, assignment, configuration)))
            return "the data folder has changed while its lease was acquired";
        Accept();
        return null;
    }

    /// <summary>In the order of the folders, so that two waiting pods never end up with one lease each.</summary>
    private bool TryToAcquireLeases()
    {
        var holdsAll = true;
        foreach (var folder in _folders)
            holdsAll &= folder.Lease.Advance(isFolderInUse: false, mayAcquire: holdsAll) != LeaseStep.Wait;
        return holdsAll;
    }

    private static bool TryToPrepare(OwnedFolder folder, FolderAssignment assignment, DeclaredServers configuration)
    {
        var report = folder.Read();
        var action = FolderRules.Decide(report, assignment, configuration);
        if (action == FolderAction.Discard)
        {
            Log.Write("discard", $"as the user has allowed, the old files were moved to {folder.SetDataAside()}");
            folder.Claim(assignment, needs: null);
        }
        else if (action == FolderAction.Adopt)
        {
            if (report.DataFiles is not null)
                Log.Write("adopt", $"as the user has allowed, the server starts on the files in {report.Path}");
            folder.Claim(assignment, FolderRules.NeedsAfterAdoption(report, assignment, configuration));
        }

        return action != FolderAction.Refuse;
    }

    /// <summary>The version isn't known before the server runs. Redis itself refuses files that are too new.</summary>
    private DeclaredServers ReadConfiguration()
    {
        if (_kind == ServerKind.Zookeeper)
            return new();
        var settings = ConfigText.Settings(File.ReadAllText(Pod.PathOf(PodLayout.Config)));
        var databases = DeclaredServers.AmountOf(settings.GetValueOrDefault("databases", ""));
        return new()
        {
            MaxMemory = DeclaredServers.AmountOf(settings.GetValueOrDefault("maxmemory", "")) ?? 0,
            Databases = (int?)databases ?? DeclaredServers.UsualDatabases,
        };
    }

    private void Accept()
    {
        _server = _createSupervisor();
        _accepted.SetResult();
    }

    private async Task SuperviseAsync()
    {
        await _accepted.Task;
        await await Task.WhenAny(_server!.RunAsync(), Task.Run(new RecordKeeper(_folders, _server).RunAsync));
    }

    private void RenewLeases()
    {
        if (_folders.All(folder => folder.Lease.Advance(isFolderInUse: true, mayAcquire: true) != LeaseStep.StopServer))
            return;

        // A server that is asked to stop would save its data over the files of the new holder.
        Log.Write("kill", "another pod has taken the lease of the data folder, so this server must not write any more");
        FindServerProcesses().ForEach(Linux.Kill);
        _ended.TrySetResult();
    }

    /// <summary>
    /// The kubelet stops the agent after the server. But a failed liveness probe stops only the agent, and then the
    /// lease must stay.
    /// </summary>
    private Task ReleaseAsync() => Task.Run(() => ChangeAsync(() =>
    {
        _ended.TrySetResult();
        if (FindServerProcesses().Count == 0)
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
            return [.. ZookeeperFiles.FindServers()];
        var process = StateFile.Read(StateFile.Default.ServerState)?.Process;
        return Processes.Runs(process) ? [process!.Id] : [];
    }
}
