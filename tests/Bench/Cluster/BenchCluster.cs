using System.Diagnostics;
using RedisInfra.Admin.Cluster.Formation;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Health;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Bench.Cluster;

/// <summary>Prepares a cluster for a measurement, and judges it afterwards, whoever has moved its slots.</summary>
internal sealed class BenchCluster(INodes nodes, IReadOnlyList<Member> members, int keys)
{
    private static readonly TimeSpan s_settlesWithin = TimeSpan.FromMinutes(2);
    private readonly KeyLoader _keys = new(nodes, keys, valueBytes: 100);

    /// <summary>Forms a cluster of the first masters. If there is one, new ones join without slots.</summary>
    public async Task FormAsync(int masters, CancellationToken cancellationToken)
    {
        await new ClusterFormer(nodes, DesiredCluster.Create("bench", members.Take(masters))).FormAsync(
            cancellationToken);
        await SettleAsync(masters, cancellationToken);
    }

    public async Task FillAsync(int masters, CancellationToken cancellationToken) =>
        await _keys.LoadAsync(Owners(await SettleAsync(masters, cancellationToken)), cancellationToken);

    /// <exception cref="IOException">These masters don't agree, one has no slots, or keys are wrong.</exception>
    public async Task VerifyAsync(int masters, CancellationToken cancellationToken)
    {
        var observed = await SettleAsync(masters, cancellationToken);
        var owners = Owners(observed);
        var wrong = await _keys.CountWrongAsync(owners, cancellationToken);
        var found = observed.Live.Sum(view => view.KeyCount);
        if (wrong > 0 || found < keys || owners.Length != masters)
            throw new IOException($"{owners.Length} of {masters} masters have {found} of {keys} keys; {wrong} wrong");
    }

    private static (Member, SlotSet)[] Owners(ObservedCluster observed) =>
        [.. observed.Live.Where(view => !view.Self.Slots.IsEmpty).Select(view => (view.Member, view.Self.Slots))];

    private async Task<ObservedCluster> SettleAsync(int masters, CancellationToken cancellationToken)
    {
        var began = Stopwatch.GetTimestamp();
        while (true)
        {
            var observed = await nodes.ObserveAsync(members.Take(masters), cancellationToken);
            var finding = ClusterHealth.Check(observed)
                .FirstOrDefault(finding => finding.Code != HealthCode.MasterWithoutSlots);
            if (finding is null)
                return observed;
            if (Stopwatch.GetElapsedTime(began) > s_settlesWithin)
                throw new IOException($"the cluster doesn't settle: {finding}");
            await Task.Delay(200, cancellationToken);
        }
    }
}
