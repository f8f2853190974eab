using RedisInfra.Model.Health.Findings;

namespace RedisInfra.Model.Tests.Health.Rules;

public sealed class UnfinishedRestartsTests
{
    [Fact]
    public void Find_AnInterruptedUpdateHasLeftAPod_NamesIt()
    {
        var deployment = new TestDeployment();
        Assert.Empty(UnfinishedRestarts.Find(deployment.Declared, deployment.Seen));

        deployment.ChangePod(0, pod => pod with { IsOutdated = true });

        var finding = Assert.Single(UnfinishedRestarts.Find(deployment.Declared, deployment.Seen));
        Assert.Matches($"^RI4909 .* older template: {deployment.Pod(0).Name}\\.", $"{finding.Message}");
    }

    [Fact]
    public void Find_AnotherDeploymentOfTheNamespaceIsUpdated_FindsNothing()
    {
        var other = new TestDeployment(name: "other");
        other.ChangePod(0, pod => pod with { IsOutdated = true });

        Assert.Empty(UnfinishedRestarts.Find(new TestDeployment().Declared, other.Seen));
    }
}
