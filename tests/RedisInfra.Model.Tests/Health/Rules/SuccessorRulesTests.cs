using System.Text.Json.Nodes;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Servers;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Health.Rules;

namespace RedisInfra.Model.Tests.Health.Rules;

public sealed class SuccessorRulesTests
{
    private readonly TestDeployment _cache = new();

    [Theory]
    [InlineData("next", WriteFence.Closed, "RI8030 Ok Warn")]
    [InlineData(null, WriteFence.Closed, "RI8012 Failing Warn cache-0")]
    [InlineData("next", 0, "")]
    public void Evaluate_IsOnlyReplacedWithASuccessorAndAFence(string? successor, int minReplicas, string expected)
    {
        var annotations = new JsonObject { [SuccessorRules.ReplacedBy] = successor };
        var metadata = new JsonObject { ["annotations"] = annotations };
        var mounted = new ObservedObject(Kinds.Secret, "cache-access", "uid", [])
        {
            Content = new() { ["metadata"] = metadata },
        };
        _cache.Seen = _cache.Seen with { Objects = _cache.Seen.Objects.Add(mounted) };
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
