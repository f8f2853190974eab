namespace Kubernetes.Tests.Engine;

/// <summary><c>redisinfra connect</c> with every topology.</summary>
public sealed class ConnectCommandTests
{
    private CliProject _project = null!;

    [LabFact]
    public async Task Connect_EachTopology_ReachesTheRightServer()
    {
        await using var project = _project = await CliProject.CreateAsync();
        project.WriteAll();
        (await project.UpAsync()).Succeeded();

        (await project.RunAsync("connect", "alone", "--", "SET", "app:1", "é b")).Succeeded().Says("OK");
        (await project.RunAsync("connect", "alon")).Refused("RI6070", "alone, pool, set, shards, zk");
        (await PipeAsync("GET app:1\nGET other\nPING", "alone --user app")).Failed("é b\n", "NOPERM");
        (await PipeAsync("PING", "zk")).Refused("RI6071", "zk-0 2181");
        Assert.Equal("OK\n1\n", await RepliesAsync("SET a 1\nGET a", "pool"));
        (await PipeAsync("PING", "pool --pool other")).Refused("RI6072", "main");
        (await PipeAsync("ROLE", "set --pod set-sentinel-0")).Succeeded().Says("sentinel");
        Assert.StartsWith("master", await RepliesAsync("ROLE", "set"));
        await FollowsRedirectionsAsync();
    }

    /// <summary>The slots of b, c and a are 3300, 7365 and 15495: one on each shard.</summary>
    private async Task FollowsRedirectionsAsync()
    {
        Assert.Equal("OK\nOK\nOK\n1\n2\n", await RepliesAsync("SET a 1\nSET b 2\nSET c 3\nGET a\nGET b", "shards"));
        (await PipeAsync("GET a", "shards --pod shards-0-0")).Failed("MOVED 15495");
        (await PipeAsync("GET b\nMULTI\nSET a 9\nEXEC", "shards")).Failed("MOVED 15495");

        var (from, to) = (await IdAsync("shards-2-0"), await IdAsync("shards-1-0"));
        await RepliesAsync($"CLUSTER SETSLOT 15495 IMPORTING {from}", "shards --pod shards-1-0");
        await RepliesAsync($"CLUSTER SETSLOT 15495 MIGRATING {to}", "shards --pod shards-2-0");
        Assert.Equal(
            $"1\nOK\n{to}\n", await RepliesAsync("GET a\nSET {a}new 1\nCLUSTER MYID", "shards"));

        async Task<string> IdAsync(string pod) => (await RepliesAsync("CLUSTER MYID", $"shards --pod {pod}")).Trim();
    }

    private async Task<string> RepliesAsync(string lines, string arguments) =>
        (await PipeAsync(lines, arguments)).Succeeded().Output;

    private async Task<CliResult> PipeAsync(string lines, string arguments)
    {
        var script = $"echo \"$1\" | \"$0\" connect {arguments} --namespace {_project.Namespace}";
        await using var run = new CliRun("sh", ["-c", script, CliRun.Launcher, lines], _project.Environment);
        return await run.EndAsync(CliProject.Limit);
    }
}
