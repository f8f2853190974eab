using Redis.Tests.Harness;
using RedisInfra.Agent.Storage.Planning;
using RedisInfra.Components;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Storage;
using RedisInfra.Redis.Resp;

namespace Redis.Tests.Storage;

/// <summary>Two pods with real agents and servers that have the same data folder.</summary>
public sealed partial class FolderTests : AgentTest
{
    private const int Sigterm = 15;

    private static readonly FolderAssignment s_assignment = new(new("cluster-1", "prod", "cache"), "installation-1");

    public FolderTests() => Assign(Pod, s_assignment);

    /// <summary>A list of the folder can overlap with a renewal, and then has both names.</summary>
    private string Lease => Path.GetFileName(Directory.GetFiles($"{Pod.Store}/.redisinfra/lease")[0]);

    [Fact]
    [Trait("Category", "Default")]
    public async Task SecondPod_WaitsThroughARestartOfTheFirstAgent_AndStartsWhenTheFirstHasStopped()
    {
        await StartWithKeyAsync();
        await using var second = await CreateSecondAsync(s_assignment);
        await second.UntilLoggedAsync("another pod holds the lease", Deadline);

        // As after a failed liveness probe.
        await TerminateAgentAsync(Pod);
        await Pod.StartAgentAsync(Deadline);
        Assert.Equal("OK", await AskAsync("SET", "key", "later"));
        Assert.False(await second.IsReadyAsync(Deadline));

        await StopAsync(Pod);
        await second.UntilReadyAsync(true, Deadline);
        Assert.Equal("later", await GetAsync(second));
    }

    [Fact]
    public async Task SecondPod_FirstAgentIsDownUntilTheLeaseExpires_TakesIt_AndTheFirstServerIsStopped()
    {
        await StartWithKeyAsync();
        Pod.Agent!.Kill();
        await using var second = await CreateSecondAsync(s_assignment);
        await second.UntilReadyAsync(true, Deadline);

        using var agent = Pod.LaunchAgent("server");

        await Pod.Server!.WaitForExitAsync(Deadline);
        await agent.WaitForExitAsync(Deadline);
        Assert.Contains("another pod has taken the lease", Pod.Log);
        Assert.Equal("value", await GetAsync(second));
    }

    [Fact]
    public async Task SecondPod_SomebodyDeletesTheLease_LeavesItToTheFirst()
    {
        await StartWithKeyAsync();
        await using var second = await CreateSecondAsync(s_assignment);
        await second.UntilLoggedAsync("another pod holds the lease", Deadline);
        var folder = $"{Pod.Store}/.redisinfra/lease";

        Directory.Move(folder, $"{Pod.Store}/removed");

        await Pod.UntilAsync(() => Task.FromResult(Directory.Exists(folder)), Deadline);
        Assert.Equal(Pod.Environment[PodLayout.PodUid], LeasePlanner.HolderOf(Lease));
    }

    [Fact]
    public async Task SecondPod_FirstServerHangs_NeverGetsTheLease()
    {
        await StartWithKeyAsync();
        await using var second = await CreateSecondAsync(s_assignment);
        var sleeping = AskAsync("DEBUG", "SLEEP", "15");

        var renewals = new HashSet<string>();
        await Pod.UntilAsync(() => Task.FromResult(renewals.Add(Lease) && renewals.Count > 13), Deadline);

        Assert.Equal("OK", await sleeping);
        Assert.Single(renewals.Select(LeasePlanner.HolderOf).Distinct());
        Assert.False(await second.IsReadyAsync(Deadline));
    }

    [Theory]
    [InlineData("staging", "cache-0", "installation-1", "belongs to cache-0 of the deployment prod/cache")]
    [InlineData("prod", "cache-1", "installation-1", "belongs to cache-0 of the deployment prod/cache")]
    [InlineData("prod", "cache-0", "installation-2", "has data of the installation installation-1")]
    public async Task SecondPod_FolderIsNotItsOwn_StartsNoServer_AlsoAfterTheFirstHasStopped(
        string @namespace, string member, string installation, string reason)
    {
        await StartWithKeyAsync();
        var assignment = new FolderAssignment(s_assignment.Owner with { Namespace = @namespace }, installation);
        await using var second = await CreateSecondAsync(assignment, member);
        Assert.True((await DescribeAsync(second)).IsInUse);

        await StopAsync(Pod);

        var folder = await DescribeAsync(second);
        Assert.False(folder.IsInUse || folder.IsAccepted);
        Assert.Contains(reason, (await second.CallAsync(new AgentCall.Describe(), Deadline)).Message);
        Assert.Equal(LeasePlanner.Nobody, LeasePlanner.HolderOf(Lease));
    }

    [Fact]
    public async Task SecondPod_IsNotDeclaredAndComesFirst_LeavesTheEmptyFolderToTheDeclaredPod()
    {
        await using var second = await CreateSecondAsync(s_assignment with { Members = ["cache-0"] }, "cache-1");
        await second.UntilLoggedAsync("this pod isn't declared", Deadline);

        await StartWithKeyAsync();

        var reply = await second.CallAsync(new AgentCall.CheckHealth(), Deadline);
        Assert.True(reply is { Outcome: AgentOutcome.Done, Status.IsReady: false, Health.Info: "" });
    }

    [Theory]
    [InlineData(FolderAction.Adopt, "value")]
    [InlineData(FolderAction.Discard, "")]
    public async Task Pod_FilesWithoutARecord_StartsOnlyWithAPermit(FolderAction action, string expected)
    {
        Pod.Seed(["SET|key|value"]);
        await Pod.CreateAsync(new RedisPersistence(), Deadline);
        await Pod.UntilLoggedAsync("no record of its owner", Deadline);

        var permit = new FolderPermit(FolderRules.IdOf(await DescribeAsync(Pod)), MisfitKind.NoRecord, action, "code");
        WriteAssignment(Pod, s_assignment with { Permits = [permit] });

        await Pod.UntilReadyAsync(true, Deadline);
        Assert.Equal(expected, await GetAsync(Pod));
        var kept = Directory.GetDirectories(Pod.Store, "discarded-*").SelectMany(Directory.GetDirectories);
        Assert.Equal(action == FolderAction.Discard, kept.Any());
    }

    [Fact]
    public async Task Pod_DataNeedsMoreMemory_StartsNoServer()
    {
        await StartAsync();
        await AskAsync("EVAL", "for i = 1, 500 do redis.call('SETRANGE', i, 40000, 'x') end", "0");
        await Pod.UntilAsync(async () => (await DescribeAsync(Pod)).Record?.Needs?.Keys == 500, Deadline);
        await StopAsync(Pod);

        Pod.Budget = "maxmemory 9mb";
        await Pod.CreateAsync(new RedisPersistence(), Deadline);

        await Pod.UntilLoggedAsync("the folder has 500 keys", Deadline);
        Assert.False(await Pod.IsReadyAsync(Deadline));
    }

    [Fact]
    public async Task Inspection_OfAWholeExport_DescribesTheFolderOfEachMember()
    {
        await StartWithKeyAsync();
        await using var inspection = new LocalPod();
        Directory.CreateSymbolicLink($"{inspection.Store}/cache-0", Pod.Store);
        Directory.CreateDirectory($"{inspection.Store}/cache-1");
        Directory.CreateDirectory(inspection.PathOf(PodLayout.RunFolder));
        inspection.MountAgent();
        inspection.Mount();
        await inspection.StartAgentAsync(PodLayout.InspectCommand, Deadline);

        var call = new AgentCall.DescribeFolders { Members = ["cache-0", "cache-1", "cache-2"] };
        var folders = (await inspection.CallAsync(call, Deadline)).Folders!;

        Assert.Equal((await DescribeAsync(Pod)).Record?.Id, folders[0].Record!.Id);
        Assert.True(folders[0] is { Member: "cache-0", Path: "/data", IsInUse: true, DataFiles: not null });
        Assert.Equal([new("cache-1", "/data"), new("cache-2", "/data")], folders.Skip(1));
    }

    [Fact]
    public async Task Pod_RecordAndLeaseAreDeleted_WritesThemAgain()
    {
        await StartWithKeyAsync();

        Directory.Move($"{Pod.Store}/.redisinfra", $"{Pod.Store}/removed");

        await Pod.UntilAsync(async () => (await DescribeAsync(Pod)).Record is not null, Deadline);
        Assert.Equal("value", await GetAsync(Pod));
    }

    [Fact]
    public async Task EmptyFolder_RecordIsUnreadable_IsOnlyClaimedIfTheRecordIsTorn()
    {
        var record = $"{Directory.CreateDirectory($"{Pod.Store}/.redisinfra")}/owner.json";
        await File.WriteAllTextAsync(record, """{"format":2}""", Deadline);
        await Pod.CreateAsync(new RedisPersistence(), Deadline);
        await Pod.UntilLoggedAsync("owner has format 2, which needs a newer version", Deadline);

        await File.WriteAllTextAsync(record, "{", Deadline);

        await Pod.UntilReadyAsync(true, Deadline);
    }

    private static void Assign(LocalPod pod, FolderAssignment assignment, string member = "cache-0")
    {
        pod.Environment[PodLayout.OwnedFolders] = PodLayout.DataFolder;
        pod.Environment[PodLayout.Member] = member;
        pod.Environment[PodLayout.PodNamespace] = assignment.Owner.Namespace;
        pod.Environment[PodLayout.PodUid] = $"{Guid.NewGuid()}";
        WriteAssignment(pod, assignment);
    }

    private static void WriteAssignment(LocalPod pod, FolderAssignment assignment)
    {
        var folder = Directory.CreateDirectory(pod.PathOf(PodLayout.AssignmentFolder)).FullName;
        var json = Document.Write(assignment);
        File.WriteAllText($"{folder}/{PodLayout.Assignment}", json);
    }

    private async Task StartWithKeyAsync()
    {
        await StartAsync();
        Assert.Equal("OK", await AskAsync("SET", "key", "value"));
    }

    private async Task<LocalPod> CreateSecondAsync(FolderAssignment assignment, string member = "cache-0")
    {
        var second = new LocalPod();
        Directory.CreateSymbolicLink(second.PathOf(PodLayout.DataFolder), Pod.Store);
        Assign(second, assignment, member);
        await second.CreateAsync(new RedisPersistence(), Deadline);
        return second;
    }

    /// <summary>As the kubelet does: first the server, then the agent.</summary>
    private async Task StopAsync(LocalPod pod)
    {
        Assert.Equal(0, Signals.Kill(pod.Server!.Id, Sigterm));
        await pod.Server.WaitForExitAsync(Deadline);
        await TerminateAgentAsync(pod);
    }

    private async Task TerminateAgentAsync(LocalPod pod)
    {
        Assert.Equal(0, Signals.Kill(pod.Agent!.Id, Sigterm));
        await pod.Agent.WaitForExitAsync(Deadline);
    }

    private async Task<FolderReport> DescribeAsync(LocalPod pod) =>
        Assert.Single((await pod.CallAsync(new AgentCall.DescribeFolders(), Deadline)).Folders!);

    private async Task<string> GetAsync(LocalPod pod) =>
        (await pod.SendAsync(Deadline, RespCommand.Create("GET", "key")))[0].Text;
}
