using Pulumi;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Model.Takeover.Services;

namespace RedisInfra.Components;

/// <summary>What all builders of a Sentinel set's objects need.</summary>
internal sealed class RedisSentinelScope(
    RedisSentinel component, RedisSentinelArgs args, RedisSentinelSpec spec, ComponentTarget target)
    : RedisScope(component, spec.Name, target)
{
    public override RedisSentinelArgs Args => args;

    public override Resource TopComponent => Args.Pool?.Component ?? Parent;

    protected override string DeploymentName => Args.Pool?.Name ?? Name;

    public RedisSentinelSpec Spec { get; } = spec;

    public RedisSentinelLayout Layout { get; } = RedisSentinelLayout.From(spec);

    /// <summary>The domain of the members' DNS names.</summary>
    public Output<string> Domain => DomainOf(Layout.NodesName);

    /// <summary>The domain of the Sentinels' DNS names.</summary>
    public Output<string> SentinelDomain => DomainOf(Layout.SentinelNodesName);

    /// <summary>The volume of each member.</summary>
    public ServerVolume Data => new(Spec.Storage, Labels.Create(Name, Labels.NodeComponent))
    {
        SharedPvc = Spec.Storage is DataStorage.Nfs { ExportPerMember: false }
            ? $"{Layout.WorkloadName}-data"
            : null,
    };

    /// <summary>Aliases lead to the proxies or to the Sentinels.</summary>
    public TakeoverDestination TakeoverDestination =>
        new(BackupTopology.Sentinel, Args, Shards: 1, Args.Replicas)
        {
            WriteRoute = Args.Proxy is null ? null : ProxyRoute,
            WriteServiceTypes = Args.Proxy is { } proxy
                ? [proxy.WriteService.Type, Args.External?.Type ?? RedisServiceType.ClusterIP]
                : [],
            SentinelUsers = Args.SentinelUsers,
            SentinelRoute = TakeoverSteps.RouteOf(
                this, Layout.SentinelName, Labels.SentinelSelector(Name), "sentinel", SentinelDefaults.Port),
            MasterName = Layout.MasterName,
            SentinelPassword = Args.SentinelPassword,
        };

    public BackupSource BackupSource => BackupSource.Create(this, BackupTopology.Sentinel, Args, Domain.Apply(HostsIn));

    private AliasRoute ProxyRoute => TakeoverSteps.RouteOf(
        this, Layout.WriteName, Labels.HaProxySelector(Name), "write", tlsTarget: SentinelDefaults.WriteTlsPort);

    /// <summary>The placement of members, Sentinels or proxies. Each of these groups is spread separately.</summary>
    public Placement PlacementOf(Dictionary<string, string> selector) =>
        new(Args.Pod, selector, Args.Placement);

    private IEnumerable<ShardHost> HostsIn(string domain) =>
        Layout.MemberPods.Select(pod => new ShardHost(Name, $"{pod}.{domain}"));
}
