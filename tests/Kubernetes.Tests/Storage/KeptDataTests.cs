namespace Kubernetes.Tests.Storage;

/// <summary>What protect refuses, what destroy leaves, and what the next up finds, with plain pulumi.</summary>
public sealed class KeptDataTests
{
    private const string Protected = "protect: true,";

    [LabFact]
    public async Task Up_AfterDestroy_FindsTheKeysWithNewPasswordsAndCertificates()
    {
        await using var project = await CliProject.CreateAsync();
        await DeployAsync(project, "");
        var password = await project.SecretAsync("alone-auth", "password");

        (await project.RunAsync("destroy", "--yes", "--skip-preview")).Succeeded();
        await LeavesOnlyAsync(project, name => name.StartsWith("PersistentVolumeClaim/", StringComparison.Ordinal));
        (await project.RunAsync("up", "--yes")).Succeeded();

        await project.HasKeysAsync();
        Assert.NotEqual(password, await project.SecretAsync("alone-auth", "password"));
    }

    [LabFact]
    public async Task Protect_AllTopologies_RefusesDeletionAndAllowsChanges()
    {
        await using var project = await CliProject.CreateAsync();
        await DeployAsync(project, Protected);
        var objects = await project.UidsAsync();

        (await project.RunAsync("destroy", "--yes", "--skip-preview")).Failed("-last-check", "protect");
        await File.WriteAllTextAsync(project.StackFile, $$"""
            config: { "kubernetes:context": {{Lab.Context}}, "redis-infra:redis": {} }
            """);
        (await project.UpAsync()).Failed("-last-check", "protect");
        Assert.Equal(objects, await project.UidsAsync());

        project.WriteAll($"{Protected} password: a-password-of-some-length,", size: "200Mi");
        (await project.RunAsync("up", "--yes")).Succeeded();
        await project.HasKeysAsync();
    }

    [LabFact]
    public async Task Protect_TheUpThatAddsItFails_RefusesDeletion()
    {
        await using var project = await CliProject.CreateAsync();
        Declare("");
        (await project.UpAsync()).Succeeded();
        await project.RedisAsync("q-0", "SET key value");
        Declare("protect: true\nconfig: { tcp-backlog: many }");
        (await project.UpAsync()).Failed("RI4813 ");

        (await project.RunAsync("destroy", "--yes", "--skip-preview")).Failed("RI4013 ");

        Assert.Equal("value", await project.RedisAsync("q-0", "GET key"));
        Declare("");
        (await project.UpAsync()).Succeeded();
        (await project.RunAsync("destroy", "--yes", "--skip-preview")).Succeeded();

        void Declare(string more) => project.WriteDeployment("q", $$"""
            topology: standalone
            storage: { ephemeral: {} }
            resources: { cpu: 10m, memory: 64Mi }
            allowDataLoss: always
            {{more}}
            """);
    }

    [LabFact]
    public async Task Up_PoolWithFewerShardsThanItsKeptData_IsRefusedAndCanBeTakenBack()
    {
        const int Keys = 100, Port = 22121;
        await using var project = await CliProject.CreateAsync();
        Declare(2);
        (await project.UpAsync()).Succeeded();
        await using (var client = await project.ConnectAsync("pool", Port))
            await client.WriteAsync("key", Keys, Poll.Healing);
        (await project.RunAsync("destroy", "--yes", "--skip-preview")).Succeeded();

        Declare(1);
        (await project.UpAsync()).Failed("RI3471 ", "without pool-a-1");
        Declare(2);
        (await project.UpAsync()).Succeeded();

        await using (var client = await project.ConnectAsync("pool", Port))
            await client.HasAllAsync("key", Keys);

        void Declare(int shards) => project.WriteDeployment("pool", $$"""
            topology: twemproxy
            pools: { a: { shards: {{shards}}, resources: { cpu: 10m, memory: 64Mi } } }
            """);
    }

    [LabFact]
    public async Task Destroy_FirstUpFailedHalfWayThroughAResource_LeavesOnlyObjectsOfOthers()
    {
        const string Other = "orders-2-0-ip";
        await using var project = await CliProject.CreateAsync();
        project.Write(replicas: 0);
        await project.UsePlainPulumiAsync();
        await project.KubectlAsync("create", "service", "clusterip", Other, "--tcp=80");
        (await project.UpAsync()).Failed("RI4653");
        Assert.Contains("Service/orders-0-0-ip", await project.ObjectsAsync());

        (await project.RunAsync("destroy", "--yes", "--skip-preview")).Succeeded();

        await LeavesOnlyAsync(project, name => name == $"Service/{Other}");
    }

    private static async Task DeployAsync(CliProject project, string keys)
    {
        project.WriteAll(keys);
        await project.UsePlainPulumiAsync();
        (await project.UpAsync()).Succeeded();
        await project.WriteKeysAsync();
    }

    private static async Task LeavesOnlyAsync(CliProject project, Predicate<string> stays)
    {
        List<string> left = [];
        await Poll.UntilAsync(
            async () => (left = [.. (await project.UidsAsync()).Keys]).TrueForAll(stays), Poll.Healing,
            () => $"fewer objects than {string.Join(' ', left)}");
        Assert.NotEmpty(left);
    }
}
