using RedisInfra.Kubernetes;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Placement.Recovery;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Waiting;
using Spectre.Console;

namespace RedisInfra.Cli.Placement;

/// <summary>Carries out the <see cref="NodeReplacement"/> of one deployment.</summary>
internal sealed class PodReplacer(IAnsiConsole console, LiveDeployment deployment, string node)
{
    /// <summary>Kubernetes usually creates a pod and its PVC, and schedules the pod, within this time.</summary>
    private static readonly TimeSpan s_quietTime = TimeSpan.FromMinutes(1);

    public async Task<ReplacementPlan> PlanAsync(CancellationToken cancellationToken)
    {
        var observation = await deployment.ObserveAsync(cancellationToken);
        var census = await deployment.ReadCensusAsync(observation, cancellationToken);
        if (census.StateOf(node) == NodeState.Ready)
            throw new DiagnosticException(PlacementErrors.NodeIsReady.At($"node {node}"));
        var pods = NodeReplacement.Plan(deployment.Name, node, deployment.PodsIn(observation), observation, census);
        return new ReplacementPlan(this, census, pods);
    }

    /// <summary>
    /// Deletes the PVCs first: Kubernetes keeps a PVC until its pod is gone, and schedules no new pod on it. In the
    /// other order, the new pod would wait for the old volume. A StatefulSet creates the missing PVC of a Pending pod.
    /// </summary>
    public async Task DeleteAsync(IReadOnlyList<ReplacedPod> steps, CancellationToken cancellationToken)
    {
        var client = deployment.Client;
        var @namespace = deployment.Namespace;
        var uids = new Dictionary<string, string>();
        foreach (var pvc in steps.SelectMany(step => step.Pvcs))
        {
            if (await client.GetMetadataAsync("v1", Kinds.Pvc, @namespace, pvc, cancellationToken) is { } found)
                uids[pvc] = found.Metadata().Uid;
        }

        // Another run may have replaced a PVC since the plan. So the volumes are checked again after the UIDs are read.
        var pods = steps.Select(step => step.Pod).ToList();
        var census = await NodeCensusReader.ReadAsync(client, @namespace, pods, cancellationToken);
        foreach (var pvc in pods.SelectMany(pod => census.PvcsPinnedTo(node, pod)).Intersect(uids.Keys))
        {
            var options = new DeleteOptions { Uid = uids[pvc] };
            await client.DeleteAsync("v1", Kinds.Pvc, @namespace, pvc, options, cancellationToken);
        }

        // No kubelet will ever confirm that these pods have stopped, so there is no grace period.
        foreach (var pod in pods)
        {
            var options = new DeleteOptions { Uid = pod.Uid, GracePeriodSeconds = 0 };
            await client.DeleteAsync("v1", Kinds.Pod, @namespace, pod.Name, options, cancellationToken);
        }
    }

    /// <summary>Waits until the new pods are ready. False if they aren't; it says why if they are late.</summary>
    public async Task<bool> WaitAsync(IReadOnlyList<ReplacedPod> steps, CancellationToken cancellationToken)
    {
        var wait = new Wait("the new pods", deployment.StartTimeout, TimeSpan.FromSeconds(2), TimeProvider.System);
        var hasExplained = false;
        while (true)
        {
            var pods = deployment.PodsIn(await deployment.ObserveObjectsAsync(cancellationToken));
            var waiting = steps.Select(step => (Old: step.Pod, New: SuccessorOf(step.Pod, pods)))
                .Where(pair => pair.New is not { IsReady: true }).ToList();
            if (waiting.Count == 0)
            {
                console.WriteLine($"{deployment.Name}: the new pods are ready.");
                return true;
            }

            var hasTimeLeft = await wait.TryPauseAsync(cancellationToken);
            var isLate = wait.Elapsed > s_quietTime || !hasTimeLeft;
            if (isLate && !hasExplained)
            {
                Explain(steps, waiting);
                hasExplained = true;
            }

            var needsUp = isLate && steps.SelectMany(PvcsCreatedByUp).Any();
            if (needsUp || !hasTimeLeft)
                return false;
        }
    }

    private void Explain(IReadOnlyList<ReplacedPod> steps, List<(ObservedPod Old, ObservedPod? New)> waiting)
    {
        foreach (var (old, successor) in waiting)
            console.WriteLine($"{successor?.Name ?? old.Name} isn't ready: {successor?.State ?? "it is missing"}");
        foreach (var pvc in steps.SelectMany(PvcsCreatedByUp))
            console.WriteLine($"To create the PVC {pvc} again, run: redisinfra up --refresh");
        console.WriteLine(DestructiveAdvice.UnblockReplacedPods(node, NodeTaint.OutOfService));
        console.WriteLine("All changes are made, so you can interrupt the wait.");
    }

    /// <summary>A StatefulSet only creates the PVCs of its templates, whose names end with the pod's name.</summary>
    private static IEnumerable<string> PvcsCreatedByUp(ReplacedPod step) =>
        step.Pvcs.Where(pvc => !pvc.EndsWith(step.Pod.Name, StringComparison.Ordinal));

    /// <summary>The new pod of a Deployment has another name, so the least ready pod of the workload counts.</summary>
    private ObservedPod? SuccessorOf(ObservedPod old, IReadOnlyList<ObservedPod> pods)
    {
        var hasFixedName = deployment.Declaration.HasPod(old.Name);
        return pods.Where(pod => pod.Uid != old.Uid && !pod.IsTerminating)
            .Where(pod => hasFixedName ? pod.Name == old.Name : pod.Workload == old.Workload)
            .MinBy(pod => pod.IsReady);
    }
}

/// <summary>The pods of one deployment that leave a lost node, and the state of the nodes at that time.</summary>
internal sealed record ReplacementPlan(PodReplacer Replacer, NodeCensus Census, IReadOnlyList<ReplacedPod> Pods);
