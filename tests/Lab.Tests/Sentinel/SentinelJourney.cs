using System.Diagnostics;
using System.Text.Json;
using Lab.Tests.Security;
using RedisInfra.Agent.Events.Planning;
using RedisInfra.Contract.Pods;

namespace Lab.Tests.Sentinel;

/// <summary>
/// The example sentinel-in-memory. Its keys are only in memory, so any wrong step loses them for good. A webhook
/// changes all its pods, which RedisInfra must not take for drift.
/// </summary>
public sealed class SentinelJourney(Journey.State state) : Journey(state)
{
    private const string Name = "backend";
    private const int Members = 3;
    private const int Keys = 400;

    /// <summary>Other tests use the lower node ports at the same time.</summary>
    private const int NodePort = 30060;

    /// <summary>The writes that a master may have acknowledged and not yet sent to a replica.</summary>
    private const int NotReplicated = 100;
    private static readonly TimeSpan s_failover = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan s_pauseOfWriters = TimeSpan.FromMilliseconds(15);

    private LiveSet Set => new(Project, Name);

    [Step]
    public async Task Example_Deployed_HasInternalLoadBalancersMetricsAndReadsFromReplicas()
    {
        (await Project.RunAsync("status")).Succeeded();
        foreach (var name in new[] { Name, $"{Name}-read", $"{Name}-sentinel" })
        {
            var service = (await Project.GetAsync("Service", name))!;
            var annotations = service["metadata"]!["annotations"]!;
            Assert.Equal("LoadBalancer", (string?)service["spec"]!["type"]);
            Assert.Equal("true", (string?)annotations["service.beta.kubernetes.io/aws-load-balancer-internal"]);
        }

        await Project.HasKeysInMetricsAsync(Name, $"{Name}-0");
        Assert.Matches(
            $"redis_sentinel_master_status{{master_address=\"[^\"]+\",master_name=\"{Name}\",master_status=\"ok\"}} 1",
            await Project.MetricsAsync(Name, $"{Name}-sentinel-0"));

        await using var reader = await Set.ConnectAsync($"{Name}-read");
        await reader.HasAllAsync("key", Keys);
        Assert.Contains("role:slave", await reader.SaysAsync("INFO", "replication"));
    }

    [Step]
    public async Task Users_OfMembersAndSentinels_MayOnlyDoWhatTheirRulesAllow()
    {
        await using var member = await Set.ConnectAsUserAsync("app");
        await using var sentinel = await Set.ConnectToSentinelsAsUserAsync("app");

        Assert.Equal("OK", await member.SaysAsync("SET", "user", "is known"));
        Assert.StartsWith("NOPERM", await member.SaysAsync("FLUSHALL"));
        Assert.NotNull(await sentinel.AskAsync("SENTINEL", "GET-MASTER-ADDR-BY-NAME", Name));
        Assert.StartsWith("NOPERM", await sentinel.SaysAsync("SENTINEL", "FAILOVER", Name));
    }

    [Step]
    public async Task Master_IsCutOff_IsReplacedAndReturnsAsAReplica()
    {
        await using var application = await ClientApp.InsideAsync(Project, Name, s_pauseOfWriters);
        await using var bySentinels = await ClientApp.InsideAsync(Project, $"{Name}/sentinel", s_pauseOfWriters);
        var master = await Set.MasterAsync();

        await using (await PodFaults.CutLinkAsync(await Project.UidAsync(master)))
        {
            await Set.AnotherMasterAsync(master);
            // This has no time limit: without a proxy, StackExchange.Redis is slow to give up a hung master.
            await HasItsKeysAsync(bySentinels, mayBeLost: NotReplicated);
        }

        var longestWait = await RecoversAsync(application, mayBeLost: NotReplicated);
        Assert.NotEqual(master, await Set.MasterAsync());
        TimeLimitException.ThrowIfOver(s_failover, longestWait, "a write");
    }

    [Step]
    public async Task Master_IsKilled_IsReplacedAndTheEventsSayWhy()
    {
        await using var application = await ClientApp.InsideAsync(Project, Name, s_pauseOfWriters);
        var master = await Set.MasterAsync();

        PodFaults.KillProcess(await Project.UidAsync(master));

        await Set.AnotherMasterAsync(master);
        await RecoversAsync(application, mayBeLost: NotReplicated);
        await WasReplacedAsync(master, PromotionCauses.ServerEnded);
    }

    [Step]
    public async Task Master_IsBlockedByAScript_LosesNoWriteAndIsNotRestarted()
    {
        // The script writes first, so that SCRIPT KILL can't end it.
        const string Script = "local function now() return tonumber(redis.call('TIME')[1]) end "
            + "redis.call('INCR', 'runs') local start = now() while now() - start <= 20 do end";
        await using var application = await ClientApp.InsideAsync(Project, Name, s_pauseOfWriters);
        var starts = await Project.PodStartsAsync();
        var clock = Stopwatch.StartNew();

        // The script's connection is closed if its server becomes a replica.
        await Project.RedisAsync(await Set.MasterAsync(), $"EVAL \"{Script}\" 0 || true");

        Assert.True(clock.Elapsed >= TimeSpan.FromSeconds(20), $"The script has ended after {clock.Elapsed}.");
        await RecoversAsync(application);
        Assert.Equal(starts, await Project.PodStartsAsync());
    }

    [Step]
    public async Task Master_PodIsDeleted_SwitchesOverFirst()
    {
        await using var application = await ClientApp.OutsideAsync(Project, $"{Name}/external", s_pauseOfWriters);
        var master = await Set.MasterAsync();

        await Project.DeletePodsAsync(master);

        var longestWait = await RecoversAsync(application);
        await WasReplacedAsync(master, PromotionCauses.PodStops);
        TimeLimitException.ThrowIfOver(s_failover, longestWait, "a write");
    }

    [Step]
    [Trait("Category", "Soak")]
    public async Task Master_PodIsDeletedTenTimes_AlwaysSwitchesOverFirst()
    {
        for (var round = 0; round < 10; round++)
            await Master_PodIsDeleted_SwitchesOverFirst();
    }

    [Step]
    public async Task Members_AreAllDrained_LoseNoWrite()
    {
        await using var application = await ClientApp.InsideAsync(Project, $"{Name}/sentinel", s_pauseOfWriters);

        // Like kubectl drain, this asks for all evictions at once, and only the budget orders them.
        await Task.WhenAll((await MembersAsync()).Select(Project.EvictAsync));

        await RecoversAsync(application);
    }

    [Step]
    public async Task SwitchoverAndRestart_UnderWrites_LoseNothing()
    {
        await using var application = await ClientApp.InsideAsync(Project, Name, s_pauseOfWriters);

        (await Project.RunAsync("switchover", Name, "--yes")).Succeeded().Says("is the master now");
        (await Project.RunAsync("status")).Succeeded();
        var master = await Set.MasterAsync();
        var uid = await Project.UidAsync(master);
        (await Project.RunAsync("restart", Name, master, "--yes")).Succeeded();

        (await Project.RunAsync("status")).Succeeded();
        await HasItsKeysAsync(application);
        Assert.NotEqual(uid, await Project.UidAsync(master));
        (await Project.RunAsync("connect", Name, "--", "ROLE")).Succeeded().Says("master");
    }

    /// <summary>A deleted pod would stop anyway, and a replica without the last writes could be elected.</summary>
    [Step]
    public async Task Up_SwitchoverFails_KeepsTheMaster_AndOneOfTwoLaterRunsContinues()
    {
        await using var application = await ClientApp.InsideAsync(Project, Name, s_pauseOfWriters);
        var before = await MembersAsync();
        var master = await Set.MasterAsync();
        var uid = await Project.UidAsync(master);
        Project.Set($"{Name}.config.databases", "32");

        // Replication goes on, so the replicas stay ready, as in the first seconds of a real partition.
        CliResult stopped;
        await using (await PodFaults.BlockPortsAsync(uid, PodLayout.PeerPort, PodLayout.ServerPort))
            stopped = await Project.UpAsync();

        Assert.Equal(uid, await Project.UidAsync(master));
        stopped.Failed($"RI4678 {master}");
        var preview = (await Project.RunAsync("preview")).Succeeded();
        Assert.Matches($"restart order: {master}[^,;]*;", preview.Output);

        var runs = await Task.WhenAll(Project.UpAsync(), Project.UpAsync());

        runs.MinBy(run => run.Exit)!.Succeeded();
        runs.MaxBy(run => run.Exit)!.Failed("RI5002");
        Assert.All(runs, run => Assert.DoesNotMatch("Removed the lock|An earlier run was killed", run.Output));
        (await Project.RunAsync("status")).Succeeded();
        await HasItsKeysAsync(application);
        Assert.Empty(before.IntersectBy((await MembersAsync()).Select(pod => pod.Uid), pod => pod.Uid));
        await WasReplacedAsync(master, PromotionCauses.Requested);
        await new LeakSearch(Project).FindsNothingAsync([stopped, preview, .. runs]);
    }

    [Step]
    public async Task Up_TlsAndANewPassword_ReplacesNoMemberAndLeaksNoSecret()
    {
        await using var application = await ClientApp.InsideAsync(Project, Name, s_pauseOfWriters);
        var members = await MembersAsync();
        var leaks = new LeakSearch(Project);
        Project.Set($"{Name}.tls", "{ plainText: true }");
        Project.Set($"{Name}.external", "{ type: LoadBalancer }");
        var (path, previous) = ($"redis.{Name}.previousPassword", await Project.SecretAsync("shop", "redis"));
        (await Project.RunAsync("config", "set", "--secret", "--path", path, previous)).Succeeded();
        await leaks.RememberAsync();
        var password = leaks.NewPassword("an encrypted password");
        var patch = JsonSerializer.Serialize(new { stringData = new { redis = password } });
        await Project.KubectlAsync("patch", "secret/shop", "--patch", patch);

        var up = (await Project.RunAsync("up", "--yes", "--skip-preview", "--refresh", "--diff")).Succeeded();

        var status = (await Project.RunAsync("status", "--json")).Succeeded();
        await application.GoesOnAsync();
        Assert.Contains("ssl=true", await Project.OutputAsync("connectionStrings", $"{Name}/external"));
        await using var outside = await ClientApp.OutsideAsync(Project, $"{Name}/external", s_pauseOfWriters);
        await application.ConnectAsync(Name);
        await Task.WhenAll(HasItsKeysAsync(application), HasItsKeysAsync(outside));
        Assert.Equal(password, await Project.SecretAsync($"{Name}-auth", "password"));
        Assert.Equal(members, await MembersAsync());
        await leaks.FindsNothingAsync(up, status);
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();
    }

    [Step]
    public async Task Up_UnreadyReplicaHasTheLastCopy_KeepsItsPod_WhichOnlyDestroyDeletes()
    {
        var master = await Set.MasterAsync();
        var members = await MembersAsync();
        var replica = members.First(pod => pod.Name != master);

        // Nothing promotes this replica, and the other members lose their memory.
        await Project.ShellAsync(replica.Name, $": > {PodLayout.Leaving}");
        await Project.RedisAsync(replica.Name, "CONFIG SET replica-priority 0 masterauth wrong");
        await Project.DeletePodsAsync([.. members.Except([replica]).Select(pod => pod.Name)]);
        await Poll.UntilAsync(
            async () => (await MembersAsync()).Count(pod => !pod.Ready) == Members, Poll.Healing,
            () => "members that all run and aren't ready");
        var emptyUid = await Project.UidAsync(master);
        Project.Set($"{Name}.resources.memory", "192Mi");

        await using var run = Project.Start("up", "--yes", "--skip-preview");
        await run.WaitForAsync($"RI4671 {replica.Name}", Poll.Healing);
        await Poll.UntilAsync(
            async () => await Project.UidAsync(master) != emptyUid, Poll.Healing,
            () => $"the empty {master} is replaced:\n{run.Text}");
        await run.InterruptAsync();

        (await run.EndAsync(Poll.Healing)).Failed($"RI4671 {replica.Name}");
        Assert.Equal(replica.Uid, await Project.UidAsync(replica.Name));
        Assert.Equal("value-0", await Project.RedisAsync(replica.Name, "GET key:0"));

        (await Project.RunAsync("destroy", "--yes", "--skip-preview")).Succeeded();
        Assert.Equal(["Secret/shop"], (await Project.ObjectsAsync()).Keys);
    }

    protected override async Task DeployAsync()
    {
        await Project.Own(new PodWebhook(Project.Namespace)).RegisterAsync();
        await Project.KubectlAsync("create", "secret", "generic", "shop", $"--from-literal=redis=p{Guid.NewGuid():N}");
        Project.WriteScenario("sentinel-in-memory", ("cpu: 100m", "cpu: 50m"));
        Project.Set($"{Name}.passwordSecret", "{ name: shop, key: redis }");
        Project.Set($"{Name}.users", "[ { name: app, rules: '~* +@read +@write -@dangerous' } ]");
        Project.Set($"{Name}.sentinelUsers", "[ { name: app, rules: '+sentinel|get-master-addr-by-name' } ]");
        Project.Set($"{Name}.external", $"{{ type: NodePort, host: {Lab.NodeAddress}, firstNodePort: {NodePort} }}");

        (await Project.UpAsync()).Succeeded().Says(
            "2 replicas, 3 Sentinels", $"{Name}/sentinel: \"{Name}-sentinel.{Project.Namespace}.svc:26379\"");

        var mutated = await Project.PodsAsync($"{CliProject.MemberLabels(Name)},{PodWebhook.Label}");
        Assert.Equal(Members, mutated.Count);
        await using var client = await Set.ConnectAsync(Name);
        await client.WriteAsync("key", Keys, Poll.Healing);
    }

    private Task<IReadOnlyList<LivePod>> MembersAsync() => Project.PodsAsync(CliProject.MemberLabels(Name));

    /// <inheritdoc cref="HasItsKeysAsync"/>
    private async Task<TimeSpan> RecoversAsync(ClientApp application, int mayBeLost = 0)
    {
        await Set.FollowAsync(Members);
        var longestWait = await HasItsKeysAsync(application, mayBeLost);
        await Project.WaitUntilHealthyAsync();
        return longestWait;
    }

    /// <returns>The longest time for which a write has waited.</returns>
    private async Task<TimeSpan> HasItsKeysAsync(ClientApp application, int mayBeLost = 0)
    {
        await application.GoesOnAsync();
        var report = await application.StopAsync();
        Assert.True(report.Lost!.Count <= mayBeLost, $"lost: {string.Join("; ", report.Lost)}");
        await using var client = await Set.ConnectAsync(Name);
        Assert.Equal(Keys, await client.CountAsync("key", Keys));
        Console.WriteLine(report);
        return TimeSpan.FromMilliseconds(report.SlowestMs);
    }

    private async Task WasReplacedAsync(string master, string cause) =>
        (await Project.RunAsync("events", Name)).Succeeded()
            .Says($"{await Set.MasterAsync()} replaced {master} as the master, because {cause}");
}
