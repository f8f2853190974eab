namespace Kubernetes.Tests.Storage;

/// <summary>A wrong NFS export fails early, and the corrected <c>up</c> works.</summary>
public sealed class NfsMistakeTests : ProjectFixture
{
    private const string Server = "10.250.0.2";
    private const string Small = "resources: { cpu: 10m, memory: 64Mi }";
    private const UnixFileMode WritableByAll = (UnixFileMode)0b111_111_111;

    private string Export => Path.Combine(Lab.NfsExport, Project.Namespace);

    protected override Task SetUpAsync()
    {
        Directory.CreateDirectory(Export).UnixFileMode = (UnixFileMode)0b111_101_101;
        return Project.KubectlAsync(
            "label", "--overwrite", "namespace", Project.Namespace, "pod-security.kubernetes.io/enforce=restricted");
    }

    protected override Task CleanUpAsync()
    {
        Directory.Delete(Export, recursive: true);
        return Task.CompletedTask;
    }

    [LabFact]
    public async Task Up_WrongExportsOfASingleServer_FailBeforeAnythingIsCreated_AndCanBeCorrected()
    {
        CreateFolder("good");
        await FailsAsync(Nfs("/good", server: "nfs.invalid"), "RI2622 ", "name can't be resolved");
        await FailsAsync(Nfs("/missing"), "RI2622 ", "has no such export");
        await FailsAsync(Nfs(""), "RI2611 ", "user 999 cannot write");

        // This export works, so the volume and its PVC are created before the files of somebody else are found.
        CreateFolder("taken");
        await File.WriteAllTextAsync(Path.Combine(CreateFolder("taken/q-0"), "dump.rdb"), "REDIS");
        Declare(Nfs("/taken"));
        (await Project.UpAsync()).Failed("RI4830 ");
        Declare(Nfs("/good"));
        (await Project.RunAsync("up", "--yes")).Succeeded();
        await Project.RedisAsync("q-0", "SET key value");
        await Project.RedisAsync("q-0", "SAVE");

        Declare(Nfs("/moved"));
        (await Project.RunAsync("up", "--yes")).Refused("RI4607 ", "nfs.md#moving-to-another-export");
        var destroyed = (await Project.RunAsync("destroy", "--yes", "--skip-preview")).Succeeded();
        destroyed.Says(Location("good/q-0"));
        Assert.DoesNotContain(Location("taken/q-0"), destroyed.Output);
        Directory.Move(Path.Combine(Export, "good"), Path.Combine(Export, "moved"));
        (await Project.UpAsync()).Succeeded();
        Assert.Equal("value", await Project.RedisAsync("q-0", "GET key"));

        void Declare(string storage) => Project.WriteDeployment("q", $"topology: standalone\n{Small}\n{storage}");

        async Task FailsAsync(string storage, params string[] says)
        {
            Declare(storage);
            (await Project.UpAsync()).Failed(says);
            Assert.Empty(await Project.ObjectsAsync());
            Assert.Empty(await Project.NfsVolumesAsync());
        }
    }

    [LabFact]
    public async Task Destroy_AfterAnUpThatWasKilledWhileItsTestPodRan_LeavesNothing()
    {
        Project.WriteDeployment("q", $"topology: standalone\n{Small}\n{Nfs("/missing")}");
        await using (var run = Project.Start("up", "--yes", "--skip-preview"))
        {
            await Poll.UntilAsync(
                async () => (await Project.ObjectsAsync()).Keys.Any(
                    name => name.StartsWith("Pod/q-nfs-check-", StringComparison.Ordinal)),
                Poll.Healing, () => run.Text);
            await run.KillAllAsync();
        }

        (await Project.RunAsync("destroy", "--yes", "--skip-preview")).Succeeded();

        await Project.WaitUntilOnlyAsync();
        Assert.Empty(await Project.NfsVolumesAsync());
    }

    [LabFact]
    public async Task Up_ClusterWithFewerShardsThanItsFiles_IsOneError_AndCanBeRolledBack()
    {
        CreateFolder("good");
        Declare(4);
        (await Project.UpAsync()).Succeeded();
        (await Project.RunAsync("destroy", "--yes", "--skip-preview")).Succeeded();

        Declare(3);
        var refused = (await Project.UpAsync()).Failed("RI3011 ", "Declare 4 shards");
        Assert.DoesNotContain("RI3013", refused.Output);
        Declare(4);
        (await Project.UpAsync()).Succeeded();

        void Declare(int shards) => Project.WriteDeployment(
            "c", $"topology: cluster\nshards: {shards}\nreplicasPerShard: 0\n{Small}\n{Nfs("/good")}");
    }

    private string Nfs(string folder, string server = Server) =>
        $"storage: {{ nfs: {{ server: {server}, path: /export/{Project.Namespace}{folder}, size: 100Mi }} }}";

    private string Location(string folder) => $"{Server}:/export/{Project.Namespace}/{folder}";

    private string CreateFolder(string name)
    {
        var folder = Directory.CreateDirectory(Path.Combine(Export, name));
        folder.UnixFileMode = WritableByAll;
        return folder.FullName;
    }
}
