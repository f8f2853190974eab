using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Observed;

namespace RedisInfra.Provider.Health;

/// <summary>A topology of a deployment, and what is needed to ask its servers.</summary>
/// <param name="Spec">The input record of its Topology resource, with complete hosts.</param>
/// <param name="Access">The provider's login.</param>
/// <param name="CaSecret">The Secret with the servers' CA; null without TLS.</param>
internal sealed record TopologyLogin(object Spec, ClusterAccess Access, string? CaSecret)
{
    /// <summary>The Redis Cluster with the members that an unfinished update adds; null if none is added.</summary>
    public ClusterSpec? GrownCluster { get; init; }

    /// <summary>The Secret that has the password if <see cref="Access"/> lacks it; null for ZooKeeper.</summary>
    public string? PasswordSecret { get; init; }

    /// <summary>Whether the password needs no Secret, or that Secret is as our provider has written it.</summary>
    public bool IsKnownFrom(Observation observation) =>
        PasswordSecret is null || observation.Find(Kinds.Secret, PasswordSecret) is { IsEditedAfterProvider: false };
}
