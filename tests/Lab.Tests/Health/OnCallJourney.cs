using System.Text.Json.Nodes;
using Lab.Tests.Security;
using RedisInfra.Cli.Common;

namespace Lab.Tests.Health;

/// <summary>
/// Plain Pulumi deploys. Whoever is on call has an empty folder and a kubeconfig for the published Role. With
/// REDISINFRA_TEST_COMMAND, the steps run that program, such as the single file of a release.
/// </summary>
public sealed class OnCallJourney(Journey.State state) : Journey(state)
{
    private static readonly string[] s_topologies = ["cluster", "sentinel", "standalone", "twemproxy"];

    protected override bool HasClusterRole => false;

    private SmallStack Stack => new(Project, s_topologies);

    private string Folder => Directory.CreateDirectory(Path.Combine(Project.Folder, "on-call")).FullName;

    [Step]
    public async Task Status_WithoutAStack_SaysTheSameAsWithIt_ExceptForDrift()
    {
        var withStack = Parse((await StatusOfStackAsync()).Succeeded());

        var without = Parse((await RunAsync("status", "--json")).Succeeded());

        Assert.Equal(FactsOf(withStack), FactsOf(without).Where(fact => !fact.Contains("Drift wasn't checked")));
        Assert.Contains(FactsOf(without), fact => fact.Contains("Drift wasn't checked"));
    }

    [Step]
    public Task Commands_WithoutAStack_LoseNoWrite() => Stack.LosesNoWriteAsync(async () =>
    {
        (await RunAsync("switchover", "sentinel", "--yes")).Succeeded().Says("is the master now");
        (await RunAsync("restart", "cluster", "--yes")).Succeeded().Says("Restarted 6 of 6 pods");
        (await RunAsync("events", "sentinel")).Succeeded().Says("switchover");
        (await RunAsync("top", "--load-time", "1s")).Succeeded().Says(s_topologies);
        (await RunAsync("connect", "standalone", "--", "PING")).Succeeded().Says("PONG");
    });

    [Step]
    public async Task Commands_AfterAFailedUpdate_Work_AndOnlyRestartIsRefused()
    {
        Project.Set("sentinel.config", "{ loglevel: no-such-level }");
        (await Project.UpAsync()).Failed();

        (await RunAsync("status", "sentinel")).Succeeded().Says("note: RI4909 sentinel");
        (await RunAsync("restart", "sentinel", "--yes")).Refused("RI4909", "--stack STACK");
        (await RunAsync("switchover", "sentinel", "--yes")).Succeeded();
        (await RunAsync("events", "sentinel")).Succeeded();
        (await RunAsync("top", "sentinel", "--load-time", "1s")).Succeeded();
        (await RunAsync("connect", "sentinel", "--", "PING")).Succeeded();
        (await RunAsync("report", "sentinel")).Succeeded();

        Project.Set("sentinel.config", null);
        (await Project.UpAsync()).Succeeded();
        Assert.DoesNotContain("RI4909", (await RunAsync("status")).Succeeded().Output);
    }

    [Step]
    public async Task Commands_RecordIsMissing_NameTheWayOut_WhichWorks()
    {
        await Project.KubectlAsync("delete", "configmap", "standalone-declaration");

        (await RunAsync("status")).ExitedWith(ExitCodes.Unknown, "RI5010 standalone", "cluster: ok");
        (await RunAsync("restart", "standalone", "--yes")).Refused("RI5010", "`up` writes it again");
        (await RunAsync("connect", "standalone", "--", "PING")).Succeeded();
        (await RunAsync("report", "standalone", "--out", "missing.zip")).ExitedWith(ExitCodes.Unknown, "missing.txt");

        (await Project.UpAsync()).Succeeded();
        (await RunAsync("status")).Succeeded();
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();
    }

    [Step]
    public async Task Report_ServerHasCrashedInACommand_HasItsStackTrace_AndNoValueOrPassword()
    {
        const string Pod = "standalone-0";
        var leaks = new LeakSearch(Project);
        var value = leaks.NewPassword("a planted value");
        (await RunAsync("connect", "standalone", "--", "SET", "planted", value)).Succeeded();
        var script = RunAsync("connect", "standalone", "--", "EVAL", "while true do end", "1", "planted", value);
        await Project.WaitForLogAsync(Pod, "Slow script detected", "redis");
        var server = PodFaults.FindProcess(await Project.UidAsync(Pod));
        Assert.Equal(0, await Child.RunAsync("kill", ["-s", "SEGV", $"{server}"], _ => { }, default));
        (await script).Failed();
        await Poll.UntilAsync(
            async () => (await RunAsync("events", "standalone")).Output.Contains("container-end"), Poll.Healing,
            () => "the end of the server");
        await Project.WaitUntilReadyAsync(Pod);
        Assert.Contains(value[..14], await Project.KubectlAsync("logs", Pod, "-c", "redis", "--previous"));

        (await RunAsync("report", "--out", "crash.zip")).Succeeded();

        var files = await leaks.FindsNothingInReportAsync(Path.Combine(Folder, "crash.zip"));
        var crash = files[$"standalone/logs/{Pod}/redis.previous.log"];
        Assert.Matches(@"(?s)crashed by signal: 11.*\[0x[0-9a-f]+\]", crash);
        Assert.Contains("data-cluster-0-0", files["cluster/objects/PersistentVolumeClaim.json"]);
        Assert.DoesNotContain(files.Keys, name => name.Contains("Secret"));
        Assert.DoesNotContain("standalone-eu", files["standalone/objects/Pod.json"]);
        await Poll.UntilAsync(async () => (await RunAsync("status")).Exit == 0, Poll.Healing, () => "an ok status");
    }

    protected override async Task DeployAsync()
    {
        await Project.UsePlainPulumiAsync();
        Stack.Declare();
        Project.Set("cluster.replicasPerShard", "1");
        await Project.CreateClaimAsync("backups");
        Project.Set("cluster.backups", "{ to: { claim: { name: backups } } }");
        Project.Set("cluster.tls", "{ plainText: true }");
        Project.Set("standalone-eu", $"{{ topology: standalone, {SmallDeployment.Small}, {SmallDeployment.Claims} }}");
        (await Project.UpAsync()).Succeeded();
        await Stack.WriteKeysAsync();
        await new LeakSearch(Project).FindsNothingAsync();
    }

    private static JsonNode Parse(CliResult status) => JsonNode.Parse(status.Output[status.Output.IndexOf('{')..])!;

    /// <summary>The findings, the gaps for production, and the pods with their roles and states.</summary>
    private static IEnumerable<string> FactsOf(JsonNode status) =>
    [
        .. status["findings"]!.AsArray().Select(finding => $"{finding!["message"]}").Order(),
        .. status["deployments"]!.AsArray().Select(one => $"{one!["name"]} {one["productionGaps"]}").Order(),
        .. from deployment in status["deployments"]!.AsArray()
           from table in deployment!["tables"]!.AsArray()
           from row in table!["rows"]!.AsArray()
           let fact = $"{table["name"]} {table["summary"]} {row!["pod"]} {row["role"]} {row["state"]}"
           orderby fact
           select fact,
    ];

    private async Task<CliResult> StatusOfStackAsync()
    {
        string[] words = ["status", "--json", "--cwd", Project.Folder, "--stack", CliProject.Stack];
        await using var run = new CliRun(CliRun.Launcher, words, Project.Environment);
        return await run.EndAsync(CliProject.Limit);
    }

    /// <summary>Runs a command without the variables that lead to the state.</summary>
    private async Task<CliResult> RunAsync(string verb, params string[] more)
    {
        var program = Environment.GetEnvironmentVariable("REDISINFRA_TEST_COMMAND") ?? CliRun.Launcher;
        string[] words = ["-C", Folder, program, verb, "--context", Lab.Context, "-n", Project.Namespace, .. more];
        await using var run = new CliRun(
            "env", words, new Dictionary<string, string?> { ["KUBECONFIG"] = Project.Environment["KUBECONFIG"] });
        return await run.EndAsync(CliProject.Limit);
    }
}
