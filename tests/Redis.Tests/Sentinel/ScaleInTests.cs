using System.Collections.Immutable;
using Redis.Tests.Harness;
using RedisInfra.Admin.Placement;
using RedisInfra.Admin.Sentinel;
using RedisInfra.Admin.Sentinel.Declared;
using RedisInfra.Admin.Servers;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Sentinel;
using RedisInfra.Model.Sentinel.Declared;

namespace Redis.Tests.Sentinel;

/// <summary>The provider's drain and verification, together with the real agents.</summary>
public sealed class ScaleInTests : SetTest
{
    /// <summary>If Sentinels leave, the agents reset the others. If only a member leaves, the provider does.</summary>
    [Theory]
    [InlineData(3)]
    [InlineData(5)]
    public async Task ScaleIn_TheMasterLeavesAndThreeSentinelsStay_KeepsAllKeysAndForgetsTheRest(int sentinelsBefore)
    {
        await Set.DisposeAsync();
        Set = new SetServers(sentinels: sentinelsBefore);
        var master = await FillAsync();
        LocalPod[] members = [.. Set.Members.Except([master])];
        LocalPod[] sentinels = [.. Set.Sentinels.Take(3)];
        var before = Declaration(Set.Members, Set.Sentinels);
        var after = Declaration(members, sentinels);
        await RunAsync(before, seen => SentinelSetPlanner.Plan(seen, before, []));

        Set.Declare(members, sentinels);
        var drained = await RunAsync(before, seen => SentinelDrainPlanner.Plan(seen, before, after));
        foreach (var pod in Set.All.Except([.. members, .. sentinels]))
            await Set.KillAsync(pod);
        var verified = await RunAsync(after, seen => SentinelSetPlanner.Plan(seen, after, []));

        Assert.Contains(drained.Done, step => step is SentinelSetStep.Switchover);
        Assert.Equal([1000L, 1000L], verified.Seen.Servers.Select(server => server.Keys));
        Assert.Equal([2, 2, 2], verified.Seen.Sentinels.Select(sentinel => sentinel.Sentinels.Length));
        Assert.Equal([1, 1, 1], verified.Seen.Sentinels.Select(sentinel => sentinel.Replicas.Length));
    }

    private async Task<SentinelSetOutcome> RunAsync(DeclaredSet set, Func<ObservedSet, SentinelSetPlan> plan)
    {
        var access = new ClusterAccess { Password = LocalPod.Password };
        await using var connections = new ClusterConnections(new DirectConnector(), access);
        var nodes = new SentinelNodes(connections, connections);
        var agents = new AgentSwitchover(
            (name, call, deadline) => Set.Members.Single(pod => pod.Address == name).CallAsync(call, deadline),
            TimeProvider.System);
        var options = new SentinelSetOptions
        {
            SwitchOver = (master, deadline) => agents.RunAsync(set.NameOf(master), new(Replica: null), deadline),
        };
        return await new SentinelSetRunner(nodes, ObserveAsync, plan, options).RunAsync(Set.Deadline);

        Task<ObservedSet> ObserveAsync(CancellationToken cancellationToken) =>
            SentinelSetReader.ReadAsync(nodes, set.MasterName, set.Members, set.Sentinels, cancellationToken);
    }

    private static DeclaredSet Declaration(IEnumerable<LocalPod> members, IEnumerable<LocalPod> sentinels) =>
        new(SetServers.Name, Named(members, PodLayout.ServerPort), Named(sentinels, PodLayout.SentinelPort), Quorum: 2);

    private static ImmutableArray<DeclaredMember> Named(IEnumerable<LocalPod> pods, int port) =>
        [.. pods.Select(pod => new DeclaredMember(pod.Address, $"{pod.Address}:{port}"))];
}
