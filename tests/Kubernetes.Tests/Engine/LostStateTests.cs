namespace Kubernetes.Tests.Engine;

/// <summary>The state is lost. The steps of docs/how-to/lost-state.md, with plain pulumi.</summary>
[Collection(AllTopologiesCollection.Name)]
public sealed class LostStateTests(AllTopologiesCollection.Deployed deployed)
{
    private const string Upsert = "PULUMI_K8S_UPSERT_EXISTING_OBJECTS", Adopt = "REDISINFRA_ADOPT";

    private CliProject Project => deployed.Project;

    [LabFact]
    public async Task Up_StateIsLost_ChangesNothingUntilItMayAdoptTheDeployments()
    {
        await Project.WriteKeysAsync();
        var before = await SnapshotAsync();
        var connection = await Project.OutputAsync("connectionStrings", "shards");
        (await Project.RunAsync("stack", "rm", "--force", "--yes", "--preserve-config")).Succeeded();
        (await Project.RunAsync("stack", "init")).Succeeded();

        await UpIsRefusedAsync();
        Assert.Equal(before, await SnapshotAsync());
        await AdoptOnlyAsDeployedAsync();

        Assert.Equal(before, await SnapshotAsync());
        Assert.Equal(connection, await Project.OutputAsync("connectionStrings", "shards"));
        await Project.HasKeysAsync();
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();
    }

    private async Task UpIsRefusedAsync()
    {
        (await Project.RunAsync("up", "--yes")).Failed("RI4703 ", $"{Adopt}={Project.Namespace}/");
        Project.Environment[Upsert] = "true";
        (await Project.UpAsync()).Failed("RI4703 ");
    }

    private async Task AdoptOnlyAsDeployedAsync()
    {
        var deployments = AllTopologies.Names.Select(name => $"{Project.Namespace}/{name}");
        Project.Environment[Adopt] = string.Join(',', deployments);
        var declared = await File.ReadAllTextAsync(Project.StackFile);
        await File.WriteAllTextAsync(Project.StackFile, declared.Replace("replicasPerShard: 1", "replicasPerShard: 2"));
        (await Project.RunAsync("up", "--yes")).Failed("RI4708 ", "set has the size 2 and is declared with 3");

        await File.WriteAllTextAsync(Project.StackFile, declared);
        (await Project.RunAsync("up", "--yes")).Succeeded();
        Project.Environment[Upsert] = null;
        Project.Environment[Adopt] = null;
    }

    /// <summary>The same text as long as no object is replaced, no Secret changes, and no container restarts.</summary>
    private async Task<string> SnapshotAsync() => string.Join(
        '\n', string.Join(' ', await Project.UidsAsync()), await Project.SecretsAsync(),
        await Project.PodStartsAsync());
}
