using System.Diagnostics;
using System.Text.RegularExpressions;
using Lab.Tests.Monitoring;

namespace Lab.Tests.Standalone;

/// <summary>The example standalone-on-nfs, whose server is "devops", and four other kinds of single server.</summary>
public sealed class StandaloneJourney(Journey.State state) : Journey(state)
{
    private const int Keys = 100;
    private const int Port = 6379;
    private const string NoPersistence = "persistence: { appendOnly: off, snapshots: false }";

    private string Export => Path.Combine(Project.NfsFolder, "redis");

    private string NfsStorage =>
        $"storage: {{ nfs: {{ server: 10.250.0.2, path: /export/{Project.Namespace}/redis, size: 100Mi }} }}";

    protected override async Task DeployAsync()
    {
        Directory.CreateDirectory(Export).UnixFileMode = (UnixFileMode)0b111_111_111;
        Project.WriteScenario("standalone-on-nfs", ("/export/redis", $"/export/{Project.Namespace}/redis"));
        Project.Set("files", Server("64Mi", NfsStorage));
        Project.Set("cache", Server("256Mi", $$"""
            {{SmallDeployment.Claims}}
            maxMemoryPolicy: volatile-lru
            config: { auto-aof-rewrite-min-size: 1gb }
            service: { type: LoadBalancer }
            """));
        Project.Set("bare", Server("64Mi", $"""
            image: docker.io/lab/redis:7.0-bare # It has no shell.
            {SmallDeployment.Claims}
            {NoPersistence}
            """));
        Project.Set("scratch", Server("64Mi", $$"""
            storage: { ephemeral: {} }
            {{NoPersistence}}
            tls: { plainText: true }
            monitoring: { resources: { cpu: 10m, memory: 32Mi } }
            metricsClients: [ { cidr: 10.250.0.0/24 } ]
            """));

        (await Project.RunAsync("up", "--yes")).Succeeded().Says(
            $"\"devops.{Project.Namespace}.svc:{Port}\"", "[secret]",
            "RedisStandalone \"devops\": a crash loses the writes of about 1 s", "RI4610 monitoring of \"scratch\": ");
        foreach (var name in new[] { "devops", "files", "cache", "bare" })
        {
            await using var client = await Project.ConnectAsync(name, Port);
            await client.WriteAsync("key", Keys, Poll.Healing);
        }
    }

    [Step]
    public async Task Example_AsDeclared_ServesFromItsStaticVolumeAtANodePort()
    {
        var service = (await Project.GetAsync("Service", "devops"))!["spec"]!;
        Assert.Equal("NodePort", (string?)service["type"]);
        Assert.Equal("ClientIP", (string?)service["sessionAffinity"]);
        Assert.Equal(10800, (int)service["sessionAffinityConfig"]!["clientIP"]!["timeoutSeconds"]!);
        var pvc = (await Project.GetAsync("PersistentVolumeClaim", "devops-data"))!;
        Assert.StartsWith($"{Project.Namespace}-devops-data-", (string?)pvc["spec"]!["volumeName"]);

        var password = await Project.SecretAsync("devops-auth", "password");
        await using var client = new ProxyClient(Lab.NodeAddress, (int)service["ports"]![0]!["nodePort"]!, password);
        await client.HasAllAsync("key", Keys);
        Assert.Contains("maximum allowed size", await client.SaysAsync("SETRANGE", "big", "500000000", "x"));
    }

    [Step]
    public async Task Pods_RestartedOrDeleted_KeepTheirKeys()
    {
        await Project.RedisAsync("scratch-0", "SET key unsaved");
        (await Project.RunAsync("restart", "scratch", "--yes")).Refused("RI4671", "Restarting the pod could lose keys");
        var oldUids = await UidsAsync("devops");
        (await Project.RunAsync("restart", "devops", "--yes")).Succeeded().Says("no other pod serves");
        Assert.NotEqual(oldUids, await UidsAsync("devops"));
        await Project.ReplacePodsAsync("files-0");

        await HaveKeysAsync("devops", "files");
    }

    [Step]
    public async Task Up_RiskyRestarts_LoseOnlyTheKeysThatTheUserGivesUp()
    {
        // The AOFs keep deleted keys, which the new servers couldn't load: too many, or in a database that is gone.
        await FillCacheAsync(keys: 2300);
        await Project.RedisAsync("cache-0", "-n 1 FLUSHDB");
        await FillCacheAsync(keys: 500);
        Project.Set("cache.resources.memory", "64Mi");
        var devops = await PodOfAsync("devops");
        await Project.RedisAsync(devops.Name, "-n 9 SET key value");
        await Project.RedisAsync(devops.Name, "-n 9 FLUSHDB");
        Project.Set("devops.config.databases", "4");

        // One server has no files yet, and another has no agent that could report on its data.
        Project.Set("bare.persistence", null);
        Project.Set("files.resources.memory", "80Mi");
        await Project.KubectlAsync("set", "image", "pod/files-0", $"agent={Lab.OldRedisImage}");
        await Project.KubectlAsync("wait", "pod/files-0", "--for=condition=Ready=false", "--timeout=3m");
        string[] changed = ["devops", "files", "cache", "bare"];
        var oldUids = await UidsAsync(changed);

        var consent = (await Project.RunAsync("preview")).Refused("RI4805 ").Consent;
        Project.Set("cache.allowDataLoss", $"[{consent}]");
        (await Project.UpAsync()).Succeeded();

        await HaveKeysAsync(changed);
        Assert.Empty(oldUids.Intersect(await UidsAsync(changed)));
        Assert.InRange(int.Parse(await Project.RedisAsync("cache-0", "-n 1 DBSIZE")), 100, 400);
        await Project.RedisAsync("cache-0", "-n 1 FLUSHDB");
        (await Project.RunAsync("status")).Succeeded();
    }

    [Step]
    public async Task Up_NewPodsCantStart_StopsAtTheTestPodUnlessAllowed_AndRollsBack()
    {
        var stackFile = await File.ReadAllTextAsync(Project.StackFile);
        var starts = await Project.PodStartsAsync();
        Project.Set("cache.agent.image", Lab.OldRedisImage);
        (await Project.UpAsync()).Failed("RI4813 ", "\"dotnet\": executable file not found");
        Project.Set("cache.agent", null);
        Project.Set("cache.config.tcp-backlog", "many");
        var refusal = (await Project.UpAsync()).Failed("RI4813 ", "tcp-backlog many", "No pod was restarted");
        Assert.Equal(starts, await Project.PodStartsAsync());

        Project.Set("cache.allowDataLoss", $"[{refusal.Consent}]");
        (await Project.UpAsync()).Failed("RI4670 ", "tcp-backlog");

        await File.WriteAllTextAsync(Project.StackFile, stackFile);
        (await Project.RunAsync("up", "--yes")).Succeeded();

        await HaveKeysAsync("cache");
        // A new pod only starts if the files that it mounts still exist.
        await Project.ReplacePodsAsync("cache-0");
    }

    [Step]
    public async Task Up_AfterCtrlC_RollsBack_AndChangesTheExportersPasswordWithoutARestart()
    {
        const string Moment = "StatefulSet files-server updating";
        Project.Set("files.config.tcp-backlog", "600");
        await using (var run = Project.Start("up", "--yes", "--skip-preview"))
        {
            await run.WaitForAsync(Moment, Poll.Healing);
            await run.InterruptAsync();
            (await run.EndAsync(Poll.Healing)).Failed(Moment, "Diagnostics:");
        }

        var oldPassword = await Project.SecretAsync("scratch-access", "exporter");
        await Project.RedisAsync("scratch-0", "SET key unsaved");
        Project.Set("scratch.systemUsersRevision", "second");
        Project.Set("files.config", null);
        var next = (await Project.UpAsync()).Succeeded();

        Assert.DoesNotMatch("Removed the lock|was killed", next.Output);
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();
        await Project.ReplacePodsAsync("files-0");
        await HaveKeysAsync("files");
        Assert.Equal("unsaved", await Project.RedisAsync("scratch-0", "GET key"));
        await Project.HasKeysInMetricsAsync("scratch", "scratch-0");
        var login = await Project.RedisAsync("scratch-0", $"AUTH redisinfra-exporter {oldPassword}");
        Assert.StartsWith("WRONGPASS", login);
    }

    [Step]
    public async Task Up_RemovesWhatKubectlHasAdded_OpensNoLoadBalancer_AndRestartsNothingForRestartedAt()
    {
        const string Internal = "service.beta.kubernetes.io/azure-load-balancer-internal";
        await Project.KubectlAsync("annotate", "service", "cache", $"{Internal}=true", "note=temporary");
        await Project.KubectlAsync(
            "patch", "service", "cache", "-p", """{"spec":{"loadBalancerSourceRanges":["10.0.0.0/8"]}}""");
        Project.Set("cache.service.clientAffinity", "1h");
        var refusal = (await Project.UpAsync()).Failed("RI4913 ").Output;
        Project.Set("cache.service.annotations", Regex.Match(refusal, "`annotations: (.*?)`").Groups[1].Value);

        // The edited annotation causes an update of the StatefulSet, which removes restartedAt from its template.
        await Project.KubectlAsync("rollout", "restart", "statefulset", "scratch");
        await Project.ReplacePodsAsync("scratch-0");
        await Project.RedisAsync("scratch-0", "SET key kept");
        await Project.KubectlAsync("annotate", "statefulset", "scratch", "--overwrite", "pulumi.com/patchForce=false");
        (await Project.RunAsync("up", "--yes", "--fail-on", "restart,data-loss")).Succeeded().Says(
            "removes what kubectl has added: metadata.annotations.note\n", "restartedAt");
        Assert.Equal("kept", await Project.RedisAsync("scratch-0", "GET key"));

        // Any other addition that has reached the pod would restart it.
        const string Toleration =
            """{"spec":{"template":{"spec":{"tolerations":[{"key":"spot","operator":"Exists"}]}}}}""";
        await Project.KubectlAsync("patch", "statefulset", "scratch", "-p", Toleration);
        await Project.ReplacePodsAsync("scratch-0");
        await Project.RedisAsync("scratch-0", "SET key kept");
        await Project.KubectlAsync("annotate", "statefulset", "scratch", "--overwrite", "pulumi.com/patchForce=false");
        var comment = Path.Combine(Project.Folder, "comment.md");
        var consent = (await Project.RunAsync("preview", "--markdown", comment)).Refused("RI4801 ").Consent;
        Assert.Contains(consent, await File.ReadAllTextAsync(comment));
        Project.Set("scratch.allowDataLoss", $"[{consent}]");
        (await Project.RunAsync("up", "--yes")).Succeeded().Says("because of tolerations", "1 pod restarted");

        var service = (await Project.GetAsync("Service", "cache"))!;
        Assert.Null(service["metadata"]!["annotations"]!["note"]);
        Assert.Equal("true", (string?)service["metadata"]!["annotations"]![Internal]);
        Assert.Equal("10.0.0.0/8", (string?)service["spec"]!["loadBalancerSourceRanges"]![0]);
    }

    [Step]
    public async Task Server_WithADamagedAof_WaitsUntilItIsRepaired()
    {
        // These are most of the file, so the damage in its middle spares the other keys.
        const int LateKeys = 3000;
        await using var client = await Project.ConnectAsync("cache", Port);
        await client.WriteAsync("late", LateKeys, Poll.Healing);
        await PodFaults.DamageAsync(Project, "cache-0");

        await Project.WaitForLogAsync("cache-0", "Run: redisinfra repair data");
        (await Project.RunAsync("status")).Failed("RI6060 cache-0: ");
        (await Project.RunAsync("repair", "data", "--yes")).Succeeded().Says(
            "repaired. The damaged files are in /data/");

        await HaveKeysAsync("cache");
        Assert.InRange(int.Parse(await Project.RedisAsync("cache-0", "DBSIZE")) - Keys, LateKeys / 4, LateKeys - 1);
        await Project.WaitUntilHealthyAsync();
        (await Project.RunAsync("repair", "data")).Succeeded().Says("No server has damaged files.");
    }

    [Step]
    public async Task Agent_Killed_RestartsWhileItsServerServes()
    {
        Process.GetProcessById(PodFaults.FindProcess(await Project.UidAsync("bare-0"), "dotnet")).Kill();

        await Poll.UntilAsync(
            async () =>
            {
                await using var client = await Project.ConnectAsync("bare", Port);
                Assert.Equal(Keys, await client.CountAsync("key", Keys));
                var status = (await Project.GetAsync("Pod", "bare-0"))!["status"]!;
                Assert.Equal(0, (int)status["containerStatuses"]![0]!["restartCount"]!);
                var agent = status["initContainerStatuses"]![0]!;
                return (int)agent["restartCount"]! == 1 && (bool)agent["ready"]!;
            },
            Poll.Healing, () => "another agent beside the same server");
    }

    [Step]
    public async Task Exporter_WithTls_SendsItsPasswordToNoOtherAddress()
    {
        Assert.Contains("\nredis_memory_max_bytes 9.58698e+06\n", await Project.MetricsAsync("scratch", "scratch-0"));

        // The same server, so the password would work.
        var other = $"scrape?target=redis://{await Project.AddressAsync("scratch")}:{Port}";
        var answer = await Project.AskExporterAsync("scratch-exporter", other);

        Assert.Contains("redis_up 0", answer);
        Assert.Contains("NOAUTH", answer);
    }

    [Step]
    public async Task Exporter_RunsOutOfMemoryInAFlood_ClientsSeeNoError()
    {
        await Project.MetricsAsync("scratch", "scratch-0");
        var exporter = Assert.Single(await Project.PodsAsync("app.kubernetes.io/instance=scratch-exporter"));
        var unfinishedHeader = "GET /metrics HTTP/1.1\r\nX: " + new string('x', 900_000);
        var flood = new Flood(Enumerable.Repeat((exporter.Address, 9121), 80), unfinishedHeader);

        await flood.FailsNoWriteAsync(Project, "scratch", Port, until: Project.KubectlAsync(
            "wait", $"pod/{exporter.Name}", "--timeout=2m",
            "--for=jsonpath={.status.containerStatuses[0].lastState.terminated.exitCode}=137"));
    }

    [Step]
    public async Task Folder_OfAnotherServer_IsRefused_UntilThatIsDestroyedAndTheUserAdoptsIt()
    {
        await Project.KubectlAsync("scale", "statefulset", "cache", "--replicas=2");
        await using var twin = await CliProject.CreateAsync();
        twin.Set(CliProject.Deployment, null);
        twin.Set("files", Server("64Mi", NfsStorage));
        (await twin.UpAsync()).Failed("RI4834 ");
        await Project.WaitForLogAsync("cache-1", "the folder belongs to cache-0");
        Assert.DoesNotContain("cache-1", await Project.KubectlAsync("get", "endpoints", "cache", "-o", "json"));

        (await Project.RunAsync("destroy", "--yes", "--skip-preview")).Succeeded().Says("/redis/devops");
        await Project.WaitUntilOnlyAsync("PersistentVolumeClaim/bare-data", "PersistentVolumeClaim/cache-data");
        Assert.Empty(await Project.NfsVolumesAsync());
        Assert.True(Directory.Exists(Path.Combine(Export, "devops/appendonlydir")), "the files stay on the server");

        // The twin already has a volume for the old export, but no server has used it, so it can still be replaced.
        Directory.Move(Export, Path.Combine(Project.NfsFolder, "moved"));
        twin.Set("files.storage.nfs.path", $"/export/{Project.Namespace}/moved");
        var refusal = (await twin.UpAsync()).Failed("RI4830 ");
        Assert.Empty(await twin.ListAsync("StatefulSet", apiVersion: "apps/v1"));
        twin.Set("files.allowDataLoss", $"[{Regex.Match(refusal.Output, "adopt-[0-9a-f]{8}").Value}]");
        (await twin.UpAsync()).Succeeded();

        await using var client = await twin.ConnectAsync("files", Port);
        await client.HasAllAsync("key", Keys);
        (await twin.RunAsync("preview", "--expect-no-changes")).Succeeded();
    }

    private static string Server(string memory, string more) => $$"""
        topology: standalone
        clients: [ { cidr: 10.250.0.0/24 } ]
        resources: { cpu: 10m, memory: {{memory}} }
        {{more}}
        """;

    /// <summary>Writes keys of 30 kB into database 1. Only they expire, and so only they can be evicted.</summary>
    private Task FillCacheAsync(int keys) => Project.RedisAsync(
        "cache-0", $"""-n 1 EVAL "for i = 1, {keys} do redis.call('SETEX', i, 9999, string.rep('x', 30000)) end" 0""");

    private async Task<LivePod> PodOfAsync(string name) =>
        Assert.Single(await Project.PodsAsync($"app.kubernetes.io/instance={name}"));

    private Task<string[]> UidsAsync(params string[] names) =>
        Task.WhenAll(names.Select(async name => (await PodOfAsync(name)).Uid));

    private async Task HaveKeysAsync(params string[] names)
    {
        foreach (var name in names)
        {
            await using var client = await Project.ConnectAsync(name, Port);
            await client.HasAllAsync("key", Keys);
        }
    }
}
