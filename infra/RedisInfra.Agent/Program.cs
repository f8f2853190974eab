using System.Globalization;
using RedisInfra.Agent;
using RedisInfra.Model.Agents;
using RedisInfra.Model.Backups;
using RedisInfra.Model.Servers;

switch (args)
{
    case [PodLayout.FolderCommand, var mount, var folder, var place]:
        return NfsFolder.Create(mount, folder, place);
    case [PodLayout.GateCommand]:
        Linux.CreatePipe(Pod.PathOf(PodLayout.Gate));
        return 0;
    case [PodLayout.LeaveCommand]:
        await File.WriteAllBytesAsync(Pod.PathOf(PodLayout.Leaving), []);
        return 0;
    case [BackupLayout.RunCommand]:
        return await BackupCommand.RunAsync(BackupRun.RunAsync);
    case [BackupLayout.CheckCommand]:
        return await BackupCommand.RunAsync(TargetCheck.RunAsync);
    case [BackupLayout.ListCommand]:
        return await BackupCommand.RunAsync(BackupCommand.ListAsync);
    case [BackupLayout.TestCommand, .. { Length: <= 1 } id]:
        return await BackupCommand.RunAsync(
            (settings, store) => TestRun.RunAsync(settings, store, id.FirstOrDefault()));
    case [BackupLayout.SendCommand, var digest, .. { Length: <= 1 } id]:
        return await BackupCommand.RunAsync((_, store) => SendRun.RunAsync(store, digest, id.FirstOrDefault()));
    case [BackupLayout.PlanCommand]:
        return await BackupCommand.RunAsync(RestoreRun.PlanAsync);
    case [BackupLayout.RestoreCommand]:
        return await BackupCommand.RunAsync(RestoreRun.RunAsync);
    case [PodLayout.InspectCommand]:
        return await RunAsync(new InspectionSupervisor());
    case [var command] when Enum.TryParse(command, ignoreCase: true, out ServerKind kind):
        Directory.CreateDirectory(Pod.PathOf(PodLayout.TlsFolder));
        Linux.CreatePipe(Pod.PathOf(PodLayout.Gate));
        // A test pod has the variables of the declared pod, but none of its volumes.
        var folders = kind == ServerKind.Trial ? [] : OwnedFolder.FindAll();
        return await RunAsync(
            folders.Count == 0 ? Supervise(kind) : new FolderSupervisor(kind, folders, () => Supervise(kind)));
    default:
        await Console.Error.WriteLineAsync(
            "This program only runs in the pods of RedisInfra: see docs/explanation/agent.md.");
        return 2;
}

static Supervisor Supervise(ServerKind kind)
{
    TimeSpan? hangTimeout = Environment.GetEnvironmentVariable(PodLayout.HangTimeout) is { } seconds
        ? TimeSpan.FromSeconds(int.Parse(seconds, CultureInfo.InvariantCulture)) : null;
    return kind switch
    {
        ServerKind.Proxy => new ProxySupervisor(hangTimeout ?? ServerPlanner.DefaultHangTimeout),
        ServerKind.Zookeeper => new ZookeeperSupervisor(hangTimeout ?? ServerPlanner.DefaultHangTimeout),
        ServerKind.Sentinel => new SentinelSupervisor(new Pod(kind)),
        ServerKind.Member => new MemberSupervisor(new Pod(kind), new ServerPlanner(hangTimeout)),
        ServerKind.Cluster => new NodeSupervisor(new Pod(kind), new ServerPlanner(hangTimeout)),
        _ => new ServerSupervisor(new Pod(kind), new ServerPlanner(hangTimeout)),
    };
}

static async Task<int> RunAsync(Supervisor supervisor)
{
    Log.Write("begin", $"this is version {typeof(Supervisor).Assembly.GetName().Version?.ToString(3)} of the agent");
    // If one of them ends or fails, the kubelet starts the agent again, and the server doesn't notice.
    await await Task.WhenAny(
        new Calls(supervisor).ListenAsync(), new Probes(supervisor).ListenAsync(), supervisor.RunAsync(),
        ReturnMemoryAsync());
    return 1;
}

// The runtime would keep what it has needed for a burst of calls or a failover.
static async Task ReturnMemoryAsync()
{
    using var timer = new PeriodicTimer(TimeSpan.FromSeconds(30));
    while (await timer.WaitForNextTickAsync())
        GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
}
