using RedisInfra.Contract.Backups.Format;
using RedisInfra.Model.Takeover.Services;
using RedisInfra.Model.Takeover.Sources;

namespace RedisInfra.Components;

/// <summary>What all builders of the proxies' and shards' objects need.</summary>
internal sealed class TwemproxyScope(TwemproxyPoolArgs args, ComponentTarget target) : TopologyScope(target)
{
    public override TwemproxyPoolArgs Args => args;

    /// <summary>The deployment only is a cache if all pools are, because they share their Service.</summary>
    public override string? AllowDataLoss => new RedisServerArgs
    {
        Cache = Args.Pools.All(pool => pool.Server.Cache),
        AllowDataLoss = [.. Args.Pools.SelectMany(pool => pool.Server.AllowDataLoss).Distinct()],
    }.AllowedLosses;

    public override string NodesRole => "shards";

    public string ProxyName => ObjectName("proxy");

    public string StatsName => ObjectName("proxies");

    public Dictionary<string, string> ProxySelector => Labels.ProxySelector(Name);

    public IReadOnlyList<RingLayout> Rings => field ??= RingLayout.AllOf(Name, Args);

    /// <summary>The instance labels of all pods. The pods of a shard with replicas have the shard's name.</summary>
    public IReadOnlyList<string> Instances =>
        [Name, .. Rings.Where(ring => ring.HasReplicas).SelectMany(ring => ring.Shards).Select(shard => shard.Pod)];

    /// <summary>A takeover needs a single pool. Aliases lead to all pools.</summary>
    public TakeoverDestination TakeoverDestination
    {
        get
        {
            var pool = Args.Pools[0];
            var ports = Rings.Select(ring => new ServicePort(ring.Name, ring.Args.Port, $"{ring.PodPort}"));
            return new TakeoverDestination(BackupTopology.Twemproxy, pool, pool.Shards, pool.ReplicasPerShard)
            {
                WriteServiceTypes = [Args.Service.Type],
                WriteRoute = new AliasRoute(Name, Labels.ProxySelector(Name), [.. ports], ""),
            };
        }
    }
}
