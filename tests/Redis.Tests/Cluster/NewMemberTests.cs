using Redis.Tests.Harness;
using RedisInfra.Admin.Cluster.Formation;
using RedisInfra.Components;
using RedisInfra.Contract.Cluster;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Info;

namespace Redis.Tests.Cluster;

/// <summary>The clients' Service leads to every ready pod, so a ready member must be able to redirect them.</summary>
public sealed class NewMemberTests : IAsyncLifetime
{
    private readonly ClusterPods _pods = new(RedisPersistence.Both());
    private readonly LocalPod _added = new() { Kind = ServerKind.Cluster };

    public Task InitializeAsync() => _pods.FillAsync();

    public async Task DisposeAsync()
    {
        await _added.DisposeAsync();
        await _pods.DisposeAsync();
    }

    [Theory]
    [InlineData(0, 2, "slave")]
    [InlineData(3, 0, "master")]
    public async Task Start_NoUpdateRuns_IsOnlyReadyWithAllSlots_AndGetsItsRoleLater(int shard, int index, string role)
    {
        var added = new Member($"cache-{shard}-{index}", shard, index, _added.Address, 6379);
        Member[] members = [.. _pods.Desired.Members, added];
        ClusterPods.Join(_added, members.Select(member => new ListedMember(member.Shard, member.Host)));

        await _pods.StartAsync(_added);
        await _added.UntilReadyAsync(true, _pods.Deadline);

        Assert.Contains("cluster_slots_assigned:16384", await _pods.CliAsync(_added, "CLUSTER", "INFO"));
        Assert.StartsWith("master", await _pods.CliAsync(_added, "ROLE"));
        var desired = DesiredCluster.Create("cache", [.. members], _pods.Desired.NodeTimeoutMs);
        await new ClusterFormer(_pods.Connections, desired).FormAsync(_pods.Deadline);
        Assert.StartsWith(role, await _pods.CliAsync(_added, "ROLE"));
    }
}
