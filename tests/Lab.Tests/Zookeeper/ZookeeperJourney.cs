using Lab.Tests.Security;
using RedisInfra.Model.Zookeeper;
using RedisInfra.Redis.Resp;

namespace Lab.Tests.Zookeeper;

/// <summary>The example zookeeper-on-nfs: three servers on one export, each with a node port.</summary>
public sealed class ZookeeperJourney(Journey.State state) : Journey(state)
{
    private const string Name = "zookeeper";
    private const int Znodes = 40;
    private const int FirstNodePort = 30081;
    private static readonly string[] s_pods = [$"{Name}-0", $"{Name}-1", $"{Name}-2"];

    [Step]
    public async Task Example_Deployed_HasThreeVotersWithNodePortsAndLeaksNoSecret()
    {
        var status = (await Project.RunAsync("status")).Succeeded();

        status.Says([$"{Name}: ok, 3 of 3 servers vote", "leader", "follower", .. s_pods]);
        foreach (var (ordinal, pod) in s_pods.Index())
        {
            var service = (await Project.GetAsync("Service", pod))!;
            Assert.Equal(FirstNodePort + ordinal, (int?)service["spec"]!["ports"]![0]!["nodePort"]);
        }

        var preview = (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();
        await new LeakSearch(Project).FindsNothingAsync(status, preview);
    }

    [Step]
    public Task Leader_IsLost_ClientsKeepTheirSessions() => KeepsSessionAndWritesAsync(async () =>
    {
        await Project.DeletePodsAsync(await LeaderAsync(), "--grace-period=0", "--force");
        await RecoversAsync();
    });

    [Step]
    public async Task Servers_AreAllLostAtOnce_KeepEveryZnode()
    {
        await Project.DeletePodsAsync([.. s_pods, "--grace-period=0", "--force"]);

        await RecoversAsync();
    }

    [Step]
    public async Task Server_HasDamagedFiles_CopiesTheDataOfTheLeader()
    {
        await DamageAsync(s_pods[1]);

        await Project.WaitForLogAsync(s_pods[1], "but the other servers have a leader");
        (await RecoversAsync()).Says("RI3607", "/data/version-2.damaged-");
        (await Project.RunAsync("repair", "data")).Succeeded().Says("RI3607", "No server has damaged files.");
    }

    [Step]
    public async Task Majority_HasDamagedFiles_WaitsForARepair()
    {
        // The leader stays up, because an election would write the damaged files again.
        string[] followers = [.. s_pods.Except([await LeaderAsync()])];

        await DamageAsync(followers);

        foreach (var pod in followers)
            await Project.WaitForLogAsync(pod, "no other server has a leader");
        (await Project.RunAsync("status")).Failed("RI6060", "currentEpoch is 0");
        (await Project.RunAsync("repair", "data", "--yes")).Succeeded().Says("repaired. The damaged files are in");
        await RecoversAsync();
    }

    [Step]
    public async Task Server_HasDamagedFilesAgainAndAgain_WaitsUntilTheyAreDiscarded()
    {
        var pod = s_pods[1];
        await ShellAsync(pod, "cd /data && mkdir version-2.damaged-1 version-2.damaged-2 version-2.damaged-3");

        await DamageAsync(pod);

        await Project.WaitForLogAsync(pod, "its disk may be faulty");
        (await Project.RunAsync("repair", "data", "--discard", pod, "--yes")).Succeeded().Says("discarded");
        await RecoversAsync();
    }

    [Step]
    public async Task Majority_LosesItsFilesWhileTheThirdServerIsAway_WaitsForACopy()
    {
        foreach (var pod in s_pods[..2])
            await ShellAsync(pod, "for path in /data/conf /data/version-2 /log/version-2; do mv $path $path~; done");

        await Project.DeletePodsAsync(s_pods);

        foreach (var pod in s_pods[..2])
            await Project.WaitForLogAsync(pod, "has no data: it waits");
        await Project.WaitForLogAsync(s_pods[2], "has the list");
        Assert.DoesNotContain(await Project.PodsAsync(), pod => pod.Ready);

        // ZooKeeper deletes its old snapshots when it starts, which would disturb the copy.
        await Project.WaitForLogAsync(s_pods[2], "Purge task completed", "zookeeper");

        // As docs/runbooks/volumes.md advises. The second gzip makes the files fit into an argument.
        var copy = await ShellAsync(s_pods[2], "tar -czC / data/conf data/version-2 log/version-2 | gzip | base64 -w0");
        await ShellAsync(s_pods[1], $"echo {copy} | base64 -d | gunzip | tar -xzC /");
        await Project.DeletePodsAsync(s_pods[1]);
        await RecoversAsync();
    }

    [Step]
    public Task Up_OneServerAndThreeAgain_KeepsSessionsAndSetsOldFilesAside() => KeepsSessionAndWritesAsync(async () =>
    {
        (await ResizeAsync(1)).Says(
            $"server 3 ({s_pods[2]}) leaves, then server 2 ({s_pods[1]}) leaves; votes 3 -> 2 -> 1",
            "keeps 4 folders that no member uses", $"10.250.0.2:/export/{Project.Namespace}/{s_pods[2]}-log");
        (await ResizeAsync(3)).Says(
            $"server 2 ({s_pods[1]}) joins, then server 3 ({s_pods[2]}) joins; votes 1 -> 2 -> 3");

        Assert.Single(Directory.GetDirectories(Path.Combine(Project.NfsFolder, s_pods[2]), "version-2.left-*"));
    });

    [Step]
    [Trait("Category", "Soak")]
    public Task Up_FiveServersAndThreeAgain_KeepsSessions() => KeepsSessionAndWritesAsync(async () =>
    {
        await ResizeAsync(5);
        await ResizeAsync(3);
    });

    [Step]
    public async Task Up_TlsInTwoSteps_KeepsAMajority_AndServersUseIt()
    {
        Project.Set($"{Name}.tls", "{ plainText: true }");
        await KeepsSessionAndWritesAsync(async () => (await Project.UpAsync()).Succeeded());
        Project.Set($"{Name}.tls", "{}");
        await KeepsSessionAndWritesAsync(async () => (await Project.UpAsync()).Succeeded());

        (await Project.RunAsync("status")).Succeeded();
        await HasAllZnodesAsync();
        foreach (var pod in s_pods)
            Assert.Equal("sslQuorum=true", await ShellAsync(pod, "grep sslQuorum= /data/conf/zoo.cfg"));
    }

    [Step]
    public async Task Up_AfterDestroy_AnEmptyFirstServerJoinsTheOthers()
    {
        (await Project.RunAsync("destroy", "--yes", "--skip-preview")).Succeeded();
        Assert.Empty(await Project.ObjectsAsync());
        Directory.Delete(Path.Combine(Project.NfsFolder, s_pods[0], "version-2"), recursive: true);
        Directory.Delete(Path.Combine(Project.NfsFolder, $"{s_pods[0]}-log", "version-2"), recursive: true);

        (await Project.UpAsync()).Succeeded();

        (await Project.RunAsync("status")).Succeeded().Says("3 of 3 servers vote");
        await HasAllZnodesAsync();
    }

    protected override async Task DeployAsync()
    {
        Directory.CreateDirectory(Project.NfsFolder).UnixFileMode = (UnixFileMode)0b111_111_111;
        Project.WriteScenario("zookeeper-on-nfs", ("cpu: 100m, memory: 1Gi", "cpu: 50m, memory: 256Mi"));
        Project.Set($"{Name}.resources.memory", "256Mi");
        Project.Set($"{Name}.storage.nfs.path", $"/export/{Project.Namespace}");

        (await Project.UpAsync()).Succeeded().Says($"{Name}: \"{Name}.{Project.Namespace}.svc:2181\"");

        await using var client = await ConnectAsync();
        for (var number = 0; number < Znodes; number++)
            await client.CreateAsync($"/node-{number}", $"{number}");
    }

    /// <summary>Connects to the Service, with TLS as soon as the ensemble has a certificate.</summary>
    private async Task<ZookeeperClient> ConnectAsync()
    {
        var address = await Project.AddressAsync(Name);
        if (await Project.OutputAsync("caCertificates", Name) is not { } ca)
            return new(address);
        return new(address, (new TlsSettings { CaCertificate = ca }, $"{Name}.{Project.Namespace}.svc"));
    }

    /// <summary>One client writes throughout a change. Its session and its ephemeral znode must outlive it.</summary>
    private async Task KeepsSessionAndWritesAsync(Func<Task> change)
    {
        var client = await ConnectAsync();
        await using var workload = await ZookeeperWorkload.StartAsync(client);
        var session = client.SessionId;
        await client.CreateAsync($"/session-{session}", "", isEphemeral: true);

        await change();

        await workload.GoesOnAsync(Poll.Healing);
        var lastWrite = await workload.StopAsync();
        Assert.Equal($"{lastWrite}", await client.ReadAsync(ZookeeperWorkload.Path));
        Assert.Equal(session, client.SessionId);
        Assert.Equal(session, await client.OwnerAsync($"/session-{session}"));
        Console.WriteLine($"a write waited {workload.TakeLongest().TotalMilliseconds:0} ms at most");
    }

    private async Task<CliResult> ResizeAsync(int servers)
    {
        var nodePorts = Enumerable.Range(FirstNodePort, servers);
        Project.Set($"{Name}.servers", $"{servers}");
        Project.Set($"{Name}.serverServices.nodePorts", $"[{string.Join(", ", nodePorts)}]");

        var up = (await Project.RunAsync("up", "--yes")).Succeeded();

        (await Project.RunAsync("status")).Succeeded();
        await HasAllZnodesAsync();
        await using var client = await ConnectAsync();
        var voters = ZookeeperConfiguration.Read(await client.ReadAsync("/zookeeper/config"))!.Voters;
        Assert.Equal(Enumerable.Range(1, servers), voters.Select(server => server.Id));
        return up;
    }

    /// <returns>The result of <c>status</c>.</returns>
    private async Task<CliResult> RecoversAsync()
    {
        await Project.WaitUntilReadyAsync(s_pods);
        await HasAllZnodesAsync();
        return await Project.WaitUntilHealthyAsync();
    }

    private async Task HasAllZnodesAsync()
    {
        await using var client = await ConnectAsync();
        for (var number = 0; number < Znodes; number++)
            Assert.Equal($"{number}", await client.ReadAsync($"/node-{number}"));
    }

    private async Task<string> LeaderAsync() => Assert.Single(await new LiveServers(Project, Name).MastersAsync()).Name;

    /// <summary>Restarts servers with an epoch with which ZooKeeper refuses to start.</summary>
    private async Task DamageAsync(params string[] pods)
    {
        foreach (var pod in pods)
            await ShellAsync(pod, "printf 0 > /data/version-2/currentEpoch");
        await Project.DeletePodsAsync(pods);
    }

    private Task<string> ShellAsync(string pod, string script) =>
        Project.KubectlAsync("exec", pod, "-c", "zookeeper", "--", "sh", "-ec", script);
}
