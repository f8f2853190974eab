namespace Kubernetes.Tests.Engine;

/// <summary>The state is lost. The steps of docs/how-to/lost-state.md, with plain pulumi.</summary>
[Collection(AllTopologiesCollection.Name)]
public sealed class LostStateTests(AllTopologiesCollection.Deployed deployed)
{
    private const string Upsert = "PULUMI_K8S_UPSERT_EXISTING_OBJECTS", Adopt = "REDISINFRA_ADOPT";

    private CliProject Project => deployed.Project;

    [LabFact]
    public async Task Up_StateIsLost_AdoptsTheDeploymentsAndChangesNothing()
    {
        await Project.WriteKeysAsync();
        var before = await SnapshotAsync();
        var connection = await Project.OutputAsync("connectionStrings", "shards");
        (await Project.RunAsync("stack", "rm", "--force", "--yes", "--preserve-config")).Succeeded();
        (await Project.RunAsync("stack", "init")).Succeeded();

        await AdoptAsync();

        Assert.Equal(before, await SnapshotAsync());
        Assert.Equal(connection, await Project.OutputAsync("connectionStrings", "shards"));
        await Project.HasKeysAsync();
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();
    }

    private async Task AdoptAsync()
    {
        var deployments = AllTopologies.Names.Select(name => $"{Project.Namespace}/{name}");
        Project.Environment[Adopt] = string.Join(',', deployments);
        Project.Environment[Upsert] = "true";
        (await Project.RunAsync("up", "--yes")).Succeeded();
        Project.Environment[Upsert] = null;
        Project.Environment[Adopt] = null;
    }

    /// <summary>The same text as long as no object is replaced, no Secret changes, and no container restarts.</summary>
    private async Task<string> SnapshotAsync() => string.Join(
        '\n', string.Join(' ', await Project.UidsAsync()), await Project.SecretsAsync(),
        await Project.PodStartsAsync());
}
