using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Batch.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Model.Cost;
using RedisInfra.Model.Rollout;

namespace RedisInfra.Components;

/// <summary>
/// Collects the parts of a component's <see cref="Footprint"/> that the <see cref="Inventory"/> can't read from its
/// workloads: the room for data, the PVCs of servers, and the Jobs of backups.
/// </summary>
internal sealed class FootprintBuilder
{
    private readonly List<(int Count, IRedisServer Server)> _shards = [];
    private readonly List<(PvcGroup Group, Input<Quantity> Size)> _pvcs = [];
    private readonly List<JobSpecArgs> _backups = [];
    private readonly List<JobSpecArgs> _testRestores = [];

    /// <summary>The names of the servers' PVCs.</summary>
    public IEnumerable<string> PvcNames => _pvcs.SelectMany(pvcs => pvcs.Group.Pvcs);

    /// <summary>Adds shards whose masters have these arguments.</summary>
    public void AddShards(int count, IRedisServer server) => _shards.Add((count, server));

    /// <summary>Adds the PVCs of servers that share the keys, and so have the same volumes.</summary>
    /// <param name="group">A name for these servers that no update changes.</param>
    /// <param name="sets">Their workloads.</param>
    public void AddPvcs(string group, IReadOnlyList<ServerSet> sets)
    {
        foreach (var volume in sets[0].Volumes)
        {
            if (volume.Storage is not RedisStorage.Claims storage)
                continue;
            var data = new DataVolume(volume.Name) { SharedClaim = volume.SharedPvc };
            var names = sets.SelectMany(set => set.Pods).Select(data.PvcNameOf);
            var isRetained = storage.RetentionPolicy != RedisRetentionPolicy.Delete;
            _pvcs.Add((new PvcGroup($"{group}/{volume.Name}", [.. names], isRetained), storage.Size.AsQuantity()));
        }
    }

    /// <summary>Adds the Jobs that back up the component, or one of its pools.</summary>
    public void AddJobs(JobSpecArgs backup, JobSpecArgs testRestore)
    {
        _backups.Add(backup);
        _testRestores.Add(testRestore);
    }

    /// <summary>Reads the footprint. All inputs must have been accepted.</summary>
    /// <param name="objects">The totals of the component's Kubernetes objects.</param>
    public async Task<Footprint> BuildAsync(Totals objects)
    {
        var shards = await Task.WhenAll(_shards.Select(ReadShardsAsync)).ConfigureAwait(false);
        var pvcs = await Task.WhenAll(_pvcs.Select(ReadPvcsAsync)).ConfigureAwait(false);
        return new Footprint(Totals.Sum([objects, .. shards, .. pvcs.Select(group => group.Totals)]))
        {
            DataPvcs = [.. pvcs],
            Backup = await LargestAsync(_backups).ConfigureAwait(false),
            TestRestore = await LargestAsync(_testRestores).ConfigureAwait(false),
        };
    }

    private static async Task<Totals> ReadShardsAsync((int Count, IRedisServer Server) shards)
    {
        var values = ServerConfig.ValuesOf(shards.Server);
        var known = await Inputs.KnownAsync<ServerConfigValues>(values).ConfigureAwait(false);
        return Totals.OfShards(shards.Count, known?.Budget.Data);
    }

    private static async Task<PvcGroup> ReadPvcsAsync((PvcGroup Group, Input<Quantity> Size) pvcs) =>
        pvcs.Group with { Bytes = (await Inputs.KnownAsync(pvcs.Size).ConfigureAwait(false))?.Bytes };

    /// <summary>The Job with the most memory; null without Jobs. A Job of unknown size may be the largest.</summary>
    private static async Task<Totals?> LargestAsync(List<JobSpecArgs> jobs)
    {
        var totals = await Task.WhenAll(jobs.Select(ReadJobAsync)).ConfigureAwait(false);
        return totals.MaxBy(job => job.MemoryBytes ?? long.MaxValue);
    }

    private static async Task<Totals> ReadJobAsync(JobSpecArgs job)
    {
        var pod = await Inputs.KnownAsync<PodSpecArgs>(job.Template.Apply(template => template.Spec!))
            .ConfigureAwait(false);
        return await PodCost.ReadAsync(pod!, pods: 1).ConfigureAwait(false);
    }
}
