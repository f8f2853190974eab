using System.Text.Json.Nodes;
using RedisInfra.Cli.Status;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health;
using RedisInfra.Model.Health.Findings;

namespace RedisInfra.Cli.Tests.Status;

/// <summary>The status of a pool with 108 shards that have replicas.</summary>
public sealed class ManyShardsTests
{
    private static readonly string[] s_shards = [.. Enumerable.Range(0, 108).Select(i => $"cache-a-{i}")];

    [Fact]
    public void Show_SameFindingAtEachShard_IsShownOnceAndJsonHasAll()
    {
        var findings = s_shards.Select(shard => new Finding(
            shard == "cache-a-77" ? HealthLevel.Failing : HealthLevel.AtRisk, HealthErrors.DeclaredRisk.At(shard)));
        var stack = new StackStatus([new DeploymentStatus("cache", new DeploymentHealth([.. findings]), [])]);

        var text = string.Join(' ', StatusViewTests.Lines(stack));

        Assert.Equal(2, text.Split(HealthErrors.DeclaredRisk.Code).Length - 1);
        Assert.Contains("106 more times", text);
        Assert.Contains("cache-a-77", text);
        Assert.Contains("--json lists all 108 findings", text);
        Assert.Equal(108, JsonNode.Parse(StatusView.ToJson(stack))!["findings"]!.AsArray().Count);
    }

    [Fact]
    public void Show_TablesOfEachShard_AreThoseWithTheMostFaults()
    {
        var tables = s_shards.SelectMany(shard => new[] { Table("servers", shard), Table("sentinels", shard) });
        var stack = new StackStatus([new DeploymentStatus("cache", new DeploymentHealth([]), [.. tables])]);

        var lines = StatusViewTests.Lines(stack);

        Assert.Equal(20, lines.Count(line => line.Contains("-pod ", StringComparison.Ordinal)));
        Assert.Contains(lines, line => line.Contains("cache-a-77-pod", StringComparison.Ordinal));
        Assert.Contains("In 98 other shards, 196 of 196 pods are ok.", string.Join(' ', lines));
        Assert.Contains("cache-a-107-pod", StatusView.ToJson(stack));
    }

    private static StatusTable Table(string kind, string shard) => new(kind, shard, kind,
        [[StatusCell.Word("pod", $"{shard}-pod"), StatusCell.State(shard == "cache-a-77" ? "failing" : "ok")]]);
}
