using k8s.Models;
using RedisInfra.Cli.Deployed;
using RedisInfra.Contract.Events;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Pods;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Health.Rules;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Events;

/// <summary>Asks Kubernetes and the agents of a deployment. What can't be read is a part of the result.</summary>
internal sealed class HistoryReader(string deployment, PodLocation location, KubeClient client, Observation observation)
{
    /// <exception cref="DiagnosticException">RI4010: the deployment is in another Kubernetes cluster.</exception>
    public static async Task<IReadOnlyList<PodHistory>> ReadAsync(
        DeployedComponent deployed, CancellationToken cancellationToken)
    {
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

    /// <summary>Kubernetes only keeps the last end of each container, and only as long as the pod exists.</summary>
    internal static IEnumerable<PodEvent> TerminationsOf(V1Pod pod)
    {
        var containers = (pod.Status?.InitContainerStatuses ?? []).Concat(pod.Status?.ContainerStatuses ?? []);
        foreach (var container in containers)
        {
            // An init container that has done its work stays terminated, with the exit code 0.
            var failure = container.State?.Terminated is { ExitCode: not 0 } current ? current : null;
            if ((failure ?? container.LastState?.Terminated) is not { FinishedAt: { } finishedAt } end)
                continue;
            var cause = end switch
            {
                { Reason: "OOMKilled" } => "was killed for lack of memory (OOMKilled)",
                { ExitCode: 137 } => "was killed (exit code 137)",
                _ => $"ended with exit code {end.ExitCode}",
            };
            var restarts = container.RestartCount > 1 ? $"; it has restarted {container.RestartCount} times" : "";
            yield return new(
                finishedAt.ToUniversalTime(), EventNames.ContainerEnd,
                $"the container {container.Name} {cause}{restarts}");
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
            return history with { Failure = PodAgent.IsDown(pod) ? "the agent doesn't run" : reply.Message };
        return history with { Recorded = reply.History, VolumeProblem = reply.Message == "" ? null : reply.Message };
    }
}
