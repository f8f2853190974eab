using RedisInfra.Model.Health;
using RedisInfra.Model.Health.Rules;

namespace RedisInfra.Model.Tests.Health;

public sealed class RuleListTests
{
    [Fact]
    public void All_Always_HasEachClassOfTheRulesFolderOnce()
    {
        var classes = typeof(PodRules).Assembly.GetTypes()
            .Where(type => type.Namespace == typeof(PodRules).Namespace && !type.IsNested)
            .Select(type => type.Name).Order().ToList();
        var listed = RuleList.All.Select(rule => rule.Find.Method.DeclaringType!.Name).Order();

        Assert.Equal(classes, listed);
        Assert.All(classes, name => Assert.EndsWith("Rules", name));
    }
}
