namespace Kubernetes.Tests.Zookeeper;

/// <summary>Servers find files from an earlier time: after a destroy, and after the ensemble was smaller.</summary>
public sealed class ZookeeperOldFilesTests : NfsEnsemble
{
    [LabFact]
    public async Task Up_AfterDestroy_AnEmptyFirstServerJoinsTheOthers_AndServersThatLeftJoinAgain()
    {
        (await Project.UpAsync()).Succeeded();
        await using (var client = await ConnectAsync())
            await client.CreateAsync("/kept", "yes");
        (await Project.RunAsync("destroy", "--yes", "--skip-preview")).Succeeded();
        Directory.Delete(Path.Combine(Export, DataFolder, Pod(0), "version-2"), recursive: true);
        Directory.Delete(Path.Combine(Export, $"{Pod(0)}-log", "version-2"), recursive: true);

        foreach (var servers in new[] { 3, 1, 3 })
        {
            Write(servers);
            (await Project.UpAsync()).Succeeded();
            Assert.Single((await RolesAsync()).Values, role => role == "leader");
            await using var client = await ConnectAsync();
            Assert.Equal("yes", await client.ReadAsync("/kept"));
        }

        Assert.Single(Directory.GetDirectories(Path.Combine(Export, DataFolder, Pod(2)), "version-2.left-*"));
    }
}
