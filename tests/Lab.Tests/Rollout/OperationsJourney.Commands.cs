using RedisInfra.Agent.Events.Planning;

namespace Lab.Tests.Rollout;

// The commands that need no update.
public partial class OperationsJourney
{
    [Step]
    public async Task Connect_UserPoolOrPod_ReachesTheRightServer()
    {
        (await Project.RunAsync("connect", "cluster", "--", "SET", "app:1", "é b")).Succeeded().Says("OK");
        (await Project.RunAsync("connect", "cluste")).Refused("RI6070", "Did you mean \"cluster\"?");
        (await PipeAsync("GET app:1\nGET other\nPING", "cluster --user app")).Failed("é b\n", "NOPERM");
        Assert.Equal("OK\n1\n", await RepliesAsync("SET a 1\nGET a", "twemproxy"));
        (await PipeAsync("PING", "twemproxy --pool other")).Refused("RI6031", "main");
        Assert.StartsWith("sentinel", await RepliesAsync("ROLE", "twemproxy --pod twemproxy-main-0-sentinel-0"));
    }

    [Step]
    public async Task Connect_CommandForOneShard_SaysSoOnlyOnStandardError()
    {
        (await PipeAsync("help\nDBSIZE", "cluster")).Succeeded().Says("leave the shell", "only reaches the shard");
        Assert.Matches(@"^\d+\n$", await RepliesAsync("DBSIZE", "cluster 2>/dev/null"));
    }

    /// <summary>The slots of b, c and a are 3300, 7365 and 15495: one on each shard.</summary>
    [Step]
    public async Task Connect_Cluster_FollowsRedirections()
    {
        const string Source = "cluster-2-0", Target = "cluster-1-0";
        Assert.Equal("OK\nOK\nOK\n1\n2\n", await RepliesAsync("SET a 1\nSET b 2\nSET c 3\nGET a\nGET b", "cluster"));
        (await PipeAsync("GET a", "cluster --pod cluster-0-0")).Failed("MOVED 15495");
        (await PipeAsync("GET b\nMULTI\nSET a 9\nEXEC", "cluster")).Failed("MOVED 15495");

        var sourceId = await Project.RedisAsync(Source, "CLUSTER MYID");
        var targetId = await Project.RedisAsync(Target, "CLUSTER MYID");
        await Project.RedisAsync(Target, $"CLUSTER SETSLOT 15495 IMPORTING {sourceId}");
        await Project.RedisAsync(Source, $"CLUSTER SETSLOT 15495 MIGRATING {targetId}");
        var replies = await RepliesAsync("GET a\nSET {a}new 1\nCLUSTER MYID\nDEL {a}new", "cluster");
        Assert.Equal($"1\nOK\n{targetId}\n1\n", replies);
        await Project.RedisAsync(Source, "CLUSTER SETSLOT 15495 STABLE");
        await Project.RedisAsync(Target, "CLUSTER SETSLOT 15495 STABLE");
    }

    [Step]
    public async Task Top_WithoutAName_ReadsEveryRedis()
    {
        var top = (await Project.RunAsync("top", "--load-time", "1s")).Succeeded();

        top.Says([.. RedisTopologies, .. s_members, "twemproxy-main-0", "cluster: busiest shards"]);
    }

    [Step]
    public async Task Restart_SettingWasChangedByHand_IsRefused()
    {
        var declared = await Project.RedisAsync(s_members[0], "CONFIG GET maxmemory");
        await Project.RedisAsync(s_members[0], "CONFIG SET maxmemory 100mb");

        (await Project.RunAsync("restart", "cluster", s_members[0], "--yes")).Refused("RI4675", "RI4645");

        await Project.RedisAsync(s_members[0], $"CONFIG SET {declared.ReplaceLineEndings(" ")}");
    }

    [Step]
    public async Task SwitchoverAndRestart_WhileClientsWrite_LoseNoWrite()
    {
        var before = await Project.PodsAsync(InStatefulSet);

        await Stack.LosesNoWriteAsync(async () =>
        {
            var switchover = await Project.RunAsync("switchover", "twemproxy", await PoolMasterAsync(), "--yes");
            switchover.Succeeded().Says($"{await PoolMasterAsync()} is the master now");
            (await Project.RunAsync("status")).Succeeded();

            var restarts = await Task.WhenAll(Topologies.Select(name => Project.RunAsync("restart", name, "--yes")));
            Assert.All(restarts, restart => restart.Succeeded());
            restarts[0].Says("no other pod serves", "Restarted 3 of 3 pods");
        });

        var after = await Project.PodsAsync();
        Assert.Empty(before.IntersectBy(after.Select(pod => pod.Uid), pod => pod.Uid));
        (await Project.RunAsync("status")).Succeeded();
        (await Project.RunAsync("events", "twemproxy", "--json")).Says(PromotionCauses.Requested);
    }

    private async Task<string> RepliesAsync(string lines, string arguments) =>
        (await PipeAsync(lines, arguments)).Succeeded().Output;

    private async Task<CliResult> PipeAsync(string lines, string arguments)
    {
        var script = $"echo \"$1\" | \"$0\" connect {arguments} --namespace {Project.Namespace}";
        await using var run = new CliRun("sh", ["-c", script, CliRun.Launcher, lines], Project.Environment);
        return await run.EndAsync(CliProject.Limit);
    }
}
