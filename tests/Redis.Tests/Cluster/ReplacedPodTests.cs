using Redis.Tests.Harness;
using RedisInfra.Admin.Servers;
using RedisInfra.Components;
using RedisInfra.Contract.Pods;

namespace Redis.Tests.Cluster;

/// <summary>All members of a Redis Cluster get new pods without their disks.</summary>
public sealed class ReplacedPodTests
{
    /// <summary>As a rolling update and a drain of nodes do it: the next one when the last one is ready.</summary>
    [Theory]
    [InlineData(false, false)]
    [InlineData(true, false)]
    [InlineData(true, true)]
    public Task Pods_ReplacedOneAfterTheOther_KeepEveryKey(bool isPersistent, bool isExternal) =>
        ReplaceAsync(new(isPersistent ? RedisPersistence.Both() : RedisPersistence.None, isExternal));

    [PinnedServersTheory]
    [InlineData(TestServers.Redis88)]
    [InlineData(TestServers.Valkey91)]
    public Task Pods_OfNewerServersReplaced_KeepEveryKey(string version) =>
        ReplaceAsync(new(RedisPersistence.Both(), version: version));

    private static async Task ReplaceAsync(ClusterPods cluster)
    {
        await using var pods = cluster;
        await pods.FillAsync();
        var before = await IdsAsync(pods);

        foreach (var pod in pods.All.Reverse())
        {
            await pod.StopAsync(pods.Deadline);
            await pods.LoseAsync(pod);
            await pods.StartAsync(pod);
            await pods.UntilReadyAsync(pod);
        }

        await pods.HasAllAsync();
        Assert.Equal(before, await IdsAsync(pods));
        foreach (var pod in pods.All)
            Assert.Empty((await pod.CallAsync(new AgentCall.FindDrift(), pods.Deadline)).Drift!);
    }

    private static async Task<IEnumerable<string>> IdsAsync(ClusterPods pods) =>
        (await pods.Connections.ObserveAsync(pods.Desired, pods.Deadline)).Live
            .Select(view => $"{view.Member.Name} {view.Self.Id.Value}").Order();
}
