using System.Collections.Immutable;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Health.Rules;

namespace RedisInfra.Model.Health;

/// <summary>The health rules. Each is a static class in the folder Rules, and has one line here.</summary>
internal static class RuleList
{
    /// <summary>The findings keep this order, so a cause must come before its consequences.</summary>
    public static ImmutableArray<(Func<HealthContext, IEnumerable<Finding>> Find, Situation AppliesIn)> All { get; } =
    [
        (SuccessorRules.Find, Situation.Replaced),
        (ObjectRules.Find, Situation.NotReplaced),
        (UnfinishedRestoreRules.Find, Situation.NotReplaced),
        (GapRules.Find, Situation.NotReplaced),
        (StoppedRules.Find, Situation.Stopped),
        // A server that its peers can't reach comes before the pods, because its replicas are unready for that.
        (ReachabilityRules.Find, Situation.Running),
        (PodRules.Find, Situation.Running),
        (AwaitedMasterRules.Find, Situation.Running),
        (CertificateRules.Find, Situation.Running),
        (ExclusivityRules.Find, Situation.Running | Situation.Stopped),
        (OrphanRules.Find, Situation.Running),
        (TopologyRules.Find, Situation.Running),
        (ServerRules.Find, Situation.Running),
        (FlushRules.Find, Situation.Running),
        (LoginRules.Find, Situation.Running),
        (DisconnectionRules.Find, Situation.Running),
        (ReplicaRules.Find, Situation.Running),
        (ClockRules.Find, Situation.Running),
        (FailoverRules.Find, Situation.Running),
        (RiskRules.Find, Situation.Running | Situation.Stopped),
        // While something has failed, that cause matters, and not what a further failure would do.
        (PlacementRules.Find, Situation.Working),
    ];
}

/// <summary>A deployment is in one of the first five situations, which decides what rules apply to it.</summary>
[Flags]
internal enum Situation
{
    /// <summary>A successor has taken over. Other findings would be consequences, which nobody should repair.</summary>
    Replaced = 1,

    /// <summary>The pods couldn't be listed.</summary>
    PodsUnknown = 2,

    /// <summary>The deployment is declared as stopped.</summary>
    Stopped = 4,

    /// <summary>A pod has a fault, or the servers disagree.</summary>
    Faulty = 8,

    /// <summary>All pods work, and the servers agree.</summary>
    Working = 16,

    Running = Faulty | Working,

    NotReplaced = PodsUnknown | Stopped | Running,
}
