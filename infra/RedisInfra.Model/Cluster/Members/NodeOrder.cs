namespace RedisInfra.Model.Cluster.Members;

/// <summary>The last time that a replica was told to take over.</summary>
/// <param name="Step">How.</param>
/// <param name="Replica">Its host.</param>
/// <param name="Age">How long ago.</param>
public sealed record NodeOrder(NodeStep Step, string Replica, TimeSpan Age)
{
    /// <summary>Redis gives a manual failover up after this time.</summary>
    public static readonly TimeSpan Lasts = TimeSpan.FromSeconds(5);
}
