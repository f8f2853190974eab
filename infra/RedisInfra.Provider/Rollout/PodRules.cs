using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Preflight;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Preflight;
using RedisInfra.Provider.Storage;
using RedisInfra.Redis.Diagnostics;
using static RedisInfra.Provider.Rollout.DeclaredPod;

namespace RedisInfra.Provider.Rollout;

/// <summary>Decides whether Kubernetes has room for the pods that replace the running ones. Pure.</summary>
internal static class PodRules
{
    private static readonly string[] s_resources = ["memory", "cpu"];

    /// <summary>
    /// The refusal of a dry run. A quota that is only exceeded doesn't count: the dry run asks for one pod more.
    /// </summary>
    public static Risk? Refused(string subject, KubeException refusal)
    {
        if (refusal.Message.Contains("exceeded quota", StringComparison.Ordinal))
            return null;
        var text = $"Kubernetes would refuse the new pods: {refusal.Message.TrimEnd('.')}.";
        return new(RiskKind.Doubt, DataErrors.PodsRejected.At(subject, text));
    }

    /// <summary>The first quota that has no room for the new pods when the old ones are gone.</summary>
    public static Risk? Quota(
        string subject, DeclaredPod declared, IReadOnlyList<JsonObject> pods, IEnumerable<JsonObject> quotas) => (
        from quota in quotas
        where Covers(quota, declared.Spec)
        from limit in quota["status"]?["hard"] as JsonObject ?? []
        let name = s_resources.Contains(limit.Key) ? $"requests.{limit.Key}" : limit.Key
        let needed = (StorageSize.Amount((string?)quota["status"]!["used"]?[limit.Key]) ?? 0)
            + pods.Sum(pod => Use(declared, declared.Spec, name) - (Covers(quota, pod["spec"]!)
                ? Use(declared, pod["spec"], name) : 0))
        where Use(declared, declared.Spec, name) > 0 && needed > StorageSize.Amount((string?)limit.Value)
        select new Risk(RiskKind.Doubt, DataErrors.QuotaExceeded.At(
            subject,
            $"With the new pods, the namespace would need {Words(name, needed)} of {name}, and ResourceQuota "
            + $"{quota.Name()} allows {limit.Value}."))).FirstOrDefault();

    /// <summary>Kubernetes gives the files on other volumes to the pod's group, but not those on NFS.</summary>
    public static Risk? OtherUser(string subject, DeclaredPod declared, IEnumerable<JsonObject> pods)
    {
        var user = UserOf(declared.Spec);
        // The user of a pod that isn't ready may be the mistake that this change takes back.
        var owner = pods.Where(PodDiagnosis.IsReady).Select(pod => UserOf(pod["spec"]))
            .FirstOrDefault(current => current != user);
        if (owner is null)
            return null;

        var newUser = user == "" ? "another user" : $"user {user}";
        return new(RiskKind.Doubt, DataErrors.OtherFileOwner.At(
            subject, $"The files on NFS belong to user {owner}, and the new pods would run as {newUser}."));

        static string UserOf(JsonNode? spec) => $"{spec?["securityContext"]?["runAsUser"]}";
    }

    /// <summary>Whether the new pod needs something of a node that the old one didn't.</summary>
    public static bool NeedsOtherNode(DeclaredPod declared, JsonObject pod) =>
        s_resources.Any(name =>
            declared.Total(declared.Spec, "requests", name) > declared.Total(pod["spec"], "requests", name))
        || !JsonNode.DeepEquals(declared.Spec["nodeSelector"], pod["spec"]?["nodeSelector"])
        // Kubernetes adds tolerations of its own.
        || Tolerations(pod["spec"]).Except(Tolerations(declared.Spec))
            .Any(one => !one.Key.StartsWith("node.kubernetes.io/", StringComparison.Ordinal));

    /// <summary>Null if a node takes the pod and is large enough. What else runs there isn't counted.</summary>
    public static Risk? Nodes(string subject, DeclaredPod declared, IEnumerable<JsonObject> nodes)
    {
        var needs = new PlacesNeed("", 1, "")
        {
            NodeSelector = (declared.Spec["nodeSelector"] as JsonObject ?? [])
                .ToImmutableDictionary(label => label.Key, label => $"{label.Value}"),
            Tolerations = [.. Tolerations(declared.Spec)],
        };
        var usable = nodes.Where(node => PlaceRules.Takes(PreflightReader.Node(node), needs)).ToList();
        if (usable.Any(node => s_resources.All(name => Size(node, name) >= Needed(name))))
            return null;
        var text = usable.Count == 0
            ? "No node accepts the new pods: none has their labels without a taint that keeps them away."
            : $"Each new pod would need {Both(Needed)}, and the largest node has {Both(Largest)}.";
        return new(RiskKind.Doubt, DataErrors.NoSuitableNode.At(subject, text));

        decimal Largest(string name) => usable.Max(node => Size(node, name));

        decimal Needed(string name) => declared.Total(declared.Spec, "requests", name);

        static decimal Size(JsonObject node, string name) =>
            StorageSize.Amount((string?)node["status"]?["allocatable"]?[name]) ?? 0;

        static string Both(Func<string, decimal> amount) =>
            $"{Words("memory", amount("memory"))} of memory and {Words("cpu", amount("cpu"))} CPU";
    }

    /// <summary>What a pod counts for in a quota: "pods", "requests.memory", "limits.cpu".</summary>
    private static decimal Use(DeclaredPod declared, JsonNode? spec, string name) => name.Split('.') switch
    {
        ["pods" or "count/pods"] => 1,
        [("requests" or "limits") and var side, var resource] => declared.Total(spec, side, resource),
        _ => 0,
    };

    /// <summary>Whether a quota counts the pod. Our pods have no deadline, and are never BestEffort.</summary>
    private static bool Covers(JsonObject quota, JsonNode spec)
    {
        var priority = (string?)spec["priorityClassName"] ?? "";
        return (quota["spec"]?["scopes"] as JsonArray ?? [])
            .Select(scope => new JsonObject { ["scopeName"] = $"{scope}" })
            .Concat(Items(quota["spec"]?["scopeSelector"]?["matchExpressions"]))
            .All(scope => ((string?)scope["scopeName"], (string?)scope["operator"]) switch
            {
                ("PriorityClass", "In") => Lists(scope),
                ("PriorityClass", "NotIn") => !Lists(scope),
                ("PriorityClass", var test) => (priority == "") == (test == "DoesNotExist"),
                (var name, _) => name is "NotTerminating" or "NotBestEffort",
            });

        bool Lists(JsonObject scope) => (scope["values"] as JsonArray ?? []).Any(value => $"{value}" == priority);
    }

    private static IEnumerable<PodToleration> Tolerations(JsonNode? spec) => Items(spec?["tolerations"])
        .Select(one => new PodToleration((string?)one["key"] ?? "", (string?)one["value"], (string?)one["effect"]));

    private static string Words(string name, decimal amount) =>
        name.EndsWith("memory", StringComparison.Ordinal) ? Amounts.Bytes((long)amount) : $"{amount:0.###}";
}
