using System.Diagnostics;
using RedisInfra.Contract.Backups.Format;

namespace Redis.Tests.Takeover;

/// <summary>A client that knows the members of an old cluster ends up at the new cluster.</summary>
public sealed class ClusterClientTests : TakeoverFixture
{
    [Fact]
    public async Task ClientReconnectsToOldMembersDuringItsRefresh_ItGoesOnAtTheTarget()
    {
        await using var old = await StartAsync(BackupTopology.Cluster);
        await using var desired = await StartAsync(BackupTopology.Cluster);
        using var scene = new TakeoverScene(old, desired, Token);
        var oldPorts = CountingClient.PortsOf(old);
        await using var client = new ServiceClient
        {
            ServicePort = () => scene.Site.IsSwitched ? desired[0].Port : old[0].Port,
            ConnectsDuringRefresh = port => scene.Site.IsSwitched && oldPorts.Contains(port),
        };
        await client.StartAsync();

        await scene.Run.RunAsync(Token);

        await client.WritesAllKeysAsync();
        Assert.Empty(scene.Warnings);
    }

    [Fact]
    public async Task ServiceIsSecondsLateOnTheClientsNode_TheClientGoesOnAtTheTarget()
    {
        await using var old = await StartAsync(BackupTopology.Cluster);
        await using var desired = await StartAsync(BackupTopology.Cluster);
        using var scene = new TakeoverScene(old, desired, Token);
        var sinceSwitch = new Stopwatch();
        await using var client = new ServiceClient { ServicePort = LatePort };
        await client.StartAsync();

        await scene.Run.RunAsync(Token);

        await client.WritesAllKeysAsync();
        Assert.Empty(scene.Warnings);

        int LatePort()
        {
            if (scene.Site.IsSwitched)
                sinceSwitch.Start();
            return sinceSwitch.Elapsed > TimeSpan.FromSeconds(4) ? desired[0].Port : old[0].Port;
        }
    }

    [Fact]
    public async Task ClientOnlyKnowsAnOldMember_TheTakeoverEndsWithAWarning()
    {
        await using var old = await StartAsync(BackupTopology.Cluster);
        await using var desired = await StartAsync(BackupTopology.Cluster);
        using var scene = new TakeoverScene(old, desired, Token);
        await using var client = new ServiceClient { ServicePort = () => old[0].Port };
        await client.StartAsync();

        await scene.Run.RunAsync(Token);

        Assert.Equal("RI8026", Assert.Single(scene.Warnings).Code);
        Assert.Null((await scene.Run.ReadProgressAsync(Token)).Work);
    }
}
