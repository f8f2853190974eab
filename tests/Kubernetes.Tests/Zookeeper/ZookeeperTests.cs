using System.Globalization;
using RedisInfra.Model.Zookeeper;

namespace Kubernetes.Tests.Zookeeper;

/// <summary>An ensemble loses its leader, grows, shrinks, and loses all its pods.</summary>
public sealed class ZookeeperTests : NfsEnsemble
{
    private const int Nodes = 40;
    private const string Alive = "/alive";

    [LabFact]
    public async Task Up_Scenario_KeepsSessionsAndData_GrowsAndShrinksWithAMajority()
    {
        (await Project.RunAsync("up", "--yes")).Succeeded().Says(
            $"{Name}: \"{Name}.{Project.Namespace}.svc:2181\"", "server 2", "joins");
        await IsAsTheScenarioSaysAsync();
        await using var session = await ConnectAsync();
        await session.CreateAsync(Alive, "yes", isEphemeral: true);
        for (var i = 0; i < Nodes; i++)
            await session.CreateAsync(PathOf(i), ValueOf(i));
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();

        await LoseTheLeaderAsync(session);
        await OutAndInAsync(session);
        await LoseAllPodsAsync();

        (await Project.RunAsync("destroy", "--yes")).Succeeded();
        Assert.Empty(await Project.ObjectsAsync());
    }

    private async Task IsAsTheScenarioSaysAsync()
    {
        for (var i = 0; i < 3; i++)
        {
            Assert.Equal("NodePort", await Project.KubectlAsync(
                "get", "service", Pod(i), "-o", "jsonpath={.spec.type}"));
        }

        var roles = await RolesAsync();
        Assert.Single(roles.Values, role => role == "leader");
        Assert.Equal(2, roles.Values.Count(role => role == "follower"));
        Assert.Equal("1 2 3", await VotersAsync());
        (await Project.RunAsync("status")).Succeeded().Says(
            $"{Name}: ok, 3 of 3 servers vote", Pod(0), Pod(1), Pod(2), "leader", "follower");
    }

    /// <summary>The session goes on at another server, and so do its ephemeral nodes.</summary>
    private async Task LoseTheLeaderAsync(ZookeeperClient session)
    {
        var id = session.SessionId;
        var leader = (await RolesAsync()).Single(role => role.Value == "leader").Key;

        await Project.DeletePodsAsync(leader, "--grace-period=0", "--force");

        await session.WriteAsync(PathOf(0), ValueOf(0));
        Assert.Equal((id, (long?)id), (session.SessionId, await session.OwnerAsync(Alive)));
        await HealedAsync(3);
    }

    /// <summary>3 -> 5 -> 3, and a client writes all the time: a majority serves throughout.</summary>
    private async Task OutAndInAsync(ZookeeperClient session)
    {
        var id = session.SessionId;
        await using var workload = await ZookeeperWorkload.StartAsync(await ConnectAsync());
        await workload.GoesOnAsync(Poll.Healing);
        Write(5);
        (await Project.RunAsync("preview")).Succeeded().Says(
            $"server 4 ({Pod(3)}) joins, then server 5 ({Pod(4)}) joins; votes 3 -> 4 -> 5");
        workload.TakeLongest();
        (await Project.UpAsync()).Succeeded();
        var longestOut = workload.TakeLongest();
        Assert.Equal("1 2 3 4 5", await VotersAsync());
        await workload.GoesOnAsync(Poll.Healing);
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();

        Write(3);
        (await Project.RunAsync("up", "--yes")).Succeeded().Says(
            $"server 5 ({Pod(4)}) leaves, then server 4 ({Pod(3)}) leaves; votes 5 -> 4 -> 3",
            "keeps 4 folders that no member uses", $"10.250.0.2:/export/{Pod(4)}-log",
            $"10.250.0.2:/export/{DataFolder}/{Pod(3)}, 10.250.0.2:/export/{DataFolder}/{Pod(4)}");
        var longestIn = workload.TakeLongest();
        Assert.Equal("1 2 3", await VotersAsync());
        await workload.GoesOnAsync(Poll.Healing);
        var last = await workload.StopAsync();

        Assert.Equal(last, int.Parse(await session.ReadAsync(ZookeeperWorkload.Path), CultureInfo.InvariantCulture));
        Assert.Equal((id, (long?)id), (session.SessionId, await session.OwnerAsync(Alive)));
        Console.WriteLine(
            $"a write waited {longestOut.TotalMilliseconds:0} and {longestIn.TotalMilliseconds:0} ms at most; "
            + "none lost");
    }

    private async Task LoseAllPodsAsync()
    {
        await Project.DeletePodsAsync(
            "-l", $"app.kubernetes.io/instance={Name}", "--grace-period=0", "--force");

        await HealedAsync(3);
        await using var client = await ConnectAsync();
        for (var i = 0; i < Nodes; i++)
            Assert.Equal(ValueOf(i), await client.ReadAsync(PathOf(i)));
        Assert.NotEqual("0", await client.ReadAsync(ZookeeperWorkload.Path));
    }

    private Task HealedAsync(int servers) => Poll.UntilAsync(
        async () => (await RolesAsync()).Values.Count(role => role != "") == servers, Poll.Healing,
        () => $"{servers} servers that serve");

    private async Task<string> VotersAsync()
    {
        await using var client = await ConnectAsync();
        var text = await client.ReadAsync("/zookeeper/config");
        return string.Join(' ', ZookeeperConfiguration.Read(text)!.Voters.Select(server => server.Id));
    }

    private static string PathOf(int number) => string.Create(CultureInfo.InvariantCulture, $"/node-{number}");

    private static string ValueOf(int number) => string.Create(CultureInfo.InvariantCulture, $"value-{number}");
}
