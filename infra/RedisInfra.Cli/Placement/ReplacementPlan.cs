using RedisInfra.Model.Placement.Recovery;

namespace RedisInfra.Cli.Placement;

/// <summary>The pods of one deployment that leave a lost node, and the state of the nodes at that time.</summary>
internal sealed record ReplacementPlan(PodReplacer Replacer, NodeCensus Census, IReadOnlyList<ReplacedPod> Pods);
