using System.Collections.Immutable;
using k8s.Models;
using RedisInfra.Contract.Rollout;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Placement;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Preflight;
using RedisInfra.Model.Rollout;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Rollout;

/// <summary>Decides whether Kubernetes has room for the pods that replace the running ones. Pure.</summary>
internal static class PodCapacityRules
{
    /// <summary>
    /// The risk for a dry run that Kubernetes has refused. Null for an exceeded quota, because the dry run counts as an
    /// additional pod.
    /// </summary>
    public static Risk? Refused(string subject, KubeException refusal)
    {
        if (refusal.Message.Contains("exceeded quota", StringComparison.Ordinal))
            return null;
        var text = $"Kubernetes would refuse the new pods: {refusal.Message.TrimEnd('.')}.";
        return new(RiskKind.Doubt, DataErrors.PodsRejected.At(subject, text));
    }

    /// <summary>
    /// The risk for the first quota that has no room for the new pods once the old pods are gone; null if all quotas
    /// have room.
    /// </summary>
    public static Risk? Quota(
        string subject, DeclaredPod declared, IReadOnlyList<V1Pod> pods, IEnumerable<V1ResourceQuota> quotas)
    {
        var newSpec = declared.TypedSpec;
        foreach (var quota in quotas.Where(quota => Covers(quota, newSpec)))
        {
            foreach (var (key, limit) in (quota.Status?.Hard).OrEmpty())
            {
                var name = InPlaceRules.Resources.Contains(key) ? $"requests.{key}" : key;
                var perNewPod = Usage(newSpec, newSpec, name);
                if (perNewPod <= 0)
                    continue;

                var used = quota.Status!.Used.Find(key)?.ToDecimal() ?? 0;
                var freed = pods.Where(pod => Covers(quota, pod.Spec)).Sum(pod => Usage(pod.Spec, newSpec, name));
                var needed = used - freed + (pods.Count * perNewPod);
                if (needed <= limit.ToDecimal())
                    continue;

                var text = $"With the new pods, the namespace would need {Format(name, needed)} of {name}, and "
                    + $"ResourceQuota {quota.Name()} allows {limit}.";
                return new(RiskKind.Doubt, DataErrors.QuotaExceeded.At(subject, text));
            }
        }

        return null;
    }

    /// <summary>
    /// The risk that the new pods run as a user who can't write the existing files; null if there is none. When the
    /// group changes, Kubernetes gives the new group access to the files on PVCs, but never on NFS.
    /// </summary>
    public static Risk? OtherUser(DataCheckSpec servers, DeclaredPod declared, IEnumerable<V1Pod> pods)
    {
        var next = declared.TypedSpec;
        // The user of a pod that isn't ready may be the mistake that this change reverts.
        var owner = pods.Where(PodDiagnosis.IsReady).FirstOrDefault(pod => UserOf(pod.Spec) != UserOf(next))?.Spec;
        var getsAccess = !servers.IsOnNfs && owner?.SecurityContext?.FsGroup != next.SecurityContext?.FsGroup;
        if (owner is null || getsAccess)
            return null;

        var newUser = UserOf(next) == "" ? "another user" : $"user {UserOf(next)}";
        var finding = DataErrors.OtherFileOwner.At(
            servers.Subject, $"The files belong to user {UserOf(owner)}, and the new pods would run as {newUser}.");
        return new(servers.IsOnNfs ? RiskKind.Doubt : RiskKind.Outage, finding);

        static string UserOf(V1PodSpec? spec) => $"{spec?.SecurityContext?.RunAsUser}";
    }

    /// <summary>Whether the new pod needs something of a node that the old pod didn't.</summary>
    public static bool NeedsOtherNode(DeclaredPod declared, V1Pod pod)
    {
        var newSpec = declared.TypedSpec;
        var requestsMore = InPlaceRules.Resources.Any(name =>
            PodResources.Total(newSpec, newSpec, "requests", name)
            > PodResources.Total(pod.Spec, newSpec, "requests", name));
        var hasSameSelector = newSpec.NodeSelector.OrEmpty().ToHashSet().SetEquals((pod.Spec?.NodeSelector).OrEmpty());
        // Kubernetes adds tolerations of its own.
        var losesToleration = Tolerations(pod.Spec).Except(Tolerations(newSpec))
            .Any(toleration => !toleration.Key.StartsWith("node.kubernetes.io/", StringComparison.Ordinal));
        return requestsMore || !hasSameSelector || losesToleration;
    }

    /// <summary>
    /// Why the pod fits none of today's nodes, as a sentence; null if it fits one. What else runs there isn't counted.
    /// </summary>
    public static string? MissingNode(DeclaredPod declared, IEnumerable<V1Node> nodes)
    {
        var newSpec = declared.TypedSpec;
        var needs = NodeList.NeedsOf(newSpec);
        var usable = nodes.Select(NodeModels.ToObserved).Where(node => node.Accepts(needs)).ToList();
        var fitsSomewhere = usable.Any(
            node => InPlaceRules.Resources.All(name => node.Allocatable.GetValueOrDefault(name) >= Needed(name)));
        if (fitsSomewhere)
            return null;
        return usable.Count == 0
            ? "No node accepts the new pods: none has their labels without a taint that keeps them away."
            : $"Each new pod would need {FormatBoth(Needed)}, and the largest node has {FormatBoth(Largest)}.";

        decimal Largest(string name) => usable.Max(node => node.Allocatable.GetValueOrDefault(name));

        decimal Needed(string name) => PodResources.Total(newSpec, newSpec, "requests", name);
    }

    /// <summary>
    /// The risk for the first pod that grows beyond what its node has in all; null if there is none. Only the kubelet
    /// knows how much is free.
    /// </summary>
    public static Risk? TooSmallNode(
        string subject, DeclaredPod declared, IEnumerable<V1Pod> growing, IEnumerable<V1Node> nodes)
    {
        var newSpec = declared.TypedSpec;
        var findings =
            from pod in growing
            join node in nodes on pod.Spec.NodeName equals node.Name()
            from name in InPlaceRules.Resources
            let needed = PodResources.Total(newSpec, newSpec, "requests", name)
            let allocatable = node.Status?.Allocatable.Find(name)?.ToDecimal()
            where needed > allocatable
            select RolloutErrors.CannotGrow.At(
                subject, $"{pod.Name()} can't grow in place: it would need {Format(name, needed)} of {name}, and "
                + $"{node.Name()} only has {Format(name, allocatable.Value)}.");
        return findings.Select(finding => new Risk(RiskKind.Outage, finding)).FirstOrDefault();
    }

    /// <summary>How much of a quota entry, such as "pods" or "requests.memory", a pod uses.</summary>
    private static decimal Usage(V1PodSpec? spec, V1PodSpec declared, string name) => name.Split('.') switch
    {
        ["pods" or "count/pods"] => 1,
        ["requests", var resource] => PodResources.Total(spec, declared, "requests", resource),
        ["limits", var resource] => PodResources.Total(spec, declared, "limits", resource),
        _ => 0,
    };

    /// <summary>Whether a quota counts the pod.</summary>
    private static bool Covers(V1ResourceQuota quota, V1PodSpec? spec)
    {
        var priority = spec?.PriorityClassName ?? "";
        var expressions = quota.Spec?.ScopeSelector?.MatchExpressions ?? [];
        return (quota.Spec?.Scopes ?? []).All(scope => IsInScope(priority, scope, "Exists", []))
            && expressions.All(term => IsInScope(priority, term.ScopeName, term.OperatorProperty, term.Values ?? []));
    }

    private static bool IsInScope(string priority, string scope, string test, IList<string> values)
    {
        // Our pods have no deadline, and are never BestEffort.
        if (scope != "PriorityClass")
            return scope is "NotTerminating" or "NotBestEffort";
        return test switch
        {
            "In" => values.Contains(priority),
            "NotIn" => !values.Contains(priority),
            "DoesNotExist" => priority == "",
            _ => priority != "",
        };
    }

    private static IEnumerable<PodToleration> Tolerations(V1PodSpec? spec) => (spec?.Tolerations ?? [])
        .Select(toleration => new PodToleration(toleration.Key ?? "", toleration.Value, toleration.Effect));

    private static string FormatBoth(Func<string, decimal> amount) =>
        $"{Format("memory", amount("memory"))} of memory and {Format("cpu", amount("cpu"))} CPU";

    private static string Format(string name, decimal amount) =>
        name.EndsWith("memory", StringComparison.Ordinal) ? Amounts.Bytes((long)amount) : $"{amount:0.###}";
}
