using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Rollout;

namespace RedisInfra.Model.Tests.Health.Rules;

/// <summary>Servers whose next pod wouldn't find their files.</summary>
public sealed class MisplacedFilesTests
{
    [Theory]
    [InlineData(Durability.Volume, "data-cache-0", false, "")]
    [InlineData(Durability.Volume, "data-cache-0/x", false, "RI4914 AtRisk Warn cache-0")]
    [InlineData(Durability.Volume, "data-cache-0", true, "RI4914 AtRisk Warn cache-0")]
    [InlineData(Durability.Replicas, "data-cache-0", true, "")]
    public void Evaluate_Server_IsAtRiskIfItsFilesAreNotOnTheDeclaredVolume(
        Durability durability, string location, bool isEphemeral, string expected)
    {
        var cache = new TestDeployment(replicas: 2);
        var template = $"data-{ObservedObject.AnyPod}";
        cache.Change(Kinds.StatefulSet, found => found with { Durability = durability, DataLocation = template });
        cache.ChangePod(0, pod => pod with { WasReady = true, DataLocation = location, IsEphemeral = isEphemeral });
        cache.ChangePod(1, pod => pod with { WasReady = true, DataLocation = "data-cache-1" });

        cache.AssertFindings(expected);
    }
}
