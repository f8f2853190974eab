using RedisInfra.Redis.Slots;

namespace RedisInfra.Agent.Cluster.Planning;

/// <summary>
/// Decides what a declared member does while it is empty and knows no other member. The clients' Service leads to every
/// ready pod, and an update only continues when all pods are ready. So a new member of an existing cluster meets that
/// cluster by itself, and can then redirect clients. The update gives it its role later.
/// </summary>
public static class NewMemberPlanner
{
    /// <summary>A new pod may need this long until DNS and NetworkPolicies let it reach the other members.</summary>
    public static readonly TimeSpan SearchTime = TimeSpan.FromSeconds(15);

    /// <summary>Enough for a few of them to be down.</summary>
    private const int MembersToAsk = 6;

    /// <summary>The members to ask. The first shards come first, because they have existed from the start.</summary>
    public static IReadOnlyList<string> Hosts(MemberNames names) =>
        [.. names.Others.Concat(names.ShardPeers).Take(MembersToAsk)];

    /// <param name="names">The declared members.</param>
    /// <param name="answers">The reports of the <see cref="Hosts"/> that have answered.</param>
    public static NewMemberStep Next(MemberNames names, IReadOnlyDictionary<string, NodeReport> answers)
    {
        var cluster = answers.Values.Select(answer => answer.Nodes).OfType<NodeTable>().FirstOrDefault(HasAllSlots);
        if (cluster is null)
            return answers.Count == Hosts(names).Count ? new NewMemberStep.AwaitUpdate() : new NewMemberStep.Search();

        // This pod has lost its identity, and perhaps data. An update decides what becomes of its predecessor.
        var hasPredecessor = cluster.Lines.Any(line => names.HostOf(line) == names.Host);
        return hasPredecessor ? new NewMemberStep.AwaitUpdate() : new NewMemberStep.Meet(cluster.Self!.Ip);
    }

    /// <summary>
    /// Whether a member can send clients to the owner of every slot. Redis learns the host names later than the slots,
    /// and redirects to "?" until then.
    /// </summary>
    public static bool CanRedirect(NodeTable nodes) =>
        nodes.Lines.Where(line => line.Hostname is not null).Sum(line => line.Slots.Count) == SlotSet.All.Count;

    private static bool HasAllSlots(NodeTable nodes) =>
        nodes.Self is { Ip: not "" } && nodes.Lines.Sum(line => line.Slots.Count) == SlotSet.All.Count;
}

/// <summary>A decision of <see cref="NewMemberPlanner"/>.</summary>
public abstract record NewMemberStep
{
    /// <summary>It isn't known yet whether a cluster exists.</summary>
    public sealed record Search : NewMemberStep;

    /// <summary>Send CLUSTER MEET for the member with this IP.</summary>
    public sealed record Meet(string Ip) : NewMemberStep;

    /// <summary>Only an update can add this member, for example by forming the cluster. It needs a ready pod.</summary>
    public sealed record AwaitUpdate : NewMemberStep;
}
