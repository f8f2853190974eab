namespace Kubernetes.Tests.Engine;

/// <summary>
/// A namespace that gets another identity is like another cluster that has a deployment with the same name.
/// </summary>
public sealed class AnotherClusterTests
{
    private const string Server = """
        topology: standalone
        storage: { claims: { size: 100Mi } }
        resources: { cpu: 20m, memory: 128Mi }
        """;

    [LabFact]
    public async Task Commands_InAnotherCluster_ChangeNothingUntilItIsAccepted()
    {
        await using var project = await CliProject.CreateAsync();
        project.WriteDeployment("solo", Server);
        (await project.UpAsync()).Succeeded();
        (await project.RunAsync("preview", "--expect-no-changes")).Succeeded();
        var (old, current) = await ChangeIdentityAsync(project);
        var objects = await ObjectsAsync(project);
        project.WriteDeployment("solo", $"{Server}\npassword: of-the-other-stack");

        string[][] commands =
        [
            ["preview"], ["up", "--yes", "--skip-preview"], ["destroy", "--yes", "--skip-preview"], ["status"],
            ["repair", "data", "--yes"], ["refresh", "--yes", "--skip-preview"],
        ];
        foreach (var command in commands)
            (await project.RunAsync(command[0], command[1..])).Failed("RI4010", old, current);

        Assert.Equal(objects, await ObjectsAsync(project));
        project.Environment["REDISINFRA_CLUSTER_MOVED"] = $"{old}={current}";
        (await project.RunAsync("up", "--refresh", "--yes")).Succeeded();
        project.Environment["REDISINFRA_CLUSTER_MOVED"] = null;
        (await project.RunAsync("status")).Succeeded();
        (await project.RunAsync("destroy", "--yes")).Succeeded();
    }

    [LabFact]
    public async Task Up_TheClusterWasRebuiltAndIsDeclaredGone_DeploysAgain()
    {
        await using var project = await CliProject.CreateAsync();
        project.WriteDeployment("solo", Server);
        (await project.UpAsync()).Succeeded();
        await project.KubectlAsync(
            "delete", "deployment,statefulset,pod,service,secret,configmap,pvc,networkpolicy,pdb,serviceaccount",
            "-l", "app.kubernetes.io/instance=solo");
        var (old, _) = await ChangeIdentityAsync(project);
        (await project.RunAsync("up", "--refresh", "--yes")).Failed("RI4010");

        project.Environment["REDISINFRA_CLUSTER_GONE"] = old;
        (await project.RunAsync("up", "--refresh", "--yes")).Succeeded();

        project.Environment["REDISINFRA_CLUSTER_GONE"] = null;
        (await project.RunAsync("status")).Succeeded();
        (await project.RunAsync("destroy", "--yes")).Succeeded();
    }

    private static Task<string> ObjectsAsync(CliProject project) => project.KubectlAsync(
        "get", "service,secret,configmap,networkpolicy,serviceaccount,pod", "-o",
        "jsonpath={.items[*].metadata.uid} {.items[*].metadata.deletionTimestamp} {.items[*].data}");

    private static async Task<(string Old, string Current)> ChangeIdentityAsync(CliProject project)
    {
        Task<string> ReadAsync() => project.KubectlAsync(
            "get", "serviceaccount", "default", "--ignore-not-found", "-o", "jsonpath={.metadata.uid}");
        var old = await ReadAsync();
        await project.KubectlAsync("delete", "serviceaccount", "default", "--wait=false");
        using var deadline = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        while (true)
        {
            if (await ReadAsync() is { Length: > 0 } current && current != old)
                return (old, current);
            await Task.Delay(100, deadline.Token);
        }
    }
}
