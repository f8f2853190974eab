using RedisInfra.Model.Health;
using RedisInfra.Model.Health.Findings;

namespace RedisInfra.Model.Tests.Health.Rules;

public sealed class UnsupportedDirectiveTests
{
    [Fact]
    public void Evaluate_UnsupportedDirectives_AreNamedInANote()
    {
        var cache = new TestDeployment();
        var declared = cache.Declared with { UnsupportedDirectives = ["hash-seed", "search-timeout"] };

        var note = Assert.Single(DeploymentHealth.Evaluate(declared, cache.Seen).Findings);

        Assert.Equal(HealthLevel.Ok, note.Level);
        Assert.Contains("unsupportedConfig has hash-seed, search-timeout", $"{note}");
    }
}
