using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Placement;

/// <summary>Decides which absent pods a change needs, and words the findings about absent pods.</summary>
public static class AbsentPods
{
    /// <summary>The absent pods that have one of these names.</summary>
    public static IReadOnlyList<AbsentPod> Among(this IEnumerable<AbsentPod> absent, IEnumerable<string> names) =>
        [.. absent.IntersectBy(names, pod => pod.Name)];

    /// <summary>The pods whose absence Kubernetes reports.</summary>
    public static IReadOnlyList<AbsentPod> Confirmed(this IEnumerable<AbsentPod> absent) =>
        [.. absent.Where(pod => pod.IsConfirmed)];

    /// <summary>The absent pods without which other pods can't be added or removed.</summary>
    /// <param name="before">The names of the pods that were declared before.</param>
    /// <param name="declared">The names of the pods that are declared now.</param>
    public static IReadOnlyList<AbsentPod> NeededToResize(
        this IEnumerable<AbsentPod> absent, IReadOnlyCollection<string> before, IReadOnlyCollection<string> declared)
    {
        var existing = absent.Among(before);
        var leaving = before.Except(declared).ToHashSet();
        // Every server that stays must forget the leaving servers, and only its node can end a pod that may run.
        if (leaving.Count > 0)
            return [.. existing.Where(pod => pod.MayRun || !leaving.Contains(pod.Name))];

        // Pulumi waits for all pods of each StatefulSet that it updates.
        var growingSets = declared.Except(before).Select(StatefulSetOf).ToHashSet();
        return [.. existing.Where(pod => growingSets.Contains(StatefulSetOf(pod.Name)))];
    }

    /// <summary>Refuses a change that needs these pods.</summary>
    /// <param name="cause">A sentence that says why the change needs the pods.</param>
    public static Diagnostic Refusal(this IReadOnlyList<AbsentPod> absent, string where, string cause) =>
        PlacementErrors.ChangeNeedsNode.At(
            where, Describe(absent), cause, $"{RemedyFor(absent)} Until then, leave this change out.");

    /// <summary>Reports that work can't go on without these pods.</summary>
    /// <param name="state">Sentences that say what was done and what is left.</param>
    public static Diagnostic Stop(this IReadOnlyList<AbsentPod> absent, string where, string state) =>
        PlacementErrors.StoppedByNode.At(
            where, Describe(absent), state, $"{RemedyFor(absent)} The next up continues as far as is safe.");

    /// <summary>Warns that an update goes on without these pods.</summary>
    /// <param name="consequence">Sentences that say what the pods miss, and when they get it.</param>
    public static Diagnostic Warning(this IReadOnlyList<AbsentPod> absent, string where, string consequence) =>
        PlacementErrors.PodsLeftOut.At(where, Describe(absent), consequence, RemedyFor(absent));

    private static string Describe(IEnumerable<AbsentPod> absent)
    {
        var sentences = absent.OrderBy(pod => pod.Name, StringComparer.Ordinal)
            .GroupBy(pod => (pod.Node, pod.Reason))
            .Select(pods => Describe(pods.First(), Amounts.List(pods.Select(pod => pod.Name))));
        return string.Join(' ', sentences);
    }

    private static string Describe(AbsentPod first, string pods)
    {
        var state = first.AwaitsUncordon ? "is cordoned" : "isn't ready";
        return first.Reason switch
        {
            Absence.NodeNotReady => $"Node {first.Node} {state}, and has {pods}.",
            Absence.NodeUnreachable => $"Tunnels to {pods} on node {first.Node} have failed or timed out.",
            Absence.VolumeOnNode => $"Node {first.Node} {state}, and has the volumes of {pods}.",
            _ => $"Node {first.Node} {state}, and the required spread leaves no other node for {pods}.",
        };
    }

    private static string RemedyFor(IReadOnlyList<AbsentPod> absent)
    {
        var nodes = absent.Select(pod => pod.Node).Distinct().ToList();
        var node = nodes.Count == 1 ? nodes[0] : "NODE";
        if (absent.Count > 0 && absent.All(pod => pod.AwaitsUncordon))
            return $"When the node's maintenance is over, run kubectl uncordon {node}.";
        if (absent.Confirmed().Count == 0)
            return "Kubernetes reports no failure of the node, so try again in a minute.";

        // The scheduler counts a node for as long as its Node exists.
        var blocksScheduling = absent.Any(pod => pod.Reason == Absence.SpreadNeedsNode);
        return $"Bring the node back. {DestructiveAdvice.ReplaceNode(node, deletesNode: blocksScheduling)}.";
    }

    /// <summary>The name of a StatefulSet's pod ends with a hyphen and the pod's ordinal.</summary>
    private static string StatefulSetOf(string pod) => pod.TrimEnd("0123456789".ToCharArray());
}
