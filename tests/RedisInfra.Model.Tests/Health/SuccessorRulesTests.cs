using System.Text.Json.Nodes;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Servers;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Takeover;

namespace RedisInfra.Model.Tests.Health;

public sealed class SuccessorRulesTests
{
    private readonly TestDeployment _cache = new();

    [Theory]
    [InlineData("next", WriteFence.Closed, "RI8030 Ok Warn")]
    [InlineData(null, WriteFence.Closed, "RI8012 Failing Warn cache-0")]
    [InlineData("next", 0, "")]
    public void Evaluate_IsOnlyReplacedWithASuccessorAndAFence(string? successor, int minReplicas, string expected)
    {
        var annotations = new JsonObject { [ApplicationSecrets.ReplacedBy] = successor };
        var metadata = new JsonObject { ["annotations"] = annotations };
        _cache.Declare(new DeclaredObject(Kinds.Secret, "cache-access"));
        _cache.Change(Kinds.Secret, found => found with { Content = new() { ["metadata"] = metadata } });
        var report = new HealthReport
        {
            Info = "role:master",
            MinReplicas = minReplicas,
            WriteError = minReplicas > 0 ? "NOREPLICAS" : null,
        };
        _cache.ChangePod(0, pod => pod with { Agent = TestDeployment.Reply(report) });

        _cache.AssertFindings(expected);
    }
}
