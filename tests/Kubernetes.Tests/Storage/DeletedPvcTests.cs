namespace Kubernetes.Tests.Storage;

/// <summary>Somebody deletes PVCs by mistake, and then follows docs/how-to/deleted-pvc.md.</summary>
public sealed class DeletedPvcTests
{
    private const string Retain = """{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}""";
    private const string Reserve = """[{"op":"remove","path":"/spec/claimRef/uid"}]""";
    private const string Sentinel =
        "topology: sentinel\nreplicasPerShard: 1\nproxy: none\nsentinelResources: { cpu: 10m, memory: 48Mi }";

    [LabTheory]
    [InlineData("topology: standalone", 1)]
    [InlineData(Sentinel, 2)]
    public async Task Up_AllPvcsAreTerminating_IsRefusedAndTheKeysCanBeSaved(string topology, int pods)
    {
        await using var project = await CliProject.CreateAsync();
        Declare("64Mi");
        (await project.UpAsync()).Succeeded();
        for (var number = 0; number < pods; number++)
            await project.RedisAsync($"q-{number}", "SET key value");
        var starts = await project.PodStartsAsync();
        var volumes = (await project.KubectlAsync("get", "pvc", "-o", "jsonpath={..volumeName}")).Split(' ');
        await project.KubectlAsync("delete", "pvc", "--all", "--wait=false");

        Declare("80Mi");
        (await project.UpAsync()).Failed("RI4625 q-0", "is being deleted", $"kubectl patch pv {volumes[0]}");
        Assert.Equal(starts, await project.PodStartsAsync());

        await PatchVolumesAsync("merge", Retain);
        await project.KubectlAsync("scale", "statefulset", "q", "--replicas=0");
        await Poll.UntilAsync(
            async () => await project.KubectlAsync("get", "pvc", "-o", "name") == "", Poll.Healing, () => "no PVCs");
        await PatchVolumesAsync("json", Reserve);
        await project.KubectlAsync("scale", "statefulset", "q", $"--replicas={pods}");
        (await project.RunAsync("up", "--yes", "--refresh")).Succeeded();

        Assert.Equal("value", await project.RedisAsync("q-0", "GET key"));
        await PatchVolumesAsync("merge", Retain.Replace("Retain", "Delete"));

        void Declare(string memory) => project.WriteDeployment("q", $$"""
            {{topology}}
            storage: { claims: { size: 100Mi } }
            resources: { cpu: 10m, memory: {{memory}} }
            """);

        Task PatchVolumesAsync(string type, string patch) =>
            project.KubectlAsync(["patch", "pv", .. volumes, "--type", type, "-p", patch]);
    }
}
