using System.Collections.Immutable;
using RedisInfra.Contract.Twemproxy;
using RedisInfra.Contract.Zookeeper;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Sentinel;
using RedisInfra.Model.Sentinel.Declared;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Model.Zookeeper;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Health.Observed;

/// <summary>What the servers of one topology say about each other. A twemproxy deployment has several.</summary>
public abstract record ObservedTopology
{
    private ObservedTopology()
    {
    }

    /// <summary>Whether keys are moving between shards, or such a move was interrupted.</summary>
    public bool IsMovingKeys => this switch
    {
        RedisCluster cluster => cluster.Views.Live.Any(view => view.Self.HasOpenSlots || !view.SlotTasks.IsEmpty),
        Pool pool => pool.Fence is { IsClosed: true } or { Other: not null },
        _ => false,
    };

    /// <summary>A Redis Cluster, with the view of each declared member.</summary>
    public sealed record RedisCluster(string Name, ObservedCluster Views) : ObservedTopology
    {
        /// <summary>The declared cluster-node-timeout; null if none is declared.</summary>
        public int? NodeTimeoutMs { get; init; }
    }

    /// <summary>A Sentinel set.</summary>
    public sealed record SentinelSet(DeclaredSet Declared, ObservedSet Views) : ObservedTopology
    {
        /// <summary>The name of the pod at an address; the address itself if it isn't declared.</summary>
        public string NameOf(string endpoint)
        {
            var declared = Declared.Members.Concat(Declared.Sentinels)
                .FirstOrDefault(member => Views.Identity(member.Endpoint) == Views.Identity(endpoint));
            return declared?.Name ?? endpoint;
        }
    }

    /// <summary>A pool of twemproxy, with the answer of each declared shard, in their order.</summary>
    public sealed record Pool(PoolSpec Declared, ImmutableArray<ShardAnswer> Shards) : ObservedTopology
    {
        /// <summary>
        /// The ring that proxies may serve; null if no shard reports one. A shard may have restarted with an old
        /// snapshot, so the highest generation counts.
        /// </summary>
        public RingFence? Fence =>
            Shards.Select(shard => shard.Fence).OfType<RingFence>().MaxBy(fence => fence.Generation);
    }

    /// <summary>A ZooKeeper ensemble.</summary>
    /// <param name="Configuration">The newest configuration; null if no server reports one.</param>
    /// <param name="Servers">The declared servers, and others that the configuration has.</param>
    /// <param name="Split">The finding if there are several leaders or configurations; otherwise null.</param>
    public sealed record Ensemble(
        EnsembleSpec Declared, ZookeeperConfiguration? Configuration, ImmutableArray<EnsembleAnswer> Servers,
        Diagnostic? Split) : ObservedTopology;
}

/// <summary>The answer of a ZooKeeper server.</summary>
/// <param name="Text">Its answers to srvr and mntr; "" if it doesn't answer.</param>
public sealed record EnsembleAnswer(ZookeeperServer Server, ZookeeperRole Role, string Text);

/// <summary>The answer of the master of a twemproxy shard.</summary>
/// <param name="Name">The name of the shard's pod, or of its Sentinel set if it has replicas.</param>
public sealed record ShardAnswer(string Name)
{
    /// <summary>The answer to INFO; null if the master doesn't answer.</summary>
    public InfoText? Info { get; init; }

    /// <summary>The ring that the shard allows; null if it names none.</summary>
    public RingFence? Fence { get; init; }

    /// <summary>The master's error, or why it doesn't answer; null if it has answered.</summary>
    public string? Failure { get; init; }
}
