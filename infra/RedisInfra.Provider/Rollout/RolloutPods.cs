using System.Collections.Concurrent;
using System.Collections.Immutable;
using k8s.Models;
using RedisInfra.Admin.Zookeeper;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Zookeeper;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Zookeeper;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Provider.Rollout;

/// <summary>The StatefulSets of a Rollout and their pods.</summary>
internal sealed class RolloutPods
{
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan s_creationTimeout = TimeSpan.FromSeconds(10);

    /// <summary>The time for the controller to see a change. It includes the election of another controller.</summary>
    private static readonly TimeSpan s_controllerTimeout = TimeSpan.FromMinutes(5);

    private readonly Inputs<RolloutSpec> _inputs;
    private readonly IKubeClient _client;
    private readonly ProviderEnvironment _environment;
    private readonly PodDeleter _deleter;

    private RolloutPods(ProviderEnvironment environment, Inputs<RolloutSpec> inputs, IKubeClient client)
    {
        _inputs = inputs;
        _client = client;
        _environment = environment;
        _deleter = new PodDeleter(environment, client)
        {
            IsLossAllowed = inputs.AllowsLoss,
            IsChecked = uid => inputs.IsChecked(uid),
        };
    }

    /// <summary>The pods that couldn't be asked for their roles.</summary>
    public ConcurrentBag<(string Pod, string Why)> UnreachablePods { get; } = [];

    public static async Task<RolloutPods> OpenAsync(
        ProviderEnvironment environment, Inputs<RolloutSpec> inputs, CancellationToken cancellationToken) => new(
        environment, inputs, await environment.OpenKubernetes(inputs.Kubernetes, cancellationToken));

    /// <summary>
    /// The pods that have another template than their StatefulSet, in the order of their workloads. A pod that hasn't
    /// taken on an edit by hand is left out, because the DataCheck hasn't checked its restart.
    /// </summary>
    public Task<ImmutableArray<RolloutPod>> OutdatedAsync(CancellationToken cancellationToken) => FindAsync(
        (pod, set) => StuckPods.IsOutdated(pod, set) && RestartsOnRevert(pod) is not false, cancellationToken);

    /// <summary>The pods that are outdated, or will be when an edit by hand is reverted.</summary>
    public Task<ImmutableArray<RolloutPod>> DriftedAsync(CancellationToken cancellationToken) =>
        FindAsync((pod, set) => RestartsOnRevert(pod) ?? StuckPods.IsOutdated(pod, set), cancellationToken);

    /// <summary>The names of the pods that have outlived their declared StatefulSet.</summary>
    public async Task<IReadOnlyList<string>> OrphansAsync(CancellationToken cancellationToken)
    {
        var missing = await MissingSetsAsync(cancellationToken);
        if (missing.Count == 0)
            return [];
        var pods = await _client.ListAsync<V1Pod>(_inputs.Spec.Pods, cancellationToken);
        var names = pods.Where(pod => !pod.IsTerminating()).Select(pod => pod.Name());
        return [.. names.Where(name => missing.Any(set => name.StartsWith($"{set}-", StringComparison.Ordinal)))];
    }

    /// <summary>For a preview: the pods that are outdated once the declared templates are applied.</summary>
    public Task<ImmutableArray<RolloutPod>> PredictRestartsAsync(CancellationToken cancellationToken)
    {
        var digests = _inputs.Digests;
        return FindAsync(Restarts, cancellationToken);

        bool Restarts(V1Pod pod, V1StatefulSet set) => RestartsOnRevert(pod)
            ?? RestartRule.Restarts(pod, digests[set.Name()], set.GetAnnotation(TemplateAnnotation.Key), set);
    }

    /// <summary>For a preview: whether a StatefulSet doesn't have its declared template yet.</summary>
    public async Task<bool> HasNewTemplateAsync(CancellationToken cancellationToken)
    {
        var digests = _inputs.Digests;
        var sets = await SetsAsync(cancellationToken);
        return sets.Any(set => digests[set.Name()] != set.GetAnnotation(TemplateAnnotation.Key));
    }

    /// <summary>Asks pods for their roles, which the order depends on within a workload.</summary>
    public async Task<ImmutableArray<RolloutPod>> WithRolesAsync(
        IReadOnlyCollection<RolloutPod> outdated, CancellationToken cancellationToken)
    {
        var pods = await _client.ListAsync<V1Pod>(_inputs.Spec.Pods, cancellationToken);
        var byName = pods.ToDictionary(pod => pod.Name());
        return [.. await Concurrently.SelectAsync(outdated, AskAsync)];

        async Task<RolloutPod> AskAsync(RolloutPod pod)
        {
            if (!pod.IsReady || !byName.TryGetValue(pod.Name, out var live))
                return pod;
            // If a pod doesn't report its role, the restart order may not be the best, but every order is safe.
            return await _environment.AskAsync(
                Timeouts.Read,
                deadline => WithRoleAsync(pod, live, deadline),
                why =>
                {
                    UnreachablePods.Add((pod.Name, why.Text));
                    return Task.CompletedTask;
                },
                cancellationToken) ?? pod;
        }
    }

    /// <summary>The names of the declared StatefulSets that don't exist.</summary>
    public async Task<IReadOnlyList<string>> MissingSetsAsync(CancellationToken cancellationToken)
    {
        var existing = await _client.ListAsync<V1StatefulSet>(_inputs.Spec.Pods, cancellationToken);
        return [.. _inputs.Workloads.Except(existing.Select(set => set.Name()))];
    }

    /// <summary>The names of the pods that aren't ready, or may only be ready between two crashes.</summary>
    public async Task<IReadOnlyList<string>> BrokenAsync(CancellationToken cancellationToken)
    {
        var pods = await AllAsync(cancellationToken);
        return [.. pods.Where(pod => !PodDiagnosis.IsReady(pod) || IsCrashing(pod)).Select(pod => pod.Name())];
    }

    public async Task<bool> IsAnyCrashingAsync(CancellationToken cancellationToken) =>
        (await AllAsync(cancellationToken)).Any(IsCrashing);

    /// <summary>
    /// Replaces the pods whose servers have crashed on their volumes, if a change such as a larger volume may have
    /// removed the cause. The kubelet could still wait five minutes before it tries again.
    /// </summary>
    public async Task RetryCrashedAsync(
        IReadOnlyCollection<string> changedSets, IReadOnlyList<AbsentPod> absent, CancellationToken cancellationToken)
    {
        var crashed = await FindAsync((pod, set) => HasCrashed(pod) && IsChanged(pod, set), cancellationToken);
        if (crashed.Length > 0)
            await TryDeleteAsync(crashed.ExceptBy(absent.Select(pod => pod.Name), pod => pod.Name), cancellationToken);

        bool IsChanged(V1Pod pod, V1StatefulSet set) =>
            changedSets.Contains(set.Name()) || StuckPods.IsOutdated(pod, set);

        static bool HasCrashed(V1Pod pod) => !PodDiagnosis.IsEphemeral(pod)
            && !PodDiagnosis.IsRunning(pod, pod.ServerContainer())
            && PodDiagnosis.Diagnose(pod, events: []).Any(reason => reason.Kind == ReasonKind.CrashLoop);
    }

    /// <summary>For the name of each StatefulSet, a string that changes with its spec.</summary>
    public async Task<Dictionary<string, string>> GenerationsAsync(CancellationToken cancellationToken) =>
        (await SetsAsync(cancellationToken)).ToDictionary(set => set.Name(), set => $"{set.Uid()}/{set.Generation()}");

    /// <summary>Deletes pods concurrently, but keeps each pod whose deletion would lose data.</summary>
    /// <returns>
    /// For each name: the pod before the deletion (null if it didn't exist), and the reason why the pod was kept (null
    /// if it wasn't).
    /// </returns>
    public async Task<(string Name, V1Pod? Old, Diagnostic? Refusal)[]> TryDeleteAsync(
        IEnumerable<RolloutPod> step, CancellationToken cancellationToken)
    {
        var sets = (await SetsAsync(cancellationToken)).ToDictionary(set => set.Name());
        return await Concurrently.SelectAsync(step, async planned =>
        {
            var pod = await _client.GetAsync<V1Pod>(_inputs.Kubernetes.Namespace, planned.Name, cancellationToken);
            Diagnostic? refusal = null;
            if (pod is not null)
                refusal = await _deleter.TryDeleteAsync(pod, sets[StuckPods.SetOf(pod)!], cancellationToken);
            return (planned.Name, pod, refusal);
        });
    }

    /// <summary>Whether the StatefulSets in which no pod was deleted are still ready.</summary>
    public async Task<bool> AreOtherShardsReadyAsync(IEnumerable<string> deleted, CancellationToken cancellationToken)
    {
        var sets = await SetsAsync(cancellationToken);
        var ready = (await _client.ListAsync<V1Pod>(_inputs.Spec.Pods, cancellationToken))
            .Where(PodDiagnosis.IsReady).Select(pod => pod.Name()).ToHashSet();
        var otherShards = sets.Select(set => set.PodNames()).Where(names => !names.Intersect(deleted).Any());
        return otherShards.All(ready.IsSupersetOf);
    }

    /// <summary>Waits until a pod has another UID than <paramref name="old"/>, and is ready.</summary>
    /// <exception cref="ReadinessException">It doesn't become ready.</exception>
    /// <exception cref="TimeoutException">It isn't replaced.</exception>
    public async Task AwaitReplacementAsync(
        string name, string? old, TimeSpan timeout, Action<string> report, CancellationToken cancellationToken)
    {
        var wait = new Wait($"{name} to be replaced", timeout, s_pollInterval, _environment.Time);
        var lastSeen = _environment.Time.GetTimestamp();
        do
        {
            var pod = await _client.GetAsync(AddressOf(name), cancellationToken);
            if (pod is not null && pod.Uid() != old)
            {
                // The pod may be replaced during the wait, because it is broken.
                var isReplaced = false;
                var options = new ReadinessOptions
                {
                    Timeout = timeout,
                    IsDone = live => isReplaced = live.Metadata().DeletionTimestamp is not null,
                };
                await _client.WaitAsync(pod, options, report, cancellationToken);
                if (!isReplaced)
                    return;
                old = pod.Uid();
            }

            if (pod is not null)
                lastSeen = _environment.Time.GetTimestamp();
            else if (_environment.Time.GetElapsedTime(lastSeen) > s_creationTimeout)
                await AwaitSetsAsync(_inputs.Workloads, timeout, report, cancellationToken); // It reports the cause.
        }
        while (await wait.TryPauseAsync(cancellationToken));

        throw new TimeoutException(
            $"{name} was deleted, but isn't replaced after {timeout.TotalMinutes:0.#} min. Check that its node works");
    }

    /// <summary>Waits until all pods are ready.</summary>
    /// <returns>True if all pods were ready without waiting.</returns>
    /// <exception cref="ReadinessException">One doesn't become ready.</exception>
    /// <exception cref="TimeoutException">One that stops isn't replaced.</exception>
    public async Task<bool> AwaitAllAsync(
        TimeSpan timeout, Action<string> report, CancellationToken cancellationToken)
    {
        var wereReady = await AwaitSetsAsync(_inputs.Workloads, timeout, report, cancellationToken);
        // A StatefulSet still counts a pod as ready while it stops, for example during the drain of a node.
        var unready = (await AllAsync(cancellationToken)).Where(pod => !PodDiagnosis.IsReady(pod)).ToList();
        await Concurrently.ForEachAsync(unready, pod => AwaitReplacementAsync(
            pod.Name(), pod.IsTerminating() ? pod.Uid() : null, timeout, report, cancellationToken));
        return wereReady && unready.Count == 0;
    }

    /// <summary>Waits until these StatefulSets have all their pods ready, and no others.</summary>
    /// <returns>True if no wait was needed.</returns>
    /// <exception cref="ReadinessException">A pod doesn't become ready.</exception>
    public async Task<bool> AwaitSetsAsync(
        IEnumerable<string> names, TimeSpan timeout, Action<string> report, CancellationToken cancellationToken)
    {
        var waiting = (await SetsAsync(cancellationToken)).IntersectBy(names, set => set.Name())
            .Where(set => (set.Status?.ReadyReplicas ?? 0) < set.Size() || set.Status?.Replicas > set.Size()).ToList();
        await Concurrently.ForEachAsync(
            waiting,
            set => _client.WaitAsync(KubeModels.ToJson(set), new() { Timeout = timeout }, report, cancellationToken));
        return waiting.Count == 0;
    }

    private async Task<RolloutPod> WithRoleAsync(RolloutPod known, V1Pod pod, CancellationToken cancellationToken)
    {
        var container = pod.ServerContainer();
        if (container == "")
            throw new IOException(ServerContainers.Missing);
        if (container == ServerContainers.Zookeeper)
        {
            await using var tunnel = await _client.PortForwardAsync(
                pod.Name(), ZookeeperServer.ClientPort, null, cancellationToken);
            var answer = await FourLetterWord.AskAsync(tunnel, "srvr", cancellationToken);
            return known with { IsMaster = FourLetterWord.RoleOf(answer) == ZookeeperRole.Leader };
        }

        if (container != ServerContainers.Redis)
            return known;
        var reply = await _client.AskAgentAsync(pod, new AgentCall.Describe(), cancellationToken);
        return known.With(reply.Server ?? throw new IOException(reply.Message));
    }

    private bool IsCrashing(V1Pod pod) =>
        PodDiagnosis.IsCrashing(pod, _environment.Time.GetUtcNow() + _client.ClockOffset);

    private bool? RestartsOnRevert(V1Pod pod) => _environment.RevertedPods.Restarts(pod.Uid());

    private KubeObjectRef AddressOf(string pod) => new("v1", "Pod", _inputs.Kubernetes.Namespace, pod, "");

    /// <summary>The pods that the declared StatefulSets should have, as far as they exist.</summary>
    private async Task<IEnumerable<V1Pod>> AllAsync(CancellationToken cancellationToken)
    {
        var names = (await SetsAsync(cancellationToken)).SelectMany(set => set.PodNames()).ToHashSet();
        var pods = await _client.ListAsync<V1Pod>(_inputs.Spec.Pods, cancellationToken);
        return pods.Where(pod => names.Contains(pod.Name()));
    }

    /// <summary>
    /// The declared StatefulSets that exist, in their order. It waits until their controller has seen the last change.
    /// </summary>
    /// <exception cref="TimeoutException">The controller doesn't see it.</exception>
    private async Task<IReadOnlyList<V1StatefulSet>> SetsAsync(CancellationToken cancellationToken)
    {
        var wait = new Wait(
            $"Kubernetes to process the StatefulSets of {_inputs.Spec.Deployment}", s_controllerTimeout,
            s_pollInterval, _environment.Time);
        while (true)
        {
            var existing = await _client.ListAsync<V1StatefulSet>(_inputs.Spec.Pods, cancellationToken);
            var sets = _inputs.Workloads.Join(existing, name => name, set => set.Name(), (_, set) => set).ToList();
            if (sets.All(ReadinessRules.IsObserved))
                return sets;
            if (!await wait.TryPauseAsync(cancellationToken))
                throw new TimeoutException($"{wait.TimeoutMessage}. Check that its controller manager runs");
        }
    }

    private async Task<ImmutableArray<RolloutPod>> FindAsync(
        Func<V1Pod, V1StatefulSet, bool> restarts, CancellationToken cancellationToken)
    {
        var sets = await SetsAsync(cancellationToken);
        var pods = (await _client.ListAsync<V1Pod>(_inputs.Spec.Pods, cancellationToken))
            .ToLookup(StuckPods.SetOf);
        var found = new List<RolloutPod>();
        foreach (var (index, set) in sets.Index())
        {
            foreach (var pod in pods[set.Name()].Where(pod => restarts(pod, set)))
                found.Add(new RolloutPod(pod.Name(), index, PodDiagnosis.IsReady(pod), IsMaster: false));
        }

        return RolloutPlan.Order(found);
    }
}
