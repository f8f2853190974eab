using static RedisInfra.Provider.Shared.ProviderEnvironment;

namespace RedisInfra.Provider.Shared;

/// <summary>
/// What the user says, through environment variables, has happened to a Kubernetes cluster. The variables name cluster
/// identities. So a variable that stays set affects neither other deployments nor this deployment once it has recorded
/// a new identity.
/// </summary>
internal static class ClusterFate
{
    /// <summary>Whether the cluster doesn't exist any more.</summary>
    public static bool IsGone(string identity) => VariableEntries("REDISINFRA_CLUSTER_GONE").Contains(identity);

    /// <summary>
    /// The identity of the cluster to which the objects of the given cluster have moved; the given identity if they
    /// haven't moved.
    /// </summary>
    public static string Successor(string identity) => VariableEntries("REDISINFRA_CLUSTER_MOVED")
        .Select(entry => entry.Split('=', StringSplitOptions.TrimEntries))
        .FirstOrDefault(pair => pair is [var old, { Length: > 0 }] && old == identity)?[1] ?? identity;

    /// <summary>The clusters that the user has declared to be gone, or to have moved to the given cluster.</summary>
    public static IEnumerable<string> Predecessors(string identity) => VariableEntries("REDISINFRA_CLUSTER_MOVED")
        .Select(entry => entry.Split('=')[0].Trim()).Where(old => Successor(old) == identity)
        .Concat(VariableEntries("REDISINFRA_CLUSTER_GONE"));

    /// <summary>Whether the Kubernetes provider forgets the objects of clusters that don't answer.</summary>
    public static bool ForgetsUnreachable => VariableEntries("PULUMI_K8S_DELETE_UNREACHABLE") is ["true" or "1"];
}
