using System.Collections.Concurrent;
using System.Net;
using k8s.Models;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Placement;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Kubernetes.Placement;

/// <summary>
/// Knows which pods are absent because of their nodes. All tunnels of a client pass through this class, so that nobody
/// waits for such a pod.
/// </summary>
public sealed class NodeOutages
{
    /// <summary>A tunnel usually opens within this time, so a healthy cluster gets no further requests.</summary>
    private static readonly TimeSpan s_usualDelay = TimeSpan.FromSeconds(1);

    /// <summary>A kubelet that refuses a tunnel does so sooner. A later failure has happened on the way.</summary>
    private static readonly TimeSpan s_stallDelay = TimeSpan.FromSeconds(2);

    /// <summary>A caller that gives up sooner may only have a short deadline, or a slow link.</summary>
    private static readonly TimeSpan s_hangDelay = TimeSpan.FromSeconds(8);

    /// <summary>After this time a failed tunnel is tried again, because the node may have returned.</summary>
    private static readonly TimeSpan s_failureLifetime = TimeSpan.FromSeconds(10);

    /// <summary>Failures are kept by pod, so that one slow pod doesn't cut off the other pods of its node.</summary>
    private readonly ConcurrentDictionary<(string Namespace, string Pod), (AbsentPod Pod, long At)> _failures = new();
    private readonly IKubeClient _client;

    internal NodeOutages(IKubeClient client) => _client = client;

    /// <summary>The absent pods among the pods that a label selector matches.</summary>
    /// <exception cref="KubeException">The pods can't be listed. The permission to read Nodes is optional.</exception>
    public async Task<IReadOnlyList<AbsentPod>> FindAsync(
        string @namespace, string? selector, CancellationToken cancellationToken)
    {
        var listed = await _client.ListAsync<V1Pod>(@namespace, selector, cancellationToken);
        var pods = listed.Where(pod => !pod.HasEnded()).ToList();
        var byNode = pods.Where(pod => NodeOf(pod) != "").GroupBy(NodeOf);
        var onNodes = await Concurrently.SelectAsync(byNode, async onNode =>
        {
            if (await IsDownAsync(onNode.Key, [.. onNode], cancellationToken))
                return onNode.Select(pod => Describe(pod, onNode.Key, Absence.NodeNotReady));
            return onNode.Where(pod => RecentFailure(@namespace, pod.Name()) is { IsConfirmed: false })
                .Select(pod => Describe(pod, onNode.Key, Absence.NodeUnreachable));
        });
        var waiting = await FindPendingAsync(pods, cancellationToken);
        return [.. onNodes.SelectMany(absent => absent), .. waiting];
    }

    /// <summary>
    /// Opens a tunnel, and gives up early if the pod's node is down. The tunnel is always tried first, because the API
    /// server may still reach a node that isn't ready.
    /// </summary>
    /// <exception cref="KubeException">The node can't be reached. The message names the node.</exception>
    internal async Task<Stream> OpenTunnelAsync(
        string @namespace, string pod, Func<CancellationToken, Task<Stream>> open, CancellationToken cancellationToken)
    {
        if (RecentFailure(@namespace, pod) is { } known)
            throw Failure(known);

        var start = _client.Time.GetTimestamp();
        using var attempt = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        using var ended = new CancellationTokenSource();
        var checking = CheckNodeAsync(@namespace, pod, attempt, ended.Token);
        try
        {
            return await open(attempt.Token);
        }
        catch (Exception exception) when (MayBeCausedByNode(exception))
        {
            await ended.CancelAsync();
            var absent = await checking;
            var suspiciousDelay = cancellationToken.IsCancellationRequested ? s_hangDelay : s_stallDelay;
            var hasStalled = _client.Time.GetElapsedTime(start) >= suspiciousDelay;
            if (absent is null || (!absent.IsConfirmed && !hasStalled))
                throw;

            _failures[(@namespace, pod)] = (absent, _client.Time.GetTimestamp());
            cancellationToken.ThrowIfCancellationRequested();
            throw Failure(absent);
        }
        finally
        {
            await ended.CancelAsync();
            await checking;
        }
    }

    /// <summary>Looks at the node of a pod whose tunnel is slow, and ends the attempt if the node is down.</summary>
    /// <returns>The absence that explains a failure of the tunnel; null if nothing points to the node.</returns>
    private async Task<AbsentPod?> CheckNodeAsync(
        string @namespace, string name, CancellationTokenSource attempt, CancellationToken cancellationToken)
    {
        // The tunnel has a place at the gate already, and these answers say nothing about its progress.
        Urgency.Begin();
        try
        {
            var wait = new Wait($"a tunnel to {name}", s_stallDelay, s_usualDelay, _client.Time);
            await wait.TryPauseAsync(cancellationToken);
            var pod = await _client.GetAsync<V1Pod>(@namespace, name, cancellationToken);
            if (pod is null || NodeOf(pod) == "")
                return null;
            if (!await IsDownAsync(NodeOf(pod), [pod], cancellationToken))
                return pod.Status?.Phase == "Running" ? Describe(pod, NodeOf(pod), Absence.NodeUnreachable) : null;

            await attempt.CancelAsync();
            return Describe(pod, NodeOf(pod), Absence.NodeNotReady);
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            // The attempt has ended, or the API server fails. In both cases the tunnel's own result counts.
            return null;
        }
    }

    private async Task<bool> IsDownAsync(string node, IReadOnlyList<V1Pod> pods, CancellationToken cancellationToken)
    {
        // Kubernetes marks all pods of a node as unready when the node stops being ready.
        if (pods.All(pod => pod.IsTrue("Ready")))
            return false;

        try
        {
            var found = await _client.GetAsync<V1Node>(null, node, cancellationToken);
            return found?.ToObserved() is not { IsReady: true };
        }
        catch (KubeException exception) when (exception.IsForbidden)
        {
            return pods.Any(PodDiagnosis.HasLostNode);
        }
    }

    /// <summary>Finds the pods that can't be scheduled until a node returns.</summary>
    public async Task<IEnumerable<AbsentPod>> FindPendingAsync(
        IEnumerable<V1Pod> pods, CancellationToken cancellationToken)
    {
        var unschedulable = pods.Where(pod => pod.Condition("PodScheduled") is { Status: "False" }).ToList();
        if (unschedulable.Count == 0)
            return [];

        try
        {
            var nodes = new NodeList(await _client.ListAsync<V1Node>("", null, cancellationToken));
            var found = await Concurrently.SelectAsync(
                unschedulable, pod => CheckPendingAsync(pod, nodes, cancellationToken));
            return found.OfType<AbsentPod>();
        }
        catch (KubeException exception) when (exception.IsForbidden)
        {
            // Without Nodes and PersistentVolumes, these pods look like any other pods that are pending.
            return [];
        }
    }

    /// <summary>Whether a pod is pending, and a required spread rules some of the nodes out.</summary>
    public static bool IsKeptApart(V1Pod pod)
    {
        var message = pod.Condition("PodScheduled")?.Message ?? "";
        return message.Contains("topology spread constraints", StringComparison.Ordinal)
            || message.Contains("anti-affinity rules", StringComparison.Ordinal);
    }

    private async Task<AbsentPod?> CheckPendingAsync(V1Pod pod, NodeList nodes, CancellationToken cancellationToken)
    {
        var absent = await CheckVolumesAsync(pod, nodes, cancellationToken) ?? CheckSpread(pod, nodes);
        if (absent is null || nodes.Find(absent.Node) is not { IsReady: true })
            return absent;

        // A cordon ends soon, so the pod of a Job may go on waiting.
        return absent.StatefulSet is null ? null : absent with { AwaitsUncordon = true };
    }

    /// <summary>
    /// A pod that fits on no node for another reason isn't absent, because a change of its template must repair it.
    /// </summary>
    private static AbsentPod? CheckSpread(V1Pod pod, NodeList nodes)
    {
        if (!IsKeptApart(pod) || StuckPods.SetOf(pod) is null)
            return null;
        return nodes.AwaitedBy(pod.Spec).FirstOrDefault() is { } node
            ? Describe(pod, node, Absence.SpreadNeedsNode)
            : null;
    }

    private async Task<AbsentPod?> CheckVolumesAsync(V1Pod pod, NodeList nodes, CancellationToken cancellationToken)
    {
        foreach (var name in pod.Pvcs())
        {
            var pvc = await _client.GetAsync<V1PersistentVolumeClaim>(pod.Namespace(), name, cancellationToken);
            if (pvc?.Spec?.VolumeName is not { Length: > 0 } volumeName)
                continue;
            var volume = await _client.GetAsync<V1PersistentVolume>(null, volumeName, cancellationToken);
            var able = nodes.ReachOf(volume)?.Nodes ?? [];
            if (!able.IsEmpty && able.All(nodes.HasOutage))
                return Describe(pod, able[0], Absence.VolumeOnNode);
        }

        return null;
    }

    private AbsentPod? RecentFailure(string @namespace, string pod)
    {
        if (!_failures.TryGetValue((@namespace, pod), out var failure))
            return null;
        return _client.Time.GetElapsedTime(failure.At) < s_failureLifetime ? failure.Pod : null;
    }

    private static bool MayBeCausedByNode(Exception exception) =>
        exception is OperationCanceledException
        || (exception is KubeException refusal && TunnelFailure.IsBehindApiServer(refusal.Status));

    private static KubeException Failure(AbsentPod pod)
    {
        var reason = pod.IsConfirmed
            ? $"node {pod.Node}, on which the pod is, isn't ready"
            : $"the tunnel to node {pod.Node}, on which the pod runs, has failed or timed out";
        return new KubeException(HttpStatusCode.ServiceUnavailable, "NodeUnreachable", reason);
    }

    private static AbsentPod Describe(V1Pod pod, string node, Absence reason) => new(pod.Name(), node, reason)
    {
        StatefulSet = StuckPods.SetOf(pod),
        Job = pod.OwnerReferences()?.FirstOrDefault(owner => owner.Kind == "Job")?.Name,
        Pvcs = [.. pod.Pvcs()],
    };

    private static string NodeOf(V1Pod pod) => pod.Spec?.NodeName ?? "";
}
