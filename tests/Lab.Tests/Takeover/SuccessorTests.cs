using System.Net.Sockets;
using RedisInfra.Kubernetes;
using static Lab.Tests.Harness.SmallDeployment;

namespace Lab.Tests.Takeover;

/// <summary>An application with TLS and a user reads its binding Secret once, and outlives the deployment.</summary>
public sealed class SuccessorTests : ProjectFixture
{
    private const string Secure = "tls: {}\nusers: [ { name: app } ]";
    private const string Binding = "orders-binding-app";

    private static readonly string s_server = $"{LinesOf("standalone")}\n{Secure}";

    [LabFact]
    public async Task Server_BecomesASentinelSet_WhoseSuccessorIsRolledBack()
    {
        var set = $"{LinesOf("sentinel")}\nreplicas: 1\n{Secure}";
        var client = await DeployAsync(s_server);

        await SwitchAsync(("orders", s_server), ("second", set), "orders");
        await RemovePredecessorAsync("orders", "second", client);

        client = await ConnectAsync();
        await SwitchAsync(("second", $"{set}\nserviceAliases: [ orders ]"), ("third", s_server), "orders", "second");
        await client.GoesOnAsync();
        (await Project.RunAsync("takeover rollback", "third", "--accept-data-loss", "--yes")).Succeeded();
        await client.GoesOnAsync();
        Assert.StartsWith("second.", await Project.SecretAsync(Binding, "host"));

        Project.Set("third", null);
        Project.Set("second.keepServices", null);
        Project.Set("second.users", "[ { name: app, password: the-next-password-of-the-app } ]");
        (await Project.UpAsync()).Succeeded();
        Assert.Equal("the-next-password-of-the-app", await Project.SecretAsync(Binding, "password"));
        (await Project.RunAsync("status")).Succeeded();

        (await Project.RunAsync("destroy", "--yes", "--skip-preview")).Succeeded();
        Assert.Empty(await Project.ListAsync("Secret", "redisinfra.io/alias"));
    }

    [LabFact]
    [Trait("Category", "Soak")]
    public async Task RedisCluster_BecomesAValkeyClusterOnAnotherStorageClass()
    {
        var cluster = $"topology: cluster\nreplicasPerShard: 0\n{Small}\n{Secure}";
        var redis = $"{cluster}\n{Claims}";
        var valkey = $"{cluster}\nengine: valkey\nstorage: {{ claims: {{ size: 100Mi, storageClass: lab-movable }} }}";
        var client = await DeployAsync(redis);

        await SwitchAsync(("orders", redis), ("second", valkey), "orders");

        await RemovePredecessorAsync("orders", "second", client);
    }

    private async Task<ClientApp> DeployAsync(string lines)
    {
        Project.WriteDeployments(("orders", lines));
        (await Project.UpAsync()).Succeeded();

        // kube-proxy only applies a new endpoint once a second.
        var service = await Project.AddressAsync("orders");
        await Poll.UntilAsync(AcceptsAsync, Poll.Healing, () => "the Service accepts connections");
        return await ConnectAsync();

        async Task<bool> AcceptsAsync()
        {
            using var socket = new TcpClient();
            var connecting = socket.ConnectAsync(service, 6380);
            await connecting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            return connecting.IsCompletedSuccessfully;
        }
    }

    private async Task<ClientApp> ConnectAsync()
    {
        var secret = await Project.GetAsync("Secret", Binding);
        var ca = Path.Combine(Project.Folder, "ca.crt");
        await File.WriteAllTextAsync(ca, secret.SecretText("certificates"));
        var login = $"{secret.SecretText("connectionString")} {ca}";
        var client = Project.Own(await ClientApp.InsideAsync(Project, login, TimeSpan.FromMilliseconds(15)));
        await client.GoesOnAsync();
        return client;
    }

    private async Task SwitchAsync(
        (string Name, string Lines) old, (string Name, string Lines) next, params string[] aliases)
    {
        Project.WriteDeployments(old, next);
        Project.Set($"{next.Name}.serviceAliases", $"[ {string.Join(", ", aliases)} ]");
        Project.Set($"{next.Name}.takeover", $"{{ deployment: {old.Name}, maxPause: {Writers.MaxPause} }}");
        (await Project.RunAsync("preview")).Failed("RI8010", $"Set keepServices on {old.Name}");

        Project.Set($"{old.Name}.keepServices", "true");
        Project.Set($"{next.Name}.takeover.rehearse", "true");
        (await Project.UpAsync()).Succeeded();
        Project.Set($"{next.Name}.takeover.rehearse", null);
        (await Project.RunAsync("up", "--yes")).Succeeded();

        Assert.StartsWith($"{next.Name}.", await Project.SecretAsync(Binding, "host"));
        (await Project.RunAsync("status")).Succeeded().Says($"replaced by {next.Name}");
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();
    }

    private async Task RemovePredecessorAsync(string old, string next, ClientApp client)
    {
        Project.Set(old, null);
        Project.Set($"{next}.takeover", null);
        (await Project.UpAsync()).Succeeded();

        await client.GoesOnAsync();
        var report = await client.StopAsync();
        Timeline.Print($"{report}");
        Assert.Empty(report.Lost!);
        Assert.DoesNotMatch("(?i)WRONGPASS|NOAUTH|authentication", string.Concat(report.Errors.Keys));
        await (await ConnectAsync()).StopAsync();
    }
}
