using Xunit.Abstractions;
using static Kubernetes.Tests.Harness.TopologyTrial;

namespace Kubernetes.Tests.Takeover;

/// <summary>The steps of docs/how-to/change-topology.md.</summary>
public sealed class OwnDeploymentTests(ITestOutputHelper output) : TakeoverLab(output)
{
    private const string Password = "the-password-of-the-clients", Login = $"password: {Password}";
    private const string Theirs = "app.kubernetes.io/instance=old,app.kubernetes.io/component=node";

    private ManyKeys Keys => new(Project, Password);

    [LabFact]
    public async Task Standalone_BecomesASentinelSet_AndItsServiceOutlivesIt()
    {
        var old = $"{LinesOf("standalone")}\ntls: {{ plainText: true }}";
        Write(("old", old));
        await UpAsync();
        await Keys.FillAsync(Theirs, 50_000);
        var before = await Keys.DigestAsync(Theirs);
        await StartClientsAsync($"old:6379,password={Password}");

        var desired = $"{LinesOf("sentinel")}\ntls: {{ plainText: true }}\nreplicasPerShard: 1\naliases: [ old ]";
        Write(("old", $"{old}\nkeepServices: true"), ("orders", $"{desired}\ntakeOver: {{ deployment: old }}"));
        (await Project.RunAsync("preview")).Failed("RI8009", "a new certificate authority");
        Write(
            ("old", $"{old}\nkeepServices: true"),
            ("orders", $"{desired}\ntakeOver: {{ deployment: old, allowClientChanges: true }}"));
        await UpAsync();
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();
        Write(("orders", desired));
        await UpAsync();

        await ClientsWentOnAsync();
        Assert.Equal(before, await Keys.DigestAsync(Ours));
        Assert.Contains("haproxy", await Project.KubectlAsync("get", "service/old", "-o", "wide"));
    }

    [LabFact]
    public async Task PoolOfEightShards_BecomesAClusterOfThree()
    {
        var old = $"{OpenPool(8)}\nkeepServices: true";
        Write(("old", old));
        await UpAsync();
        await Keys.FillAsync(await Project.AddressAsync("old"), 22121, 100_000, isProxy: true);
        var before = await Keys.DigestAsync(Theirs);
        Clients.Add(await ClientApp.InsideAsync(Project, "old/a", TimeSpan.FromMilliseconds(15)));

        Write(("old", old), ("orders", $$"""
            {{LinesOf("cluster")}}
            replicasPerShard: 0
            takeOver: { deployment: old, allowClientChanges: true }
            """));
        (await UpAsync()).Says("they need support for Redis Cluster");
        await Clients[0].ConnectAsync("orders");

        await ClientsWentOnAsync();
        Assert.Equal(before, await Keys.DigestAsync(Ours));
    }

    [LabFact]
    public async Task Cluster_GetsAnotherName_AndItsOldPodsTakeNoWritesAfterARestart()
    {
        var cluster = $"{LinesOf("cluster")}\nreplicasPerShard: 0";
        var old = $"{cluster}\nkeepServices: true";
        Write(("old", old));
        await UpAsync();
        await Keys.FillAsync(Theirs, 50_000);
        var before = await Keys.DigestAsync(Theirs);
        await StartClientsAsync($"old:6379,password={Password}", ",cluster=yes");

        var desired = $"{cluster}\naliases: [ old ]";
        Write(("old", old), ("orders", $"{desired}\ntakeOver: {{ deployment: old }}"));
        await UpAsync();
        string[] pods = [.. (await Project.PodsAsync(Theirs)).Select(pod => pod.Name)];
        await Project.DeletePodsAsync(pods);
        foreach (var pod in pods)
            Assert.EndsWith("99", await FenceOfAsync(pod));
        Write(("orders", desired));
        await UpAsync();

        await ClientsWentOnAsync();
        Assert.Equal(before, await Keys.DigestAsync(Ours));
    }

    [LabFact]
    public async Task SentinelSet_BecomesASingleServerInAnotherNamespace()
    {
        var old = $"{LinesOf("sentinel")}\nreplicasPerShard: 1\nkeepServices: true";
        Write(("old", old));
        await UpAsync();
        await StartClientsAsync($"old:6379,password={Password}");
        await using var other = await CliProject.CreateAsync();

        var desired = $"{LinesOf("standalone")}\nnamespace: {other.Namespace}\naliases: [ {Project.Namespace}/old ]";
        Write(("old", old), ("orders", $$"""
            {{desired}}
            takeOver: { deployment: old, namespace: {{Project.Namespace}}, allowClientChanges: true }
            """));
        (await UpAsync()).Says("the Service old-read isn't in aliases");
        (await UpAsync()).Says("RI8022");
        Write(("orders", desired));
        await UpAsync();

        await ClientsWentOnAsync();
    }

    private async Task<string> FenceOfAsync(string pod)
    {
        var command = $"REDISCLI_AUTH={Password} redis-cli CONFIG GET min-replicas-to-write";
        var answer = "";
        await Poll.UntilAsync(
            async () => await Record.ExceptionAsync(AskAsync) is null, Poll.Healing, () => $"the server of {pod}");
        return answer;

        async Task AskAsync() => answer = await Project.ShellAsync(pod, command);
    }

    private void Write(params (string Name, string Lines)[] deployments) => Project.WriteDeployments(string.Join(
        '\n', deployments.Select(one => $"{one.Name}:\n{one.Lines}\n{Login}".Replace("\n", "\n  "))));
}
