using RedisInfra.Agent.Adapters;
using RedisInfra.Agent.Events;
using RedisInfra.Agent.Events.Planning;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers;
using RedisInfra.Agent.Storage;
using RedisInfra.Contract.Events;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Agent.Tests.Events;

/// <summary>The history of a pod, with real files.</summary>
public sealed class EventFileTests : IDecisionLog, IDisposable
{
    private static readonly RoleChange s_failover = RoleChange.Failover("b", "a", PromotionCauses.Unreachable);

    private readonly string _root = Directory.CreateTempSubdirectory("redisinfra-events-").FullName;

    private string OnVolume => $"{_root}/data/.redisinfra/{EventFile.Name}";

    public void Dispose() => Directory.Delete(_root, recursive: true);

    void IDecisionLog.Write(string decision, string reason, IReadOnlyList<Diagnostic>? diagnostics)
    {
    }

    [Fact]
    public async Task Agent_Restarted_KnowsTheRoleAndTheLastFailover()
    {
        var folder = Directory.CreateDirectory(_root + PodLayout.RunFolder).FullName;
        var first = CreatePod();
        _ = EventFile.KeepInPodAsync(first);
        first.Events.NoteRole(s_failover);
        await UntilSavedAsync($"{folder}/{EventFile.Name}", "b replaced a");

        var second = CreatePod();
        _ = EventFile.KeepInPodAsync(second);
        await UntilSavedAsync($"{folder}/{EventFile.Name}", EventNames.AgentRestart);

        Assert.Equal(first.Events.MasterSince, second.Events.MasterSince);
        Assert.Contains($"\n{AgentMetrics.Failovers} 1\n", first.Events.Metrics());
        Assert.Contains($"\n{AgentMetrics.Failovers} 0\n", second.Events.Metrics());
        Assert.DoesNotContain($"\n{AgentMetrics.LastFailover} 0\n", second.Events.Metrics());
    }

    [Theory]
    [InlineData("b", null, true)]
    [InlineData("another-member", null, false)]
    [InlineData("b", "{\"owner\":\"/b\"}", false)]
    [InlineData("b", "\0\0", false)]
    public async Task Pod_Replaced_OnlyContinuesItsOwnIntactHistory(string member, string? damage, bool isContinued)
    {
        var first = CreatePod();
        first.Events.NoteRole(s_failover);
        _ = KeepOnVolumeAsync(first, LeaseFolder(first));
        await UntilSavedAsync(OnVolume, "b replaced a");
        if (damage is not null)
            await File.WriteAllTextAsync(OnVolume, damage);

        var second = CreatePod(member);
        second.Log.Write("fence", "in the second pod");
        var folder = LeaseFolder(second);
        _ = KeepOnVolumeAsync(second, folder);
        await UntilSavedAsync(OnVolume, "in the second pod");

        Assert.Equal(isContinued, second.Events.History.Events.Any(entry => entry.Kind == EventKind.Failover));
        Assert.Null(second.Events.MasterSince);
        Assert.Null(folder.Read().DataFiles);
        Assert.Equal("", new DataFolder(second).Fingerprint);
    }

    [Fact]
    public async Task Volume_Hangs_BlocksNoDecisionAndIsReported()
    {
        var pod = CreatePod();
        var folder = LeaseFolder(pod);
        // Opening a named pipe blocks until somebody opens its other end.
        SystemCalls.CreatePipe(OnVolume);
        _ = KeepOnVolumeAsync(pod, folder);
        await UntilAsync(() => pod.Events.VolumeProblem == "the volume doesn't answer");

        pod.Events.NoteRole(s_failover);

        Assert.Single(pod.Events.History.Events);
        // An exclusive lock could make the blocked read fail, and its next attempt would block again.
        await File.Open(OnVolume, FileMode.Open, FileAccess.Write, FileShare.ReadWrite).DisposeAsync();
        await UntilAsync(() => pod.Events.VolumeProblem is null);
        await UntilSavedAsync(OnVolume, "b replaced a");
    }

    [Fact]
    public async Task Folder_WithoutTheLease_IsNotWritten()
    {
        var pod = CreatePod();
        var folder = LeaseFolder(pod);
        folder.Lease.Release();

        _ = KeepOnVolumeAsync(pod, folder);

        await UntilAsync(() => pod.Events.VolumeProblem?.Contains("lease") is true);
        Assert.False(File.Exists(OnVolume));
    }

    private static Task KeepOnVolumeAsync(Pod pod, OwnedFolder folder) =>
        new VolumeEventFile(pod, folder).KeepAsync();

    private static OwnedFolder LeaseFolder(Pod pod)
    {
        var folder = OwnedFolder.FindAll(pod)[0];
        folder.Lease.Advance(isFolderInUse: true, mayAcquire: true);
        return folder;
    }

    private static Task UntilSavedAsync(string path, string text) =>
        UntilAsync(() => File.Exists(path) && File.ReadAllText(path).Contains(text));

    private static async Task UntilAsync(Func<bool> condition)
    {
        var wait = new Wait("the history", TimeSpan.FromSeconds(60), Pod.CheckInterval, TimeProvider.System);
        Assert.True(await wait.TryUntilAsync(condition, CancellationToken.None));
    }

    private Pod CreatePod(string member = "b") => new(name => name switch
    {
        "POD_ROOT" => _root,
        PodLayout.OwnedFolders => PodLayout.DataFolder,
        PodLayout.Member => member,
        PodLayout.PodUid => "uid",
        _ => null,
    })
    {
        Time = TimeProvider.System,
        Files = new DiskFiles(),
        Processes = new LinuxProcesses(),
        Network = new SocketNetwork(),
        Log = new EventRecorder(TimeProvider.System, this),
    };
}
