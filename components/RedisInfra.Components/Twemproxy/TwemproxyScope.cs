using Pulumi;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Rollout;
using RedisInfra.Model.Takeover.Services;
using RedisInfra.Model.Takeover.Sources;

namespace RedisInfra.Components;

/// <summary>What all builders of the proxies' and shards' objects need.</summary>
internal sealed class TwemproxyScope(
    TwemproxyPool component, TwemproxyPoolArgs args, TwemproxySpec spec, ComponentTarget target)
    : RedisScope(component, spec.Name, target)
{
    public override TwemproxyPoolArgs Args => args;

    /// <summary>The word "always" only counts if all pools have it, because they share their Service.</summary>
    public override string? AllowDataLoss
    {
        get
        {
            var words = Args.Pools.Select(pool => pool.AllowDataLoss).ToList();
            var isAlways = words.All(ofPool => ofPool.Contains(Consent.Always));
            var allowed = words.SelectMany(ofPool => ofPool).Distinct()
                .Where(word => isAlways || word != Consent.Always);
            return Inputs.Joined([.. allowed]);
        }
    }

    public TwemproxySpec Spec { get; } = spec;

    public TwemproxyLayout Layout { get; } = TwemproxyLayout.From(spec);

    public override IReadOnlyList<string> RestoreRoles =>
        [.. Args.Pools.Where(pool => pool.Restore is not null).Select(pool => RestoreJob.RoleOf(pool.Name))];

    /// <summary>The instance labels of all pods. The pods of a shard with replicas have the shard's name.</summary>
    public IReadOnlyList<string> Instances => [Name, .. Layout.ReplicatedShards.Select(shard => shard.Pod)];

    /// <summary>The domain of the shards' DNS names.</summary>
    public Output<string> Domain => DomainOf(Layout.ShardsName);

    /// <summary>A takeover needs a single pool. Aliases lead to all pools.</summary>
    public TakeoverDestination TakeoverDestination
    {
        get
        {
            var pool = Args.Pools[0];
            var ports = Spec.Rings.Select(ring => new ServicePort(ring.Name, ring.Port, $"{ring.PodPort}"));
            return new TakeoverDestination(BackupTopology.Twemproxy, pool, pool.Shards, pool.ReplicasPerShard)
            {
                WriteServiceTypes = [Args.Service.Type],
                WriteRoute = new AliasRoute(Layout.ServiceName, Labels.ProxySelector(Name), [.. ports], ""),
            };
        }
    }

    /// <summary>The placement of proxies or of a pool's shards. Each of these groups is spread separately.</summary>
    public Placement PlacementOf(Dictionary<string, string> selector) =>
        new(Args.Pod, selector, Args.Placement);

    /// <summary>The volume of each shard of a ring.</summary>
    public ServerVolume DataOf(RingLayout ring) =>
        new(ring.Spec.Storage, Labels.Create(Name, Labels.NodeComponent, pool: ring.Spec.Name))
        {
            RolePrefix = $"{ring.Spec.Name}-",
            SharedPvc = ring.SharedPvc,
        };

    /// <summary>The arguments of a ring.</summary>
    public TwemproxyServerPoolArgs ArgsOf(RingLayout ring) => Args.Pools.Single(pool => pool.Name == ring.Spec.Name);
}
