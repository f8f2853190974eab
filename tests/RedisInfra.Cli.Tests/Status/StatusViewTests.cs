using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Status;
using RedisInfra.Cli.Tests.Deployed;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Health.Observed;

namespace RedisInfra.Cli.Tests.Status;

public sealed class StatusViewTests
{
    [Fact]
    public void Show_DeadNodeOfTwoDeployments_IsTheFirstLineAndOnlyThat()
    {
        var stack = new StackStatus([OnDeadNode("cache"), OnDeadNode("queue")]);

        var lines = Lines(stack);

        Assert.StartsWith("RI4930 node n1: cache-0", lines[0]);
        Assert.Contains("queue-0", lines[0]);
        Assert.EndsWith(" (failing)", lines[0]);
        Assert.Single(lines, line => line.StartsWith("RI4930", StringComparison.Ordinal));
        Assert.Contains("cache-0 - - - - n1 3 d failing RI4930", lines);
        Assert.Equal("Status: failing", lines[^1]);
    }

    [Fact]
    public void Show_ServerThatWasScaledByHand_HasEveryPod()
    {
        var lines = Lines(new StackStatus([Standalone("cache", Observe(Serving("cache-0"), Serving("cache-1")))]));

        Assert.Contains("cache: failing, standalone server", lines);
        Assert.Contains("cache-0 7 2.0 KiB 4.0 KiB 50 % n1 redis 8.8.0 3 d ok", lines);
        Assert.Contains("cache-1 7 2.0 KiB 4.0 KiB 50 % n1 redis 8.8.0 3 d failing RI4921", lines);
    }

    [Theory]
    [InlineData("proxies")]
    [InlineData("sentinels")]
    [InlineData("backups")]
    public void Show_MasterIsFull_OtherTablesAreNotCalledFailing(string kind)
    {
        var health = new DeploymentHealth([new(HealthLevel.Failing, ServerErrors.MemoryFull.At("cache-0"))]);
        var table = new StatusTable(kind, "cache", kind, [[StatusCell.State("ok")]]);

        Assert.Contains($"cache: {kind}", Lines(new StackStatus([new DeploymentStatus("cache", health, [table])])));
    }

    [Fact]
    public void Show_TwoDeployments_HasTotalsAndEndsWithWhatEachLacks()
    {
        var observation = Observe(Serving("cache-0"));

        var lines = Lines(new StackStatus([Standalone("cache", observation), Standalone("protected", Observe())]));

        Assert.Contains("Endpoint: cache.default.svc:6379", lines);
        Assert.Contains("Total: 1 of 1 pods ready, 7 keys, 2.0 KiB of 4.0 KiB (50 %)", lines);
        Assert.Contains("Total: 0 of 1 pods ready, keys and memory unknown", lines);
        Assert.Matches(@"^tls .* \(cache, protected\)$", lines[^5]);
        Assert.Matches(@"^protect .* \(cache\)$", lines[^3]);
    }

    [Theory]
    [InlineData(HealthLevel.Ok, 0, "ok")]
    [InlineData(HealthLevel.Failing, 1, "failing")]
    [InlineData(HealthLevel.AtRisk, 3, "at risk")]
    [InlineData(HealthLevel.Unknown, 4, "unknown")]
    public void Show_Level_IsTheExitCodeAndTheLastLine(HealthLevel level, int exitCode, string name)
    {
        var finding = new Finding(level, HealthErrors.DeclaredRisk.At("cache", "It is [marked]."));
        var stack = new StackStatus([new DeploymentStatus("cache", new DeploymentHealth([finding]), [])]);

        var lines = Lines(stack);

        Assert.Equal(exitCode, stack.ExitCode);
        Assert.Equal(level == HealthLevel.Ok ? $"note: {finding}" : $"{finding} ({name})", lines[0]);
        Assert.Equal($"Status: {name}", lines[^1]);
    }

    [Fact]
    public void Show_NothingThere_SaysSoAndIsOk()
    {
        var nothing = new StackStatus([]);

        Assert.Equal(["The stack has no Redis.", "", "Status: ok"], Lines(nothing));
        Assert.True((bool)JsonNode.Parse(StatusView.ToJson(nothing))!["ok"]!);
    }

    [Fact]
    public void ToJson_Always_HasLevelsFindingsAndRowsButNoContent()
    {
        var secret = new ObservedObject(Kinds.Secret, "files", "u", new JsonObject { ["data"] = "sesame" });
        var observation = Observe(Serving("cache-0")) with { Objects = [secret] };

        var text = StatusView.ToJson(new StackStatus([Standalone("cache", observation)]));

        var json = JsonNode.Parse(text)!;
        Assert.False((bool)json["ok"]!);
        Assert.Equal("at risk", (string?)json["level"]);
        Assert.Equal(observation.Time, (DateTimeOffset)json["checkedAt"]!);
        Assert.Equal("RI4901", (string?)json["findings"]![0]!["code"]);
        Assert.Equal("at risk", (string?)json["deployments"]![0]!["level"]);
        var row = json["deployments"]![0]!["tables"]![0]!["rows"]![0]!;
        Assert.Equal("cache-0", (string?)row["pod"]);
        Assert.Equal(2048, (long)row["memoryBytes"]!);
        Assert.Equal(50, (int)row["fillPercent"]!);
        Assert.Equal(7, (int)json["deployments"]![0]!["totals"]!["keys"]!);
        Assert.Equal("backups", (string?)json["deployments"]![0]!["productionGaps"]![0]!["item"]);
        Assert.DoesNotContain("sesame", text);
    }

    internal static List<string> Lines(StackStatus stack)
    {
        var output = new StringWriter();
        StatusView.Show(Terminal.Plain(output), stack);
        return [.. output.ToString().Trim().Split('\n').Select(line => Regex.Replace(line.Trim(), " +", " "))];
    }

    private static DeploymentStatus OnDeadNode(string name)
    {
        var pod = Serving($"{name}-0") with { IsReady = false, Agent = null };
        return Standalone(name, Observe(pod) with { Nodes = [new ObservedNode("n1", IsReady: false)] });
    }

    private static DeploymentStatus Standalone(string name, Observation observation)
    {
        var state = new StateDocument();
        state.AddServer(name, kubeconfig: null, StateDocument.StatefulSet(name));
        var component = state.Json["deployment"]!["resources"]![0]!;
        component["outputs"]!["endpoint"] = $"{name}.default.svc:6379";
        component["protect"] = name == "protected";
        var deployment = Assert.Single(state.Deployments);
        return DeploymentStatus.From(deployment, deployment.Declaration!, observation);
    }

    private static Observation Observe(params ObservedPod[] pods) => new(DateTimeOffset.UnixEpoch) { Pods = [.. pods] };

    private static ObservedPod Serving(string name) => new(name, name, StateDocument.Labels)
    {
        Workload = name[..^2],
        Node = "n1",
        CreatedAt = DateTimeOffset.UnixEpoch.AddDays(-3),
        Container = "redis",
        IsRunning = true,
        IsReady = true,
        Agent = AgentReply.Done with
        {
            Health = new HealthReport
            {
                Info = "redis_version:8.8.0\nrole:master\nused_memory:2048\nmaxmemory:4096\ndb0:keys=7,expires=0",
            },
        },
    };
}
