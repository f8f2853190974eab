namespace Lab.Tests.Twemproxy;

/// <summary>The example twemproxy-on-nfs: four shards on one NFS export behind two proxies.</summary>
public sealed class TwemproxyJourney(Journey.State state) : Journey(state)
{
    private const int Keys = 400;
    private const int Port = 22121;
    private const string Pool = "sessions.pools.alpha";
    private const string ShardLabel = "redisinfra.io/pool=alpha";
    private const string ProxyLabel = "app.kubernetes.io/component=proxy";
    private const string RemovedLock = "Removed the lock";

    private ProxyClient Client => Owned<ProxyClient>();

    /// <summary>It comes first, because the first update of the Service would hide the fault.</summary>
    [Step]
    public async Task Preview_OfAnotherPort_DoesNotConflictWithTheOldPort()
    {
        Project.Set($"{Pool}.port", $"{Port + 10}");
        var preview = await Project.RunAsync("preview");
        Project.Set($"{Pool}.port", $"{Port}");

        Assert.DoesNotContain("the state is outdated", preview.Succeeded().Output);
    }

    [Step]
    public async Task Shards_AllGetNewAddresses_AreFoundByTheRunningProxies()
    {
        var shards = await Project.PodsAsync(ShardLabel);
        var proxies = await Project.PodsAsync(ProxyLabel);

        await Project.ReplacePodsAsync([.. shards.Select(pod => pod.Name)]);

        await Client.HasAllAsync("key", Keys);
        await Client.WriteAsync("after", Keys, Poll.Healing);
        await Project.WaitUntilHealthyAsync();
        var moved = await Project.PodsAsync(ShardLabel);
        Assert.Empty(moved.IntersectBy(shards.Select(pod => pod.Address), pod => pod.Address));
        Assert.Equal(proxies, await Project.PodsAsync(ProxyLabel));
    }

    [Step]
    public async Task Proxy_InAContainerWithFewOpenFiles_HasRaisedItsLimit()
    {
        var proxy = (await Project.PodsAsync(ProxyLabel))[0].Name;

        // Through a race in runc 1.1, a command of exec often starts with the hard limit, and not the container's own.
        await Poll.UntilAsync(
            async () => await RunInProxyAsync("ulimit -Sn") == "1024", TimeSpan.FromMinutes(1),
            () => "a command that starts with a limit of 1,024 open files");
        var limits = await RunInProxyAsync("grep 'open files' /proc/$(pgrep -o -x nutcracker)/limits");

        Assert.Matches(@"^Max open files +(\d{5,}) +\1 ", limits);

        Task<string> RunInProxyAsync(string script) =>
            Project.KubectlAsync("exec", proxy, "-c", "nutcracker", "--", "sh", "-c", script);
    }

    [Step]
    public async Task Proxy_IsDeleted_ClientsOnlyConnectAgain()
    {
        var deleted = (await Project.PodsAsync(ProxyLabel))[0].Name;
        await using var workload = ProxyWorkload.Start(ConnectAsync);

        await Project.DeletePodsAsync(deleted);

        await workload.GoesOnAsync(Poll.Healing);
        Assert.Empty(await workload.FindWrongAsync());
        Assert.InRange(workload.TakeLongest().TotalSeconds, 0, 30);
        await Project.WaitUntilHealthyAsync();
    }

    [Step]
    public async Task UpAndDestroy_WrongPassphraseOrDamagedState_ChangeNothing()
    {
        const string Passphrase = "PULUMI_CONFIG_PASSPHRASE";
        var objects = await Project.ObjectsAsync();
        var whole = await File.ReadAllTextAsync(Project.StateFile);
        var half = whole[..(whole.Length / 2)];
        var passphrase = Project.Environment[Passphrase];

        Project.Environment[Passphrase] = "another";
        (await Project.UpAsync()).Refused("RI5005");
        (await Project.RunAsync("destroy", "--yes")).Refused("RI5005");
        Assert.Equal(whole, await File.ReadAllTextAsync(Project.StateFile));
        Project.Environment[Passphrase] = passphrase;

        await File.WriteAllTextAsync(Project.StateFile, half);
        (await Project.UpAsync()).Refused("RI6023", "failed to load checkpoint");
        (await Project.RunAsync("destroy", "--yes")).Refused("RI6023");
        Assert.Equal(half, await File.ReadAllTextAsync(Project.StateFile));
        await File.WriteAllTextAsync(Project.StateFile, whole);

        Assert.Equal(objects, await Project.ObjectsAsync());
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();
    }

    [Step]
    public async Task ScaleOut_NeedsConsentAndIsInterrupted_LosesNoWrite()
    {
        // At least one of the two copies is misplaced.
        await Project.RedisAsync("sessions-alpha-0", "SET twice value");
        await Project.RedisAsync("sessions-alpha-1", "SET twice value");
        Project.Set($"{Pool}.shards", "6");
        var refusal = (await Project.UpAsync()).Failed("RI3442 ", "“twice”");
        Assert.Equal(4, (await Project.ListAsync("Pod", ShardLabel)).Count);
        Project.Set($"{Pool}.allowDataLoss", $"[{refusal.Consent}]");
        var report = Path.Combine(Project.Folder, "report.md");
        (await Project.RunAsync("preview", "--fail-on", "data-loss", "--markdown", report))
            .Refused("up deletes the misplaced keys");
        Assert.Matches(@"(?s)\A(?!.*twice).*misplaced keys", await File.ReadAllTextAsync(report));

        await InterruptUpAsync("sessions-alpha-4", "sessions-alpha-5");
        (await Project.RunAsync("status")).Failed("RI4909 sessions");
        await using var workload = ProxyWorkload.Start(ConnectAsync);
        var up = (await Project.RunAsync("up", "--yes")).Succeeded();

        await HasLostNothingAsync(workload);
        up.Says("would move", "moved in", "writers waited");
        Assert.DoesNotContain(RemovedLock, up.Output);
        Assert.DoesNotContain("was killed", up.Output);
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();
    }

    [Step]
    public async Task ScaleIn_UpIsKilled_LosesNoWrite()
    {
        await using var workload = ProxyWorkload.Start(ConnectAsync);
        Project.Set($"{Pool}.shards", "3");
        await using (var killed = Project.Start("up", "--yes"))
        {
            await killed.WaitForAsync("sessions-alpha-drain updating", Poll.Healing);
            await Task.Delay(TimeSpan.FromSeconds(1));
            Assert.Contains("would move", killed.Text);
            await killed.KillAsync();
        }

        var up = (await Project.UpAsync()).Succeeded();

        await HasLostNothingAsync(workload);
        up.Says(RemovedLock);
        Assert.Equal(3, (await Project.PodsAsync(ShardLabel)).Count);
    }

    [Step]
    public async Task Destroy_PoolOnNfs_LeavesOnlyTheFoldersOfTheShards()
    {
        var shards = await Project.PodsAsync(ShardLabel);

        (await Project.RunAsync("destroy", "--yes", "--skip-preview")).Succeeded();

        await Project.WaitUntilOnlyAsync();
        Assert.All(shards, pod => Assert.NotEmpty(Directory.GetFileSystemEntries($"{Project.NfsFolder}/{pod.Name}")));
    }

    protected override async Task DeployAsync()
    {
        Directory.CreateDirectory(Project.NfsFolder).UnixFileMode = (UnixFileMode)0b111_111_111;
        Project.FaultTolerance = null;
        Project.WriteScenario("twemproxy-on-nfs", ("/export/redis", $"/export/{Project.Namespace}"));
        var endpoint = $"sessions/alpha: \"sessions.{Project.Namespace}.svc:{Port}\"";
        (await Project.RunAsync("up", "--yes")).Succeeded().Says(endpoint, "[secret]");
        (await Project.RunAsync("status")).Succeeded();
        await Project.Own(await ConnectAsync()).WriteAsync("key", Keys, Poll.Healing);
    }

    /// <summary>Presses Ctrl-C as soon as a new pod exists, which is before any key can move.</summary>
    private async Task InterruptUpAsync(params string[] newPods)
    {
        await using var run = Project.Start("up", "--yes", "--skip-preview");
        await Poll.UntilAsync(
            async () => run.HasExited || await Project.UidAsync(newPods[0]) != "", Poll.Healing, () => run.Text);
        Assert.False(run.HasExited, run.Text);
        await run.InterruptAsync();
        (await run.EndAsync(Poll.Healing)).Failed("Diagnostics:");
        await Project.WaitUntilReadyAsync(newPods);
    }

    private async Task HasLostNothingAsync(ProxyWorkload workload)
    {
        await workload.GoesOnAsync(Poll.Healing);
        Assert.Empty(await workload.FindWrongAsync());
        await Client.HasAllAsync("key", Keys);
        (await Project.RunAsync("status")).Succeeded();
    }

    private Task<ProxyClient> ConnectAsync() => Project.ConnectAsync("sessions", Port);
}
