namespace Kubernetes.Tests.Engine;

/// <summary>
/// A namespace that gets another identity is like another cluster that has a deployment with the same name.
/// </summary>
public sealed class AnotherClusterTests : ProjectFixture
{
    private const string Moved = "REDISINFRA_CLUSTER_MOVED", Gone = "REDISINFRA_CLUSTER_GONE";
    private const string Server = """
        topology: standalone
        storage: { claims: { size: 100Mi } }
        resources: { cpu: 20m, memory: 128Mi }
        """;

    [LabFact]
    public async Task Commands_InAnotherCluster_ChangeNothingUntilTheOldOneIsDeclaredMovedOrGone()
    {
        Project.WriteDeployment("solo", Server);
        (await Project.UpAsync()).Succeeded();

        await ObjectsMoveToAnotherClusterAsync();
        await ClusterIsRebuiltEmptyAsync();

        (await Project.RunAsync("destroy", "--yes")).Succeeded();
    }

    private async Task ObjectsMoveToAnotherClusterAsync()
    {
        var oldIdentity = await IdentityAsync();
        var newIdentity = await ReplaceIdentityAsync(oldIdentity);
        var objects = await ObjectsAsync();
        Project.WriteDeployment("solo", $"{Server}\npassword: of-the-other-stack");

        string[][] commands =
        [
            ["preview"], ["up", "--yes", "--skip-preview"], ["destroy", "--yes", "--skip-preview"], ["status"],
            ["repair", "data", "--yes"], ["refresh", "--yes", "--skip-preview"],
        ];
        foreach (var command in commands)
            (await Project.RunAsync(command[0], command[1..])).Failed("RI4010", oldIdentity, newIdentity);
        Assert.Equal(objects, await ObjectsAsync());

        await AcceptAsync(Moved, $"{oldIdentity}={newIdentity}");
    }

    private async Task ClusterIsRebuiltEmptyAsync()
    {
        await Project.KubectlAsync(
            "delete", "deployment,statefulset,pod,service,secret,configmap,pvc,networkpolicy,pdb,serviceaccount",
            "-l", "app.kubernetes.io/instance=solo");
        var oldIdentity = await IdentityAsync();
        await ReplaceIdentityAsync(oldIdentity);
        (await Project.RunAsync("up", "--refresh", "--yes")).Failed("RI4010");

        await AcceptAsync(Gone, oldIdentity);
    }

    /// <summary>One up needs the variable. Later commands don't.</summary>
    private async Task AcceptAsync(string variable, string value)
    {
        Project.Environment[variable] = value;
        (await Project.RunAsync("up", "--refresh", "--yes")).Succeeded();
        Project.Environment[variable] = null;
        (await Project.RunAsync("status")).Succeeded();
    }

    private Task<string> ObjectsAsync() => Project.KubectlAsync(
        "get", "service,secret,configmap,networkpolicy,serviceaccount,pod", "-o",
        "jsonpath={.items[*].metadata.uid} {.items[*].metadata.deletionTimestamp} {.items[*].data}");

    /// <summary>The uid of the namespace's default ServiceAccount; "" while there is none.</summary>
    private async Task<string> IdentityAsync() =>
        (string?)(await Project.GetAsync("ServiceAccount", "default"))?["metadata"]!["uid"] ?? "";

    private async Task<string> ReplaceIdentityAsync(string oldIdentity)
    {
        await Project.KubectlAsync("delete", "serviceaccount", "default", "--wait=false");
        var identity = "";
        await Poll.UntilAsync(
            async () => (identity = await IdentityAsync()) != "" && identity != oldIdentity, Poll.Healing,
            () => "another default ServiceAccount");
        return identity;
    }
}
