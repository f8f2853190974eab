using RedisInfra.Contract.Cluster;

namespace RedisInfra.Agent.Cluster;

/// <summary>The command that carries out a <see cref="FailoverOrder"/>.</summary>
internal static class PromotionCommand
{
    public static string[] For(NodeStep step) => step switch
    {
        NodeStep.Elect => ["CLUSTER", "FAILOVER", "FORCE"],
        NodeStep.ForcePromotion => ["CLUSTER", "FAILOVER", "TAKEOVER"],
        _ => ["CLUSTER", "FAILOVER"],
    };
}
