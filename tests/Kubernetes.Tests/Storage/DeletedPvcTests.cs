namespace Kubernetes.Tests.Storage;

/// <summary>Somebody deletes PVCs by mistake, and then follows docs/how-to/deleted-pvc.md.</summary>
public sealed class DeletedPvcTests : ProjectFixture
{
    private const string Retain = """{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}""";
    private const string Reserve = """[{"op":"remove","path":"/spec/claimRef/uid"}]""";

    private static readonly string[] s_servers = ["alone-0", "set-0", "set-1"];

    [LabFact]
    public async Task Runbook_AllPvcsAreTerminating_SavesTheKeys()
    {
        Declare("64Mi");
        (await Project.UpAsync()).Succeeded();
        foreach (var pod in s_servers)
            await Project.RedisAsync(pod, "SET key value");
        var volumes = (await Project.ListAsync("PersistentVolumeClaim")).ToDictionary(
            pvc => (string)pvc["metadata"]!["name"]!, pvc => (string)pvc["spec"]!["volumeName"]!);
        await Project.KubectlAsync("delete", "pvc", "--all", "--wait=false");

        await ReleaseAndReserveAsync(volumes.Values);
        Declare("80Mi");
        (await Project.RunAsync("up", "--yes", "--refresh")).Succeeded();

        foreach (var pod in s_servers)
            Assert.Equal("value", await Project.RedisAsync(pod, "GET key"));
        await PatchAsync(volumes.Values, "merge", Retain.Replace("Retain", "Delete"));
    }

    /// <summary>Lets the PVCs go without their volumes, and reserves each volume for a new PVC with the same name.
    /// </summary>
    private async Task ReleaseAndReserveAsync(IEnumerable<string> volumes)
    {
        await PatchAsync(volumes, "merge", Retain);
        await Project.KubectlAsync("scale", "statefulset", "alone", "set", "--replicas=0");
        await Poll.UntilAsync(
            async () => (await Project.ListAsync("PersistentVolumeClaim")).Count == 0, Poll.Healing, () => "no PVCs");
        await PatchAsync(volumes, "json", Reserve);
        await Project.KubectlAsync("scale", "statefulset", "alone", "--replicas=1");
        await Project.KubectlAsync("scale", "statefulset", "set", "--replicas=2");
    }

    private Task PatchAsync(IEnumerable<string> volumes, string type, string patch) =>
        Project.KubectlAsync(["patch", "pv", .. volumes, "--type", type, "-p", patch]);

    private void Declare(string memory) => Project.WriteDeployments($$"""
        alone:
          topology: standalone
          storage: { claims: { size: 100Mi } }
          resources: { cpu: 10m, memory: {{memory}} }
        set:
          topology: sentinel
          replicasPerShard: 1
          proxy: none
          storage: { claims: { size: 100Mi } }
          resources: { cpu: 10m, memory: {{memory}} }
          sentinelResources: { cpu: 10m, memory: 48Mi }
        """);
}
