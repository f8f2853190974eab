namespace Kubernetes.Tests.Storage;

/// <summary>What protect refuses, what destroy leaves, and what the next up finds, with plain pulumi.</summary>
public sealed class KeptDataTests : ProjectFixture
{
    private const string Protected = "protect: true,";
    private const string Password = "a-password-of-some-length";
    private const string LargerSize = "200Mi";

    [LabFact]
    public async Task AllTopologies_ProtectedThenDestroyedAndDeployedAgain_KeepTheirKeys()
    {
        Project.WriteAll(Protected);
        await Project.UsePlainPulumiAsync();
        (await Project.UpAsync()).Succeeded();
        await Project.WriteKeysAsync();
        var firstPassword = await Project.SecretAsync("alone-auth", "password");

        await ProtectionRefusesDeletionAsync();
        await ProtectionAllowsChangesAsync();
        await DestroyLeavesOnlyPvcsAsync();

        Project.WriteAll(size: LargerSize);
        (await Project.RunAsync("up", "--yes")).Succeeded();
        await Project.HasKeysAsync();
        Assert.DoesNotContain(await Project.SecretAsync("alone-auth", "password"), (string[])[firstPassword, Password]);
    }

    private async Task ProtectionRefusesDeletionAsync()
    {
        var objects = await Project.UidsAsync();

        (await Project.RunAsync("destroy", "--yes", "--skip-preview")).Failed("-last-check", "protect");
        await File.WriteAllTextAsync(Project.StackFile, $$"""
            config: { "kubernetes:context": {{Lab.Context}}, "redis-infra:redis": {} }
            """);
        (await Project.UpAsync()).Failed("-last-check", "protect");

        Assert.Equal(objects, await Project.UidsAsync());
    }

    private async Task ProtectionAllowsChangesAsync()
    {
        Project.WriteAll($"{Protected} password: {Password},", LargerSize);
        (await Project.RunAsync("up", "--yes")).Succeeded();
        await Project.HasKeysAsync();
    }

    private async Task DestroyLeavesOnlyPvcsAsync()
    {
        Project.WriteAll($"password: {Password},", LargerSize);
        (await Project.UpAsync()).Succeeded();
        var objects = await Project.ObjectsAsync();
        var pvcs = objects.Keys.Where(name => name.StartsWith("PersistentVolumeClaim/", StringComparison.Ordinal));

        (await Project.RunAsync("destroy", "--yes", "--skip-preview")).Succeeded();

        await Project.WaitUntilOnlyAsync([.. pvcs]);
    }
}
