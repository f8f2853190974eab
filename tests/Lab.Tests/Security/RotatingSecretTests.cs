using System.Text.Json.Nodes;
using RedisInfra.Redis.Resp;
using static Lab.Tests.Harness.SmallDeployment;

namespace Lab.Tests.Security;

/// <summary>
/// A cluster, a Sentinel set and a pool take their password from one Secret that a person applies with kubectl.
/// Applications write all the time, and an attacker keeps connections with the first password open.
/// </summary>
public sealed class RotatingSecretTests : ProjectFixture
{
    private const string Source = "{ name: shop, key: redis }";
    private static readonly string[] s_deployments = ["orders", "set", "pool"];
    private readonly List<RespConnection> _attacker = [];
    private LeakSearch _leaks = null!;

    [LabFact]
    public async Task Secret_RotatesAndIsWithdrawn_LosesNoWrite_AndClosesTheAttackersConnections()
    {
        _leaks = new LeakSearch(Project);
        var first = await ApplySecretAsync("the first password");
        await DeployAsync();
        var starts = await Project.PodStartsAsync();
        var applications = Project.Own(await Applications.InsideAsync(Project, "orders", "set"));
        await LogInAttackerAsync(first);

        var second = await ApplySecretAsync("the second password");
        await UntilServersAcceptAsync(second);
        (await Project.RunAsync("status", "orders")).Succeeded().Says("RI4647", "2 passwords are valid");
        (await Project.RunAsync("status", "pool")).ExitedWith(3, "RI4647", "redisinfra up");

        var preview = await PreviewAsync();
        Assert.Equal(["pool"], LockedOutIn(preview));
        (await Project.UpAsync()).Succeeded();
        Assert.Equal(second, await Project.SecretAsync("orders-binding", "password"));
        await applications.ReconnectAsync();
        var areOpen = await Task.WhenAll(_attacker.Select(IsOpenAsync));
        Assert.Equal([true, true, true, false], areOpen);

        Project.Set("orders.passwordSecret.revision", "second");
        Project.Set("set.passwordSecret.revision", "second");
        Assert.Equal(["orders", "set"], LockedOutIn(await PreviewAsync()));
        var withdrawal = (await Project.UpAsync()).Succeeded();
        Assert.DoesNotContain(true, await Task.WhenAll(_attacker.Select(IsOpenAsync)));

        await applications.GoOnAsync();
        await applications.HaveLostNothingAsync();
        Assert.Equal(starts, await Project.PodStartsAsync());
        var events = (await Project.RunAsync("events")).Succeeded().Says("Found 0 failovers");
        Assert.DoesNotMatch("RI464[789]", (await Project.RunAsync("status")).Succeeded().Output);
        await _leaks.FindsNothingAsync([preview, withdrawal, events, .. await ApplyOursAndRefreshAsync()]);
    }

    protected override async Task CleanUpAsync()
    {
        foreach (var connection in _attacker)
            await connection.DisposeAsync();
    }

    private static IEnumerable<string> LockedOutIn(CliResult preview) =>
        s_deployments.Where(deployment => preview.Output.Contains($"lockout: {deployment}:"));

    private static async Task<bool> IsOpenAsync(RespConnection connection) =>
        await Record.ExceptionAsync(() => connection.ExecuteAsync(default, "PING")) is not RedisConnectionException;

    private async Task DeployAsync()
    {
        Project.WriteDeployments(
            ("orders", $"{LinesOf("cluster")}\nreplicasPerShard: 1"),
            ("set", $"{LinesOf("sentinel")}\nreplicas: 1\nbindingAnnotations: {{ example.org/copy: shop }}"),
            ("pool", $"topology: twemproxy\npools: {{ a: {{ shards: 1, {Small}, {Claims} }} }}"));
        Project.Set("pool.proxy", $"{{ replicas: 1, {Small} }}");
        foreach (var deployment in s_deployments)
            Project.Set($"{deployment}.passwordSecret", Source);

        (await Project.UpAsync()).Succeeded();

        var binding = await Project.GetAsync("Secret", "set-binding");
        Assert.Equal("shop", (string?)binding!["metadata"]!["annotations"]!["example.org/copy"]);
    }

    /// <summary>kubectl apply copies all values into an annotation.</summary>
    private async Task<string> ApplySecretAsync(string name)
    {
        var password = _leaks.NewPassword(name);
        var secret = JsonNode.Parse("""{ "apiVersion": "v1", "kind": "Secret", "metadata": { "name": "shop" } }""")!;
        secret["stringData"] = new JsonObject { ["redis"] = password, ["other"] = _leaks.NewPassword("another key") };
        await ApplyWithKubectlAsync(secret);
        return password;
    }

    private async Task ApplyWithKubectlAsync(JsonNode secret)
    {
        var file = Path.GetTempFileName();
        await File.WriteAllTextAsync(file, secret.ToJsonString());
        await Project.KubectlAsync("apply", "--filename", file);
        File.Delete(file);
    }

    private async Task<CliResult[]> ApplyOursAndRefreshAsync()
    {
        foreach (var name in new[] { "orders-auth", "orders-binding", "orders-access", "orders-generated" })
            await ApplyWithKubectlAsync((await Project.GetAsync("Secret", name))!);
        return
        [
            (await Project.RunAsync("refresh", "--yes", "--diff")).Succeeded(),
            (await Project.RunAsync("stack", "export")).Succeeded(),
            await PreviewAsync(),
        ];
    }

    /// <summary>The search for leaks also reads the report, because it is in the project's folder.</summary>
    private async Task<CliResult> PreviewAsync()
    {
        var report = Path.Combine(Project.Folder, $"{Guid.NewGuid():N}.md");
        return (await Project.RunAsync("preview", "--diff", "--markdown", report)).Succeeded();
    }

    private async Task LogInAttackerAsync(string password)
    {
        var proxy = (await Project.PodsAsync("app.kubernetes.io/name=twemproxy"))[0].Name;
        (string Pod, int Port)[] targets =
            [("orders-0-0", 6379), ("set-0", 6379), ("set-sentinel-0", 26379), (proxy, 22121)];
        var pods = (await Project.PodsAsync()).ToDictionary(pod => pod.Name);
        foreach (var (pod, port) in targets)
            _attacker.Add(await new ProxyClient(pods[pod].Address, port, password).OpenAsync());
    }

    private async Task UntilServersAcceptAsync(string password)
    {
        foreach (var pod in await Project.PodsAsync("app.kubernetes.io/instance in (orders,set)"))
        {
            if (pod.Name.Contains("proxy"))
                continue;
            var port = pod.Name.Contains("sentinel") ? 26379 : 6379;
            await using var client = new ProxyClient(pod.Address, port, password);
            await Poll.UntilAsync(
                async () => await client.AskAsync("PING") == "PONG", TimeSpan.FromMinutes(2),
                () => $"{pod.Name} accepts the new password");
        }
    }
}
