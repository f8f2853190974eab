using RedisInfra.Cli.Common;
using RedisInfra.Provider.Pods;

namespace RedisInfra.Cli.Tests.Upgrades;

public sealed class UpgradeTests
{
    [Fact]
    public void NextVersion_Always_HasPatchesThatApply() => Assert.All(
        NextVersion.NewInput.Concat(NextVersion.NewAgent),
        patch => Assert.Contains(patch.Code, patch.ReadPatched(Repository.Root)));

    /// <summary>Other bytes would restart the pods of all users.</summary>
    [Fact]
    [Trait("Category", "Slow")]
    public async Task Agent_OfAnotherVersionCommitAndFolder_HasTheSameBytes()
    {
        await using var sources = new SourceCopy();

        var folder = await sources.BuildAsync("RedisInfra.Agent.Loader", "1.2.3-rc.4");

        Assert.NotEmpty(AgentProgram.Files);
        Assert.All(
            AgentProgram.Files.Keys,
            name => Assert.Equal(AgentProgram.Files[name], File.ReadAllBytes(Path.Combine(folder, name))));
    }
}
