using RedisInfra.Cli.Status;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Tests.Deployed;

/// <summary>Two deployments are called "cache" in Kubernetes, and one of them also in Pulumi.</summary>
public sealed class SameNameTests
{
    [Theory]
    [InlineData("blog", "shop/cache", "blog/cache")]
    [InlineData("shop", "cache/cache", "second/cache")]
    public void Find_SharedName_NeedsTheQualifierThatItsRefusalNames(string otherNamespace, string first, string second)
    {
        var records = Records(otherNamespace);

        var refusal = Assert.Throws<DiagnosticException>(() => records.Find("cache"));

        Assert.Contains($"{first}, {second}", refusal.Message);
        Assert.Equal("cache", records.Find(first).ResourceName);
        Assert.Equal(("second", "cache"), (records.Find(second).ResourceName, records.Find(second).Name));
    }

    [Fact]
    public async Task Status_BothHaveTheSameFinding_ListsItForEach()
    {
        var status = await StackStatus.ReadAsync(Records("blog").Deployments, default);

        Assert.Equal(["shop/cache", "blog/cache"], status.Deployments.Select(deployment => deployment.Name));
        Assert.Equal(["shop/cache", "blog/cache"], status.Health.Findings.Select(finding => finding.Message.Where));
    }

    [Theory]
    [InlineData("redisinfra restore cache-main --before-flush", "redisinfra restore shop/cache-main --before-flush")]
    [InlineData("redisinfra connect cache --pod cache-0", "redisinfra connect shop/cache --pod cache-0")]
    [InlineData("Run `redisinfra takeover rollback cache`.", "Run `redisinfra takeover rollback shop/cache`.")]
    [InlineData("Run redisinfra up for cache.", "Run redisinfra up for cache.")]
    public void Status_AdviceHasACommand_QualifiesOnlyItsDeployment(string advice, string expected) =>
        Assert.Equal(expected, DeploymentStatus.QualifyCommands(advice, "shop/", "cache"));

    private static StackRecords Records(string otherNamespace)
    {
        var state = new StateDocument();
        foreach (var (name, @namespace) in new[] { ("cache", "shop"), ("second", otherNamespace) })
        {
            state.Add("redisinfra:index:RedisCluster", name);
            state.Add(
                "redisinfra:index:Preflight", $"{name}-preflight", name,
                $$"""{ "kubernetes": { "deployment": "cache", "namespace": "{{@namespace}}", "context": "a" } }""");
        }

        return new StackRecords(state.Deployments);
    }
}
