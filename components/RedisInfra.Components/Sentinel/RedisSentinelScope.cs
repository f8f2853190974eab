using Pulumi;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Takeover.Services;

namespace RedisInfra.Components;

/// <summary>What all builders of a Sentinel set's objects need.</summary>
internal sealed class RedisSentinelScope(RedisSentinelArgs args, ComponentTarget target) : TopologyScope(target)
{
    public override RedisSentinelArgs Args => args;

    public override Resource TopComponent => Args.Pool?.Scope.Parent ?? Parent;

    public override string DeploymentName => Args.Pool?.Scope.Name ?? Name;

    protected override string? Group => Args.Pool?.Ring;

    public string MasterName => Args.MasterName ?? Name;

    public string SentinelName => SentinelWorkload(Name);

    public string SentinelNodesName => ObjectName("sentinels");

    public string ProxyName => ObjectName("proxy");

    public string ReadName => ObjectName("read");

    public string ExternalName => ObjectName("external");

    public IReadOnlyList<string> MemberPods => StatefulSetPods.Names(Name, Args.Members);

    public IReadOnlyList<string> SentinelPods => StatefulSetPods.Names(SentinelName, Args.Sentinels);

    public Dictionary<string, string> SentinelSelector => Labels.SentinelSelector(Name);

    public Dictionary<string, string> ProxySelector => Labels.HaProxySelector(Name);

    /// <summary>The domain of the Sentinels' DNS names.</summary>
    public Output<string> SentinelDomain => DomainOf(SentinelNodesName);

    /// <summary>The volume of each member.</summary>
    public ServerVolume Data => new(Args.Server.Storage, Labels.Create(Name, Labels.NodeComponent))
    {
        SharedPvc = Args.Server.Storage is RedisStorage.Nfs { ExportPerMember: false } ? $"{Name}-data" : null,
    };

    /// <summary>Aliases lead to the proxies or to the Sentinels.</summary>
    public TakeoverDestination TakeoverDestination =>
        new(BackupTopology.Sentinel, Args, Shards: 1, Args.Replicas)
        {
            WriteRoute = Args.Proxy is null ? null : ProxyRoute,
            WriteServiceTypes = Args.Proxy is { } proxy
                ? [proxy.WriteService.Type, Args.External?.Type ?? RedisServiceType.ClusterIP]
                : [],
            SentinelRoute = TakeoverSteps.RouteOf(
                this, SentinelName, Labels.SentinelSelector(Name), "sentinel", SentinelDefaults.Port),
            MasterName = MasterName,
        };

    public BackupSource BackupSource => BackupSource.Create(this, BackupTopology.Sentinel, Args, Domain.Apply(HostsIn));

    private AliasRoute ProxyRoute => TakeoverSteps.RouteOf(
        this, Name, Labels.HaProxySelector(Name), "write", tlsTarget: SentinelDefaults.WriteTlsPort);

    public static string SentinelWorkload(string name) => $"{name}-sentinel";

    private IEnumerable<ShardHost> HostsIn(string domain) =>
        MemberPods.Select(pod => new ShardHost(Name, $"{pod}.{domain}"));
}
