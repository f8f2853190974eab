using RedisInfra.Cli.Common;
using RedisInfra.Runner.Testing;

namespace RedisInfra.Cli.Tests.Runner;

public class TestCommandTests
{
    [Fact]
    public void Choose_Unit_NeedsNoServersAndNoLab()
    {
        var plan = TestCommand.Choose(["unit"], "SlotTests");

        Assert.True(plan.IsQuick);
        Assert.Equal([Suite.Unit], plan.Filters.Keys);
    }

    [Fact]
    public void Choose_OnlyAFilter_SelectsFromAllButSoakTests() =>
        Assert.Equal("(Category!=Soak)&(HealTests)", TestCommand.Choose([], "HealTests").Filters[Suite.Lab]);

    [Theory]
    [InlineData(nameof(TestCommandTests))]
    [InlineData("FullyQualifiedName~Runner.testcommandtests")]
    public void InProjectsWith_AName_LeavesOutOtherProjectsAndTheirServers(string filter)
    {
        var plan = TestPlan.All.InProjectsWith(filter, Repository.Root);

        Assert.Equal([Suite.Unit], plan.Filters.Keys);
        Assert.EndsWith("Cli.Tests", Assert.Single(plan.ProjectsOf(Suite.Unit, Repository.Root)));
    }

    [Theory]
    [InlineData("FullyQualifiedName!~TestCommandTests")]
    [InlineData("TestCommandTests|Category=Slow")]
    public void InProjectsWith_AnExpression_KeepsAllProjects(string filter) =>
        Assert.Same(TestPlan.All, TestPlan.All.InProjectsWith(filter, Repository.Root));

    [Fact]
    public void Choose_TwoFeatures_HasTheFoldersOfBoth()
    {
        var plan = TestCommand.Choose(["backups", "zookeeper"], filter: null);

        Assert.False(plan.IsQuick);
        Assert.All([Suite.Unit, Suite.Redis, Suite.Lab], suite =>
            Assert.Matches(@"~\.backups\..*\|.*~\.zookeeper\.", plan.Filters[suite]));
    }

    [Fact]
    public void Parse_UnknownName_ListsTheFeatures()
    {
        var parsed = TestCommand.Create(Terminal.Plain(TextWriter.Null)).Parse("backup");

        var error = Assert.Single(parsed.Errors).Message;
        Assert.Contains("backups, ", error);
        Assert.All(Features.Main, name => Assert.Contains(name, error));
    }

    [Fact]
    public void Parse_FeatureSpelledAsItsFolder_IsAccepted() =>
        Assert.Empty(TestCommand.Create(Terminal.Plain(TextWriter.Null)).Parse("Backups").Errors);
}
