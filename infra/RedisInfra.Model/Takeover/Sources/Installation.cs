using RedisInfra.Contract.Backups.Format;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Ring;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Takeover.Sources;

/// <summary>The servers that share a set of keys, as they are now: the source or the target of a takeover.</summary>
/// <param name="Servers">The servers that have answered.</param>
/// <param name="Unreachable">The servers that haven't answered, each with the reason.</param>
/// <param name="Ring">The ring, if the servers are the shards of a twemproxy pool; otherwise null.</param>
public sealed record Installation(
    IReadOnlyList<FoundServer> Servers, IReadOnlyList<UnreachableServer> Unreachable, RingPool? Ring = null)
{
    /// <summary>The masters, in an order that doesn't depend on how they were found.</summary>
    public IReadOnlyList<FoundServer> Masters { get; } =
        [.. Servers.Where(server => server.IsMaster).OrderBy(server => server.Id, StringComparer.Ordinal)];

    /// <summary>
    /// The installation's topology. A master with replicas but without Sentinels counts as a single server.
    /// </summary>
    public BackupTopology Topology
    {
        get
        {
            if (Ring is not null)
                return BackupTopology.Twemproxy;
            if (Servers.Any(server => server.Node is not null))
                return BackupTopology.Cluster;

            return MasterName is null ? BackupTopology.Standalone : BackupTopology.Sentinel;
        }
    }

    /// <summary>The name of the master at its Sentinels; null without any.</summary>
    public string? MasterName => Servers.Select(server => server.Watches).OfType<string>().FirstOrDefault();

    /// <summary>The number of the installation's keys.</summary>
    public long Keys => Masters.Sum(master => master.Info.KeyCount);

    /// <summary>The memory of the installation's keys.</summary>
    public long Bytes => Masters.Sum(master => master.Info.DataMemory);

    /// <summary>The databases that have keys.</summary>
    public IReadOnlyList<int> Databases => [.. Masters.SelectMany(master => master.Info.Databases).Distinct().Order()];

    /// <summary>"a Redis Cluster of 3 shards with Redis 7.0.15".</summary>
    public string Summary =>
        $"{Shape} with {string.Join(" and ", Masters.Select(master => master.Program).Distinct())}";

    private string Shape => Topology switch
    {
        BackupTopology.Twemproxy => $"a twemproxy pool of {Amounts.Count(Masters.Count, "shard")}",
        BackupTopology.Cluster => $"a Redis Cluster of {Amounts.Count(Masters.Count, "shard")}",
        BackupTopology.Sentinel => "a Sentinel set",
        _ when Servers.Count > 1 => $"a master and {Amounts.Count(Servers.Count - 1, "replica")}",
        _ => "a single server",
    };

    /// <summary>The reasons why it isn't certain which master has a key.</summary>
    public IEnumerable<string> Problems()
    {
        foreach (var server in Unreachable.Where(server => server.IsNeeded || Servers.Count == 0))
            yield return $"{server}";
        foreach (var master in Masters.Where(master => master.Info.IsLoading))
            yield return $"{master.Location} is loading its data";
        if (Servers.Count == 0 && Unreachable.Count == 0)
            yield return "it has no pods";
        if (Servers.Count == 0)
            yield break;

        foreach (var problem in Topology == BackupTopology.Cluster ? SlotProblems() : ShardProblems())
            yield return problem;
    }

    /// <summary>Whether both have the same processes as masters, with the same slots.</summary>
    public bool HasMastersOf(Installation other) => Masters.Select(master => (master.Id, master.Node?.Slots))
        .SequenceEqual(other.Masters.Select(master => (master.Id, master.Node?.Slots)));

    /// <summary>Gives the index in <see cref="Masters"/> at which clients look for a key.</summary>
    public KeyRouter Router()
    {
        if (Ring is not null)
            return KeyRing.CreateRouter(Ring, [.. Masters.Select(master => master.Shard)]);
        if (Topology == BackupTopology.Cluster)
            return KeySlot.CreateRouter([.. Masters.Select(master => $"{master.Node!.Slots}")]);

        return _ => 0;
    }

    private IEnumerable<string> SlotProblems()
    {
        SlotSet[] slots = [.. Masters.Select(master => master.Node?.Slots ?? SlotSet.All)];
        var covered = slots.Aggregate(SlotSet.Empty, (union, owned) => union.Union(owned));
        if (covered.Count < SlotRange.SlotCount)
            yield return $"no master that answers has the slots {SlotSet.All.Except(covered)}";
        if (slots.Sum(owned => owned.Count) > covered.Count)
            yield return "two masters claim the same slots";
        foreach (var server in Servers.Where(server => server.Node is { OpenSlots: [_, ..] }))
            yield return $"{server.Location} has open slots";
    }

    private IEnumerable<string> ShardProblems()
    {
        foreach (var shard in Ring?.Servers.Select(server => server.Name) ?? [""])
        {
            var masters = Masters.Where(master => master.Shard == shard)
                .Select(master => $"{master.Location}").ToList();
            var subject = shard == "" ? "it" : $"the shard {shard}";
            if (masters.Count == 0)
                yield return $"{subject} has no master";
            if (masters.Count > 1)
                yield return $"{subject} has several masters: {Amounts.List(masters)}";
        }
    }
}

/// <summary>A server that couldn't be asked.</summary>
/// <param name="Location">Where the server should be.</param>
/// <param name="Why">The reason.</param>
/// <param name="IsNeeded">Whether the server may be a master.</param>
public sealed record UnreachableServer(ServerLocation Location, string Why, bool IsNeeded)
{
    /// <summary>A clause for messages.</summary>
    public override string ToString() => $"{Location} can't be asked ({Why.TrimEnd('.')})";
}
