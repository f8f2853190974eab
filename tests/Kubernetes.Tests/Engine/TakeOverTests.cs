namespace Kubernetes.Tests.Engine;

/// <summary>The state is lost. The steps of docs/how-to/lost-state.md, with plain pulumi.</summary>
public sealed class TakeOverTests
{
    private const string Upsert = "PULUMI_K8S_UPSERT_EXISTING_OBJECTS", Adopt = "REDISINFRA_ADOPT";

    [LabFact]
    public async Task Up_StateIsLost_ChangesNothingUntilItMayTakeOver()
    {
        await using var project = await CliProject.CreateAsync();
        project.WriteAll();
        await project.UsePlainPulumiAsync();
        (await project.UpAsync()).Succeeded();
        await project.WriteKeysAsync();
        var deployed = await SnapshotAsync(project);
        var connection = await project.OutputAsync("connectionStrings", "shards");
        (await project.RunAsync("stack", "rm", "--force", "--yes", "--preserve-config")).Succeeded();
        (await project.RunAsync("stack", "init")).Succeeded();

        (await project.RunAsync("up", "--yes")).Failed("RI4703 ", $"{Adopt}={project.Namespace}/");
        project.Environment[Upsert] = "true";
        (await project.UpAsync()).Failed("RI4703 ");
        Assert.Equal(deployed, await SnapshotAsync(project));

        project.Environment[Adopt] = string.Join(',', AllTopologies.Names.Select(one => $"{project.Namespace}/{one}"));
        var declared = await File.ReadAllTextAsync(project.StackFile);
        await File.WriteAllTextAsync(project.StackFile, declared.Replace("replicasPerShard: 1", "replicasPerShard: 2"));
        (await project.RunAsync("up", "--yes")).Failed("RI4708 ", "set has the size 2 and is declared with 3");
        await File.WriteAllTextAsync(project.StackFile, declared);
        (await project.RunAsync("up", "--yes")).Succeeded();
        (project.Environment[Upsert], project.Environment[Adopt]) = (null, null);

        Assert.Equal(deployed, await SnapshotAsync(project));
        Assert.Equal(connection, await project.OutputAsync("connectionStrings", "shards"));
        await project.HasKeysAsync();
        (await project.RunAsync("preview", "--expect-no-changes")).Succeeded();
    }

    /// <summary>The same text as long as no object is replaced, no Secret changes, and no container restarts.</summary>
    private static async Task<string> SnapshotAsync(CliProject project) => string.Join(
        '\n', string.Join(' ', await project.UidsAsync()), await project.SecretsAsync(),
        await project.PodStartsAsync());
}
