using Pulumi;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Components;

/// <summary>What a <see cref="RedisStatefulSet"/> declares by itself if it isn't a part of a pool.</summary>
internal sealed class RedisStatefulSetScope(RedisStatefulSetArgs args, ComponentTarget target) : RedisScope(target)
{
    public override RedisStatefulSetArgs Args => args;

    public ShardLayout Layout => new(Name, Args, Args.Shards, Args.MaxUnavailable);

    /// <summary>To the provider, these servers are a pool without proxies, whose ring nobody uses.</summary>
    public PoolSpec Spec => new(
        Name, [.. Layout.Pods.Select(pod => new RingServer(pod, $"{pod}.{NodesName}", ServerDefaults.Port, Weight: 1))],
        RingHash.Fnv1aBits64, RingDistribution.Ketama, RingChangePolicy.Remap, Proxies: "");

    public void DeclarePreflight(ComponentResourceOptions? options)
    {
        var preflight = new PreflightBuilder(this, Args.Image, Args.Monitoring, options);
        preflight.Needs.Service = NodesName;
        preflight.AddStorage(Args, Layout.Pods);
        preflight.AddPlacement("servers", Args.Shards, PlacementOf(Selector));
        preflight.AddStatefulSet(Name, Args.Shards);
        preflight.AddGroup(new(GroupKind.SingleServers, Name, Args.Shards, Copies: 1));
        preflight.Declare();
    }

    public PodCredentials DeclareCredentials(ServerUsers users) => PodCredentials.Declare(this, new CredentialsContent
    {
        Pods = Labels.Text(Selector),
        SystemUsers = [SystemUser.Admin, SystemUser.Provider, .. OptionalUsers],
        Users = users.Users,
    });

    public void DeclarePolicy()
    {
        var network = new NetworkPolicies(this);
        network.Declare(
            NodesName, Selector,
            network.Clients([RedisServiceType.ClusterIP], ServerDefaults.Port), FromExporter(ServerDefaults.Ports),
            network.AgentMetrics());
    }
}
