using k8s.Models;
using RedisInfra.Cli.Deployed;
using RedisInfra.Contract.Events;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Pods;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Pods;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Events;

/// <summary>Asks Kubernetes and the agents of a deployment. What can't be read is a part of the result.</summary>
internal sealed class HistoryReader(string deployment, PodLocation location, KubeClient client, Observation observation)
{
    /// <summary>The events of these deployments within the last <paramref name="period"/>.</summary>
    public static async Task<EventTimeline> ReadTimelineAsync(
        IEnumerable<DeployedComponent> deployments, TimeSpan period, bool showsRoutine,
        CancellationToken cancellationToken)
    {
        List<PodHistory> pods = [];
        foreach (var deployed in deployments)
            pods.AddRange(await ReadAsync(deployed, cancellationToken));
        // A fast clock on this machine would hide recent events.
        var now = pods.Min(pod => pod.ReadAt) ?? TimeProvider.System.GetUtcNow();
        return new EventTimeline(pods, now - period, showsRoutine);
    }

    /// <exception cref="DiagnosticException">RI4010: the deployment is in another Kubernetes cluster.</exception>
    public static async Task<IReadOnlyList<PodHistory>> ReadAsync(
        DeployedComponent deployed, CancellationToken cancellationToken)
    {
        if (deployed.FormatError is { } unreadable)
            return Unread($"{unreadable}");
        if (deployed is not { Location: { } location, Declaration: { } declaration })
            return Unread("the first update hasn't created any pods yet");
        if (deployed.IsStopped)
            return Unread("the deployment is stopped, and only a running pod can tell its history");
        try
        {
            var observation = await location.CreateObserver().ObserveObjectsAsync(declaration, cancellationToken);
            if (!observation.Knows(Kinds.Pod))
                return Unread("the pods couldn't be listed");
            var names = new PodRoster(declaration, observation.Pods).Declared.Select(pod => pod.Name)
                .Union(declaration.Workloads.SelectMany(workload => workload.PodNames)).ToList();
            if (names.Count == 0)
                return Unread("the deployment has no pods, and only a running pod can tell its history");

            await using var client = await location.ConnectAsync(cancellationToken);
            var reader = new HistoryReader(deployed.QualifiedName, location, client, observation);
            return await Concurrently.SelectAsync(names, name => reader.ReadPodAsync(name, cancellationToken));
        }
        catch (Exception failure) when (PodLocation.IsUnreadable(failure, cancellationToken))
        {
            return Unread(failure.Message);
        }

        PodHistory[] Unread(string reason) => [new(deployed.QualifiedName, deployed.Name) { Failure = reason }];
    }

    internal static IEnumerable<PodEvent> TerminationsOf(V1Pod pod)
    {
        foreach (var (container, end, time) in PodDiagnosis.LastEnds(pod))
        {
            var cause = end switch
            {
                { Reason: "OOMKilled" } => "was killed for lack of memory (OOMKilled)",
                { ExitCode: 137 } => "was killed (exit code 137)",
                _ => $"ended with exit code {end.ExitCode}",
            };
            var restarts = container.RestartCount > 1 ? $"; it has restarted {container.RestartCount} times" : "";
            yield return new(time, EventNames.ContainerEnd, $"the container {container.Name} {cause}{restarts}");
        }
    }

    private async Task<PodHistory> ReadPodAsync(string name, CancellationToken cancellationToken)
    {
        var history = new PodHistory(deployment, name) { ReadAt = observation.Time };
        if (await client.GetAsync<V1Pod>(location.Namespace, name, cancellationToken) is not { } pod)
            return history with { Failure = "the pod doesn't exist" };

        history = history with { Terminations = [.. TerminationsOf(pod)] };
        if (PodAgent.ContainerIn(pod.Spec) is null)
            return history;
        if (pod.Spec.NodeName is not { } nodeName)
            return history with { Failure = "the pod has no node yet" };
        if (observation.Nodes.Any(node => node.Name == nodeName && !node.IsReady))
            return history with { Failure = $"the node {nodeName} isn't ready" };

        var reply = await location.CallAsync(client, PodAgent.From(pod), new AgentCall.ListEvents(), cancellationToken);
        if (reply.History is null)
            return history with { Failure = PodAgent.IsDown(pod) ? "the agent doesn't run" : reply.WhyIncomplete };
        return history with { Recorded = reply.History, VolumeProblem = reply.Message == "" ? null : reply.Message };
    }
}

/// <summary>What is known about the past of one pod.</summary>
/// <param name="Deployment">The name of the pod's deployment.</param>
/// <param name="Pod">The pod's name, or the deployment's name if no pod of the deployment is known.</param>
internal sealed record PodHistory(string Deployment, string Pod)
{
    /// <summary>The pod with the qualifier of its deployment, if that has one: "shop/cache-0".</summary>
    public string QualifiedPod => Deployment[..(Deployment.LastIndexOf('/') + 1)] + Pod;

    /// <summary>When the pod was read, on the clock of its Kubernetes cluster; null if no pod is known.</summary>
    public DateTimeOffset? ReadAt { get; init; }

    /// <summary>What the agent has recorded; null if the pod has no agent, or the agent wasn't read.</summary>
    public EventHistory? Recorded { get; init; }

    /// <summary>The last end of each container, according to Kubernetes.</summary>
    public IReadOnlyList<PodEvent> Terminations { get; init; } = [];

    /// <summary>Why the agent wasn't read; null if it was read, or the pod has no agent.</summary>
    public string? Failure { get; init; }

    /// <summary>Why the agent can't read or save the history on its volume; null if it can.</summary>
    public string? VolumeProblem { get; init; }
}
