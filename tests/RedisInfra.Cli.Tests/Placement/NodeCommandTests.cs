using k8s.Models;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Placement;
using RedisInfra.Kubernetes.Placement;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Placement.Recovery;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Tests.Placement;

public class NodeCommandTests
{
    [Theory]
    [InlineData("failover orders")]
    [InlineData("failover orders --node-is-off a --node-is-off b")]
    public async Task Failover_WithoutLost_IsRefusedBeforeTheStateIsRead(string line)
    {
        var parsed = Root.Create(Terminal.Plain(TextWriter.Null)).Parse(line);

        var refusal = await Assert.ThrowsAsync<DiagnosticException>(
            () => parsed.InvokeAsync(new() { EnableDefaultExceptionHandler = false }));

        Assert.Contains("redisinfra switchover", Assert.Single(refusal.Diagnostics).Remedy);
    }

    [Theory]
    [InlineData("fail", "failover")]
    [InlineData("replace-node a --accept", "--accept-data-loss")]
    public void Completion_BeginningOfAWord_OffersTheWord(string line, string word) => Assert.Contains(
        Root.Create(Terminal.Plain(TextWriter.Null)).Parse(line).GetCompletions(), item => item.Label == word);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void DescribePlan_Always_AsksForANewNodeOnlyIfAVolumeIsReplaced(bool replacesVolume)
    {
        var labels = new Dictionary<string, string>();
        ReplacedPod[] steps =
        [
            new(new("proxy-0", "1", labels), []),
            new(new("cache-0", "2", labels), replacesVolume ? ["data-cache-0"] : []),
        ];

        var lines = ReplaceNodeCommand.DescribePlan("node-b", steps).ToList();

        Assert.Equal(replacesVolume ? 3 : 2, lines.Count);
        Assert.Equal(replacesVolume, lines[^1].Contains("Add a node in place of node-b first"));
    }

    [Fact]
    public void RequireConsent_OneOfTwoLastCopiesIsGivenUp_RefusesTheOther()
    {
        var labels = new Dictionary<string, string>();
        ReplacedPod[] steps =
        [
            new(new("proxy-0", "1", labels), []),
            new(new("cache-0", "2", labels) { Container = "redis" }, ["data-cache-0"]),
            new(new("cache-1", "3", labels) { Container = "redis" }, ["data-cache-1"]),
        ];

        var refusal = Assert.Throws<DiagnosticException>(() => ReplaceNodeCommand.RequireConsent(steps, ["cache-0"]));

        Assert.StartsWith("RI5161 cache-1", $"{Assert.Single(refusal.Diagnostics)}");
        ReplaceNodeCommand.RequireConsent(steps, ["cache-0", "cache-1"]);
    }

    [Fact]
    public async Task RequireOff_YesAlone_ConfirmsNoMachine()
    {
        var census = new NodeCensus(new Dictionary<string, NodeState>(), new Dictionary<string, VolumeReach>());
        var approval = new Approval(Terminal.Plain(TextWriter.Null), yes: true, nodesOff: ["a"]);

        var refusal = await Assert.ThrowsAsync<DiagnosticException>(
            () => approval.RequireOffAsync(census, ["a", "b"], CancellationToken.None));

        Assert.StartsWith("RI5151 b", refusal.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("True", NodeState.Ready)]
    [InlineData("Unknown", NodeState.OutOfService)]
    public void StateOf_TaintedNode_IsOnlyOutOfServiceIfItIsNotReady(string status, NodeState state)
    {
        var node = new V1Node
        {
            Metadata = new() { Name = "a" },
            Spec = new() { Taints = [new() { Key = NodeTaint.OutOfService, Effect = "NoExecute" }] },
            Status = new() { Conditions = [new() { Type = "Ready", Status = status }] },
        };

        Assert.Equal(state, NodeCensusReader.StateOf(node.ToObserved()));
    }

    [Theory]
    [InlineData("kubernetes.io/hostname", "a", "a.example.com", true)]
    [InlineData("kubernetes.io/hostname", "deleted", "deleted", true)]
    [InlineData("topology.kubernetes.io/zone", "z", "a.example.com", false)]
    public void ReachOf_NodeAffinity_OnlyPinsTheVolumeOfOneMachine(string key, string value, string node, bool isPinned)
    {
        var labels = new Dictionary<string, string>
        {
            ["kubernetes.io/hostname"] = "a",
            ["topology.kubernetes.io/zone"] = "z",
        };
        var rule = new V1NodeSelectorRequirement { Key = key, OperatorProperty = "In", Values = [value] };
        var selector = new V1NodeSelector { NodeSelectorTerms = [new() { MatchExpressions = [rule] }] };
        var volume = new V1PersistentVolume { Spec = new() { NodeAffinity = new() { Required = selector } } };

        var nodes = new NodeList([new V1Node { Metadata = new() { Name = "a.example.com", Labels = labels } }]);

        var reach = nodes.ReachOf(volume)!;

        Assert.Equal((node, isPinned), (Assert.Single(reach.Nodes), reach.IsPinned));
        Assert.Equal(!isPinned, reach.IsZonal);
    }
}
