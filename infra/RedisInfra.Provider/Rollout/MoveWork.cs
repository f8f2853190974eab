using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Placement;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Provider.Rollout;

/// <summary>
/// Restarts the pods that <see cref="MoveFinder"/> finds, one after another, so that the scheduler places them again.
/// Each pod is tried once in a run.
/// </summary>
internal sealed class MoveWork(
    ProviderEnvironment environment, EngineLog log, RolloutPods pods, Change<SpecInputs<RolloutSpec>> change)
{
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromSeconds(1);

    private readonly KubernetesSettings _kubernetes = change.Inputs.Kubernetes;
    private readonly TimeSpan _timeout = change.TimeoutOr(ReadinessOptions.DefaultTimeout);

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var finder = new MoveFinder(environment, change.Inputs, pods);
        var tried = new HashSet<string>();
        while (true)
        {
            var observed = await pods.ObserveAsync(cancellationToken);
            if (await finder.FindAsync(observed, limit: 1, tried, cancellationToken) is not [var found, ..])
                return;

            tried.Add(found.Pod.Name());
            log.Progress(change.Urn, $"moving {found.Move}");
            if (await RestartAsync(found, cancellationToken) is not { } replacement)
            {
                await log.WarnAsync(change.Urn, PlacementErrors.PodNotMoved.At(found.Pod.Name()).ToString());
                continue;
            }

            // The replacement of a proxy has another name.
            tried.Add(replacement.Name());
            var node = replacement.Spec?.NodeName;
            if (found.Move.Destinations.Any(place => place.Node == node))
                await log.InfoAsync(change.Urn, $"{found.Move} has moved to node {node}");
            else
                await RecordFailureAsync(found, replacement, cancellationToken);
        }
    }

    /// <returns>The ready replacement; null if the pod couldn't be deleted safely.</returns>
    private async Task<V1Pod?> RestartAsync(FoundMove found, CancellationToken cancellationToken)
    {
        var client = await environment.OpenKubernetes(_kubernetes, cancellationToken);
        try
        {
            return change.Inputs.Spec.Moves == MovedPods.Proxies
                ? await RestartProxyAsync(client, found, cancellationToken)
                : await RestartServerAsync(client, found.Pod, cancellationToken);
        }
        catch (Exception exception) when (exception is ReadinessException or TimeoutException)
        {
            await log.WarnAsync(change.Urn, exception.Message);
            throw new DiagnosticException(RolloutErrors.PodNotReady.At(
                $"move of {found.Pod.Name()}", remedy: "Correct the cause. Running up again continues."));
        }
    }

    private async Task<V1Pod?> RestartServerAsync(
        IKubeClient client, V1Pod pod, CancellationToken cancellationToken)
    {
        var set = await client.GetAsync<V1StatefulSet>(
            _kubernetes.Namespace, StuckPods.SetOf(pod) ?? "", cancellationToken);

        // The user's consent to a loss is about the declared change, so it doesn't apply to a move.
        var deleter = new PodDeleter(environment, client) { IsLossAllowed = false };
        if (set is null || await deleter.TryDeleteAsync(pod, set, cancellationToken) is not null)
            return null;

        await pods.AwaitReplacementAsync(pod.Name(), pod.Uid(), _timeout, Report, cancellationToken);
        return await client.GetAsync<V1Pod>(_kubernetes.Namespace, pod.Name(), cancellationToken);
    }

    private async Task<V1Pod?> RestartProxyAsync(
        IKubeClient client, FoundMove found, CancellationToken cancellationToken)
    {
        if (!await client.TryEvictAsync(found.Pod.Name(), found.Pod.Uid(), cancellationToken))
            return null;

        var known = found.Group.Select(pod => pod.Uid()).ToHashSet();
        var wait = new Wait($"{found.Pod.Name()} to be replaced", _timeout, s_pollInterval, environment.Time);
        do
        {
            var proxies = await client.ListAsync<V1Pod>(change.Inputs.Spec.Pods, cancellationToken);
            if (proxies.FirstOrDefault(pod => PodDiagnosis.IsServing(pod) && !known.Contains(pod.Uid())) is { } added)
                return added;
        }
        while (await wait.TryPauseAsync(cancellationToken));

        throw new TimeoutException(wait.TimeoutMessage);
    }

    /// <summary>Annotates the pod, so that later runs don't restart its group in vain.</summary>
    private async Task RecordFailureAsync(FoundMove found, V1Pod replacement, CancellationToken cancellationToken)
    {
        var name = replacement.Name();
        var nodes = MovablePods.NodesOf(found.Group.Replace(found.Pod, replacement));
        var patch = MergePatch.Annotations(new JsonObject { [MovablePods.FailedMoveAnnotation] = nodes });
        patch["metadata"]!["uid"] = replacement.Uid();

        var client = await environment.OpenKubernetes(_kubernetes, cancellationToken);
        await client.PatchAsync("v1", "Pod", _kubernetes.Namespace, name, patch, null, cancellationToken);

        var better = Amounts.List(found.Move.Destinations.Select(place => place.Node));
        var warning = PlacementErrors.MoveFailed.At(
            name,
            $"The pod was restarted because {found.Move.Reason}, but the scheduler has chosen node "
            + $"{replacement.Spec?.NodeName} instead of {better}.",
            remedy: $"Make room on these nodes. Then run `kubectl -n {_kubernetes.Namespace} annotate pod {name} "
                + $"{MovablePods.FailedMoveAnnotation}-`, so that the next `up` tries again.");
        await log.WarnAsync(change.Urn, warning.ToString());
    }

    private void Report(string text) => log.Progress(change.Urn, text);
}
