using System.Globalization;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Pods;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Health.Rules;

/// <summary>
/// Every declared pod exists and works. A pod that doesn't work gets exactly one finding: the deepest cause that the
/// observation shows.
/// </summary>
internal static class PodRules
{
    /// <summary>A new certificate may be valid by the servers' clocks, but not yet by the API server's.</summary>
    private static readonly TimeSpan s_clockSkew = TimeSpan.FromMinutes(5);

    /// <summary>The findings become <see cref="HealthContext.PodFaults"/>, so they can't depend on any fault.</summary>
    public static IEnumerable<Finding> Find(HealthContext context) =>
        context.Declaration.Workloads.SelectMany(workload => Check(context, workload));

    private static IEnumerable<Finding> Check(HealthContext context, DeclaredObject workload)
    {
        var pods = context.Roster.PodsOf(workload).ToList();
        var size = workload.Replicas ?? SizeOfAutoscaled(context.Observation, workload);
        // A Deployment replaces a terminating pod at once, under another name.
        if (workload.Kind == Kinds.Deployment && pods.Count(pod => pod.IsReady) >= size)
            pods.RemoveAll(pod => pod.IsTerminating);

        // A replica is unready while its master is down, so the other pods have the cause.
        var byRole = pods.ToLookup(IsUnreadyReplica);
        var findings = byRole[false].Select(pod => CauseOf(context, pod))
            .Concat(MissingPods(workload, size, pods))
            .Concat(byRole[true].Select(pod => CauseOf(context, pod))).OfType<Finding>();
        var hasReadyPod = pods.Any(pod => pod.IsReady);
        var isDown = !hasReadyPod && !ObjectRules.IsForMonitoring(workload)
            && !AreAllSlotsElsewhere(context.Observation, workload);
        return isDown ? findings.Select(finding => finding with { Level = HealthLevel.Failing }) : findings;
    }

    /// <summary>No client needs the new shard of a Redis Cluster before that shard has slots.</summary>
    private static bool AreAllSlotsElsewhere(Observation observation, DeclaredObject workload)
    {
        var members = observation.Topologies.OfType<ObservedTopology.RedisCluster>()
            .SelectMany(cluster => cluster.Views.Live);
        var others = members.ExceptBy(workload.PodNames, view => view.Member.Name);
        return others.Aggregate(SlotSet.All, (slots, view) => slots.Except(view.Self.Slots)).IsEmpty;
    }

    private static bool IsUnreadyReplica(ObservedPod pod) => !pod.IsReady && pod.ReadInfo()?.Text("role") == "slave";

    /// <summary>An autoscaler may choose the size, but without any pod nothing serves the clients.</summary>
    private static int SizeOfAutoscaled(Observation observation, DeclaredObject workload) =>
        Math.Max(1, observation.Find(workload.Kind, workload.Name)?.Replicas ?? 0);

    private static IEnumerable<Finding> MissingPods(DeclaredObject workload, int size, List<ObservedPod> pods)
    {
        var missing = workload.PodNames.Except(pods.Select(pod => pod.Name));
        if (!workload.HasFixedPodNames && pods.Count < size)
            missing = [$"{workload}"];
        return missing.Select(name => Finding.About(name, HealthLevel.AtRisk, HealthErrors.PodMissing));
    }

    private static Finding? CauseOf(HealthContext context, ObservedPod pod) =>
        NodeDown(context.Observation, pod)
        ?? NodeUnreachable(context, pod)
        ?? CertificateInvalid(context.Observation, pod)
        ?? CutOffReplica(context.Observation, pod)
        ?? CauseInside(context.Roster, pod)
        ?? AgentUnreachable(pod);

    /// <summary>A server that loads its data doesn't know that it was killed, so the terminations are added.</summary>
    private static Finding? CauseInside(PodRoster roster, ObservedPod pod)
    {
        if ((ServerFailures.Find(pod) ?? FarBehind(pod) ?? NotReady(roster, pod)) is not { } finding)
            return null;

        var text = finding.Message.Text;
        var unmentioned = pod.Terminations.Where(end => !text.Contains(end.Description, StringComparison.Ordinal));
        var sentences = unmentioned.Select(end => $" At {Format(end.Time)}, {end.Description}.");
        return finding with { Message = finding.Message with { Text = text + string.Concat(sentences) } };
    }

    private static Finding? NodeDown(Observation observation, ObservedPod pod)
    {
        if (NodeOf(observation, pod) is not { IsReady: false } node)
            return null;
        var since = node.Since is { } time ? $" since {Format(time)}" : "";
        var message = HealthErrors.NodeNotReady.At(
            DescribeNodeOf(observation, pod), $"The node hasn't been ready{since}.");
        if (node.IsDeleted)
        {
            var remedy = $"Let the node join again. {DestructiveAdvice.ReplaceNode(node.Name, deletesNode: false)}.";
            message = message with { Text = "The Node was deleted.", Remedy = remedy };
        }

        return new Finding(HealthLevel.AtRisk, message) { Subjects = [pod.Name] };
    }

    /// <summary>Kubernetes notices a dead node only after 40 s, and many users may not read Nodes at all.</summary>
    private static Finding? NodeUnreachable(HealthContext context, ObservedPod pod)
    {
        // A pod without an agent, such as HAProxy, wasn't asked, so the other pods of its node decide.
        var onNode = context.Roster.All.Where(other => other.Node == pod.Node).ToList();
        var hasTunnelFailed = onNode.Any(other => other.AgentFailure is { IsNodeUnreachable: true });
        if (!hasTunnelFailed || onNode.Any(other => other.Agent is not null))
            return null;
        var message = HealthErrors.NodeUnreachable.At(DescribeNodeOf(context.Observation, pod));
        return new Finding(HealthLevel.Unknown, message) { Subjects = [pod.Name] };
    }

    private static ObservedNode? NodeOf(Observation observation, ObservedPod pod) =>
        observation.Nodes.FirstOrDefault(node => node.Name == pod.NeededNode);

    /// <summary>The zone shows whether several dead nodes have a common cause.</summary>
    private static string DescribeNodeOf(Observation observation, ObservedPod pod)
    {
        var node = $"node {pod.NeededNode}";
        return NodeOf(observation, pod)?.Zone is { Length: > 0 } zone ? $"{node} (zone {zone})" : node;
    }

    private static Finding? CertificateInvalid(Observation observation, ObservedPod pod)
    {
        var now = observation.Time;
        var invalid = observation.Certificates.FirstOrDefault(certificate =>
            pod.MountedSecrets.Contains(certificate.Secret)
            && (now > certificate.NotAfter || now + s_clockSkew < certificate.NotBefore));
        if (invalid is null)
            return null;

        var text = now > invalid.NotAfter
            ? $"The certificate {invalid.Key} expired on {Format(invalid.NotAfter)}."
            : $"The certificate {invalid.Key} is only valid from {Format(invalid.NotBefore)}.";
        var message = HealthErrors.CertificateInvalid.At($"Secret {invalid.Secret}", text);
        return new Finding(HealthLevel.Failing, message) { Subjects = [pod.Name] };
    }

    /// <summary>A replica can't tell whether it is cut off, or its set is down. The observation can.</summary>
    private static Finding? CutOffReplica(Observation observation, ObservedPod pod)
    {
        var set = observation.Topologies.OfType<ObservedTopology.SentinelSet>()
            .FirstOrDefault(set => set.Declared.AllPods.Contains(pod.Name));
        if (pod.Agent?.Health?.MissingQuorum is not { } missing || set?.Views.Master is null)
            return null;
        var supporters = set.Views.Watching.Count(sentinel => !sentinel.MasterFlags.Contains("s_down"));
        if (2 * supporters <= set.Declared.Sentinels.Length)
            return null;

        var message = PlacementErrors.NoQuorum.At(
            "", $"This replica is cut off from its master, which most Sentinels still reach. {missing}.",
            remedy: "Check the network of this replica's node.");
        return new Finding(HealthLevel.AtRisk, message with { Cause = "" }) { Subjects = [pod.Name] };
    }

    /// <summary>The agent knows this some seconds before Kubernetes marks the pod as unready.</summary>
    private static Finding? FarBehind(ObservedPod pod) => pod.Agent?.Status is { IsFarBehind: true }
        ? Finding.About(pod.Name, HealthLevel.AtRisk, HealthErrors.ReplicaLags)
        : null;

    private static Finding? NotReady(PodRoster roster, ObservedPod pod)
    {
        if (pod.IsReady)
            return null;

        var reason = pod.State;
        // The agent knows why a server doesn't serve, but only Kubernetes knows why its container doesn't run.
        if (pod.Agent?.Status is { IsReady: false } status && !pod.IsTerminating)
            reason = pod.IsRunning ? status.Reason : $"{pod.State}; {status.Reason}";
        var remedy = IsLeftOutOfEnsemble(roster, pod)
            ? "If that lasts for minutes, its election may be waiting on dead connections. "
                + $"Run `redisinfra restart NAME {pod.Name}`."
            : null;
        return Finding.About(
            pod.Name, HealthLevel.AtRisk, HealthErrors.PodNotReady, $"The pod isn't ready: {reason.TrimEnd('.')}.",
            remedy);
    }

    /// <summary>Whether a ZooKeeper server runs without a leader, although the others have one.</summary>
    private static bool IsLeftOutOfEnsemble(PodRoster roster, ObservedPod pod)
    {
        var isElecting = pod is { Container: ServerContainers.Zookeeper, IsRunning: true, IsTerminating: false }
            && pod.Agent?.Status?.Reason.Contains("not currently serving", StringComparison.Ordinal) is true;
        return isElecting && roster.Declared.Any(other => other.Workload == pod.Workload && other.IsReady);
    }

    private static Finding? AgentUnreachable(ObservedPod pod)
    {
        if (pod.AgentFailure is not { } failure)
            return null;

        var remedy = failure.Reason == AgentReplies.OtherVersion
            ? "Use the version that has deployed it, or follow the upgrade steps in CHANGELOG.md."
            : null;
        return Finding.About(
            pod.Name, HealthLevel.Unknown, HealthErrors.ServerUnchecked,
            $"The server couldn't be checked: {failure.Reason.TrimEnd('.')}.", remedy);
    }

    /// <summary>A point in time in messages: "2026-03-01 14:05 UTC".</summary>
    public static string Format(DateTimeOffset time) =>
        time.UtcDateTime.ToString("yyyy-MM-dd HH:mm 'UTC'", CultureInfo.InvariantCulture);
}
