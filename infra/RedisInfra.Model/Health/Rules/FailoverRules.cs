using RedisInfra.Contract.Servers;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Health.Observed;

namespace RedisInfra.Model.Health.Rules;

/// <summary>
/// The settings that decide about a failover are as declared. Agents don't report them as changed by hand, because
/// drains and updates set them in running servers. The resource Topology reverts each one that is reported here.
/// </summary>
internal static class FailoverRules
{
    private const string Priority = "replica-priority";

    public static IEnumerable<Finding> Find(HealthContext context)
    {
        // An agent keeps its member from being promoted until it has joined, and while its pod stops.
        var podsAtRest = context.WorkingPods.Where(pod => pod is { IsReady: true, IsTerminating: false })
            .Select(pod => pod.Name).ToHashSet();
        return context.Observation.Topologies.SelectMany(Check)
            .Where(finding => finding.Subjects.All(podsAtRest.Contains));
    }

    private static IEnumerable<Finding> Check(ObservedTopology topology) => topology switch
    {
        ObservedTopology.RedisCluster cluster => CheckCluster(cluster),
        ObservedTopology.SentinelSet set => CheckSet(set),
        _ => [],
    };

    private static IEnumerable<Finding> CheckCluster(ObservedTopology.RedisCluster cluster)
    {
        if (cluster.NodeTimeoutMs is not { } declared)
            return [];

        // A timeout of 0 means that the member hasn't reported it.
        return cluster.Views.Live.Where(view => view.NodeTimeoutMs > 0 && view.NodeTimeoutMs != declared)
            .Select(view => Changed(view.Member.Name, "cluster-node-timeout", $"{view.NodeTimeoutMs}", $"{declared}"));
    }

    private static IEnumerable<Finding> CheckSet(ObservedTopology.SentinelSet set)
    {
        // An update leaves a set that a takeover has fenced as it is. Its master is reported for refusing writes.
        if (set.Views.Answering.Any(server => WriteFence.In(server.Settings) is not null))
            yield break;

        foreach (var sentinel in set.Views.Watching)
        {
            var pod = set.NameOf(sentinel.Endpoint);
            foreach (var finding in Compare(pod, sentinel.Settings, set.Declared.SentinelOptions))
                yield return finding;
        }

        foreach (var server in set.Views.Answering)
        {
            var pod = set.NameOf(server.Endpoint);
            var options = WriteFence.IsAnyIn(server.Settings) ? [] : set.Declared.ServerOptions;
            foreach (var finding in Compare(pod, server.Settings, options))
                yield return finding;

            if (server.LacksItsPriority)
                yield return Changed(pod, Priority, "0", "100");
        }
    }

    private static IEnumerable<Finding> Compare(
        string pod, IReadOnlyDictionary<string, string> settings, IEnumerable<(string Option, string Value)> declared)
    {
        foreach (var (option, value) in declared)
        {
            if (settings.TryGetValue(option, out var current) && current != value)
                yield return Changed(pod, option, current, value);
        }
    }

    private static Finding Changed(string pod, string setting, string current, string declared) => Finding.About(
        pod, HealthLevel.AtRisk, SecurityErrors.ManualChange,
        $"The setting {setting} is {current} instead of {declared}. It was changed by hand, or by an update that "
        + "hasn't finished.");
}
