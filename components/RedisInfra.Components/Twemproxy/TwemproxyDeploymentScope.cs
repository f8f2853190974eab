using System.Collections.Immutable;
using Pulumi;
using RedisInfra.Model.Twemproxy.Ring;

namespace RedisInfra.Components;

/// <summary>
/// The scope of a <see cref="TwemproxyDeployment"/> that isn't a part of a <see cref="TwemproxyPool"/>. To the
/// builders, it is such a topology without any shards.
/// </summary>
internal sealed class TwemproxyDeploymentScope(TwemproxyDeploymentArgs declared, ComponentTarget target)
    : TwemproxyScope(WithoutShards(declared), target)
{
    /// <summary>The name of the only pool in nutcracker.yml, and of the Service's port.</summary>
    private const string PoolName = "main";

    public override string? AllowDataLoss => Inputs.AllowedLosses(declared.AllowDataLoss, declared.Cache);

    public override IReadOnlyList<ServedPool> Pools =>
        [new(PoolName, declared.Ring, ServedPool.PodPorts([declared.Ring.Port], Args.Proxy)[declared.Ring.Port])];

    /// <summary>Declares the resource that asks for consent when the ring changes.</summary>
    /// <returns>
    /// The proxies' nutcracker.yml. It has the ring that this resource has accepted, so an update that leaves the
    /// resource out changes no ring.
    /// </returns>
    public Output<string> DeclareRing()
    {
        var spec = declared.Servers.ToOutput().After(Namespace).Apply(SpecOf);
        var args = TopologyArgs.Create(spec, this);
        args.Kubernetes = Kubernetes;
        args.AllowDataLoss = Inputs.Optional(AllowDataLoss);
        var drain = new Drain(ChildName("drain"), args, ProtectedChild());
        return drain.SpecOr<ProxyRingSpec>(spec).Apply(accepted => NutcrackerConfig.Render(Pools[0], accepted.Ring));
    }

    private ProxyRingSpec SpecOf(ImmutableDictionary<string, string> servers)
    {
        var sorted = servers.OrderBy(server => server.Key, StringComparer.Ordinal)
            .Select(server => TwemproxyDeploymentRules.Parse(server.Key, server.Value)!);
        var ring = declared.Ring;
        var (hash, distribution) = (NutcrackerNames.ToModel(ring.Hash), NutcrackerNames.ToModel(ring.Distribution));
        return new ProxyRingSpec(Name, [.. sorted], hash, distribution) { HashTag = ring.HashTag };
    }

    private static TwemproxyPoolArgs WithoutShards(TwemproxyDeploymentArgs declared)
    {
        var args = new TwemproxyPoolArgs
        {
            Name = declared.Name,
            Namespace = declared.Namespace,
            CreateNamespace = declared.CreateNamespace,
            Clients = declared.Clients,
            Password = declared.Password,
            PasswordSecret = declared.PasswordSecret,
            // The servers' owner has chosen the password.
            AllowWeakPasswords = true,
            Proxy = declared.Proxy,
            Service = declared.Service,
            Monitoring = declared.Monitoring,
        };
        declared.CopyPodSettingsTo(args);
        return args;
    }
}
