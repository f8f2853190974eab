using Pulumi;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Model.Takeover.Services;
using RedisInfra.Model.Takeover.Sources;

namespace RedisInfra.Components;

/// <summary>What all builders of the proxies' and shards' objects need.</summary>
internal class TwemproxyScope(TwemproxyPoolArgs args, ComponentTarget target) : TopologyScope(target)
{
    public override TwemproxyPoolArgs Args => args;

    /// <summary>The deployment only is a cache if all pools are, because they share their Service.</summary>
    public override string? AllowDataLoss => Inputs.AllowedLosses(
        Args.Pools.SelectMany(pool => pool.Server.AllowDataLoss).Distinct(),
        isCache: Args.Pools.All(pool => pool.Server.Cache));

    public override string NodesRole => "shards";

    public string ProxyName => ObjectName("proxy");

    public string StatsName => ObjectName("proxies");

    public Dictionary<string, string> ProxySelector => Labels.ProxySelector(Name);

    public IReadOnlyList<RingLayout> Rings => field ??= RingLayout.AllOf(Name, Args);

    /// <summary>The pools that the proxies serve.</summary>
    public virtual IReadOnlyList<ServedPool> Pools => [.. Rings.Select(ring => ring.Pool)];

    /// <summary>Whether the servers belong to the deployment, and tell its proxies which ring to use.</summary>
    public bool HasShards => Rings.Count > 0;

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

    public Output<string> StatsEndpointIn(Output<string> ns) =>
        ns.Apply(name => $"{StatsName}.{name}.svc:{Args.Proxy.StatsPort}");
}
