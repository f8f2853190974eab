using RedisInfra.Agent;
using RedisInfra.Agent.Adapters;
using RedisInfra.Agent.Backups;
using RedisInfra.Agent.Events;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Storage;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Info;

var pod = CurrentPod.Instance;
switch (args)
{
    case [PodLayout.FolderCommand, var mount, var folder, var location]:
        return NfsFolder.Create(mount, folder, location);
    case [PodLayout.NfsCheckCommand, var trial]:
        return NfsTrial.Run(trial);
    case [PodLayout.GateCommand]:
        SystemCalls.CreatePipe(pod.PathOf(PodLayout.Gate));
        HostsFile.Create(pod);
        return 0;
    case [PodLayout.LeaveCommand]:
        pod.Files.WriteEmpty(pod.PathOf(PodLayout.Leaving));
        return 0;
    case [BackupLayout.RunCommand]:
        return await BackupCommand.RunAsync(BackupRun.RunAsync);
    case [BackupLayout.CheckCommand]:
        return await BackupCommand.RunAsync(BackupStorageCheck.RunAsync);
    case [BackupLayout.ListCommand]:
        return await BackupCommand.RunAsync(BackupCommand.ListAsync);
    case [BackupLayout.TestCommand, .. { Length: <= 1 } id]:
        return await BackupCommand.RunAsync(
            (settings, store) => TestRun.RunAsync(settings, store, id.FirstOrDefault()));
    case [BackupLayout.SendCommand, var digest, .. { Length: <= 1 } id]:
        return await BackupCommand.RunAsync((_, store) => SendRun.RunAsync(store, digest, id.FirstOrDefault()));
    case [BackupLayout.HoldCommand]:
        return await BackupCommand.RunAsync(RetentionRun.CheckHoldsAsync);
    case [BackupLayout.ReleaseCommand, .. { Length: <= 1 } id]:
        return await BackupCommand.RunAsync(
            (settings, store) => RetentionRun.ReleaseAsync(settings, store, id.FirstOrDefault()));
    case [BackupLayout.DeleteCommand, var id, .. ([] or [BackupLayout.Force]) and var flags]:
        return await BackupCommand.RunAsync(
            (settings, store) => RetentionRun.DeleteAsync(settings, store, id, isForced: flags is not []));
    case [BackupLayout.DeleteForeignCommand, var origin]:
        return await BackupCommand.RunAsync(
            (settings, store) => RetentionRun.DeleteForeignAsync(settings, store, origin));
    case [BackupLayout.PlanCommand]:
        return await BackupCommand.RunAsync(RestoreRun.PlanAsync);
    case [BackupLayout.RestoreCommand]:
        return await BackupCommand.RunAsync(RestoreRun.RunAsync);
    case [BackupLayout.UndoFlushCommand]:
        return await BackupCommand.RunAsync(RestoreRun.UndoFlushAsync);
    case [PodLayout.InspectCommand]:
        return await RunAsync(pod, new InspectionSupervisor(pod));
    case [var command] when Enum.TryParse(command, ignoreCase: true, out ServerKind kind):
        pod.Files.CreateFolder(pod.PathOf(PodLayout.TlsFolder));
        SystemCalls.CreatePipe(pod.PathOf(PodLayout.Gate));
        return await RunAsync(pod, Supervisors.Create(pod, kind));
    default:
        await Console.Error.WriteLineAsync("This program only runs in the pods of RedisInfra.");
        return 2;
}

static async Task<int> RunAsync(Pod pod, Supervisor supervisor)
{
    pod.Log.Write("begin", "the agent has started");
    // The history comes first, because the supervisor compares its server's role with the role in the history.
    List<Task> tasks = [EventFile.KeepInPodAsync(pod)];
    if (supervisor is FolderSupervisor folders)
        tasks.Add(folders.KeepEventsAsync());
    tasks.AddRange(
        new Calls(pod, supervisor).ListenAsync(), new Probes(pod, supervisor).ListenAsync(), supervisor.RunAsync(),
        ReturnMemoryAsync());

    // If one of these tasks ends or fails, the kubelet restarts the agent, and the server doesn't notice.
    await await Task.WhenAny(tasks);
    return 1;
}

// Without these collections, the runtime would keep the memory that it needed for a burst of calls or a failover.
static async Task ReturnMemoryAsync()
{
    using var timer = new PeriodicTimer(TimeSpan.FromSeconds(30));
    while (await timer.WaitForNextTickAsync())
        GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
}
