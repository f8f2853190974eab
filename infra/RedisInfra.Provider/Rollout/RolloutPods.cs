using System.Collections.Concurrent;
using System.Collections.Immutable;
using k8s.Models;
using RedisInfra.Admin.Zookeeper;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Zookeeper;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Zookeeper;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Provider.Rollout;

/// <summary>Observes the pods of a Rollout, deletes them, and waits for them.</summary>
internal sealed class RolloutPods(ProviderEnvironment environment, SpecInputs<RolloutSpec> inputs, IKubeClient client)
{
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan s_creationTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan s_lagPollInterval = TimeSpan.FromSeconds(2);

    /// <summary>The time for the controller to see a change. It includes the election of another controller.</summary>
    private static readonly TimeSpan s_controllerTimeout = TimeSpan.FromMinutes(5);

    private readonly PodDeleter _deleter = new(environment, client)
    {
        IsLossAllowed = inputs.AllowsLoss,
        IsChecked = uid => inputs.IsChecked(uid),
        Change = inputs.ChangeId,
    };

    private readonly PodRevisions _revisions = new();
    private bool? _mayResize;

    public IKubeClient Client => client;

    /// <summary>The pods that couldn't be asked for their roles.</summary>
    public ConcurrentBag<(string Pod, string Why)> UnreachablePods { get; } = [];

    public LaggingReplicas Lagging { get; } = new(environment, client);

    public static async Task<RolloutPods> OpenAsync(
        ProviderEnvironment environment, SpecInputs<RolloutSpec> inputs, CancellationToken cancellationToken) => new(
        environment, inputs, await environment.OpenKubernetes(inputs.Kubernetes, cancellationToken));

    /// <inheritdoc cref="SetsAsync" path="/exception"/>
    public async Task<RolloutObservation> ObserveAsync(CancellationToken cancellationToken)
    {
        var sets = await SetsAsync(cancellationToken);
        var pods = await client.ListAsync<V1Pod>(inputs.Spec.Pods, cancellationToken);
        await _revisions.ReadAsync(client, pods, sets, cancellationToken);
        var now = environment.Time.GetUtcNow() + client.ClockOffset;
        var observed = new RolloutObservation(inputs, sets, pods, _revisions, new(IsPermitted: false, now));
        var hasChange = observed.HasNewTemplate || observed.HasOtherRevisions;
        if (hasChange && pods.Any(ResizeSupport.IsResizable))
            _mayResize ??= await ResizeSupport.IsPermittedAsync(client, cancellationToken);
        return observed with { Support = new(_mayResize is true, now) };
    }

    /// <summary>Asks pods for their roles, which the order depends on within a workload.</summary>
    public async Task<ImmutableArray<RolloutPod>> WithRolesAsync(
        IReadOnlyCollection<RolloutPod> outdated, IEnumerable<V1Pod> pods, CancellationToken cancellationToken)
    {
        if (inputs.Spec.PodsAreShards is true)
            return [.. outdated];

        var byName = pods.ToDictionary(pod => pod.Name());
        return [.. await Concurrently.SelectAsync(outdated, AskAsync)];

        async Task<RolloutPod> AskAsync(RolloutPod pod)
        {
            if (!pod.IsReady || !byName.TryGetValue(pod.Name, out var live))
                return pod;
            // If a pod doesn't report its role, the restart order may not be the best, but every order is safe.
            return await environment.AskAsync(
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
            var pod = await client.GetAsync<V1Pod>(inputs.Kubernetes.Namespace, planned.Name, cancellationToken);
            Diagnostic? refusal = null;
            if (pod is not null)
                refusal = await _deleter.TryDeleteAsync(pod, sets[StuckPods.SetOf(pod)!], cancellationToken);
            return (planned.Name, pod, refusal);
        });
    }

    /// <summary>Waits until a pod has another UID than <paramref name="old"/>, and is ready.</summary>
    /// <exception cref="ReadinessException">It doesn't become ready.</exception>
    /// <exception cref="TimeoutException">It isn't replaced.</exception>
    public async Task AwaitReplacementAsync(
        string name, string? old, TimeSpan timeout, Action<string> report, CancellationToken cancellationToken)
    {
        var wait = new Wait($"{name} to be replaced", timeout, s_pollInterval, environment.Time);
        var lastSeen = environment.Time.GetTimestamp();
        do
        {
            var pod = await client.GetAsync(AddressOf(name), cancellationToken);
            if (pod is not null && pod.Uid() != old)
            {
                // The pod may be replaced during the wait, because it is broken.
                var isReplaced = false;
                var options = new ReadinessOptions
                {
                    Timeout = timeout,
                    IsDone = live => isReplaced = live.Metadata().DeletionTimestamp is not null,
                };
                await client.WaitAsync(pod, options, report, cancellationToken);
                if (!isReplaced)
                    return;
                old = pod.Uid();
            }

            if (pod is not null)
                lastSeen = environment.Time.GetTimestamp();
            else if (environment.Time.GetElapsedTime(lastSeen) > s_creationTimeout)
                await AwaitSetsAsync(inputs.Workloads, timeout, report, cancellationToken); // It reports the cause.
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
        var wereReady = await AwaitSetsAsync(inputs.Workloads, timeout, report, cancellationToken);
        // A StatefulSet still counts a pod as ready while it stops, for example during the drain of a node.
        var observed = await ObserveAsync(cancellationToken);
        var unready = observed.Pods.Where(pod => !PodDiagnosis.IsReady(pod)).ToList();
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
            set => client.WaitAsync(KubeModels.ToJson(set), new() { Timeout = timeout }, report, cancellationToken));
        return waiting.Count == 0;
    }

    /// <summary>Like <see cref="AwaitSetsAsync"/>, but doesn't wait for <see cref="LaggingReplicas"/>.</summary>
    /// <exception cref="ReadinessException">Another pod doesn't become ready.</exception>
    public async Task AwaitSetsExceptLaggingAsync(
        IReadOnlyList<string> names, TimeSpan timeout, Action<string> report, CancellationToken cancellationToken)
    {
        using var abandon = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        Task waiting = AwaitSetsAsync(names, timeout, report, abandon.Token);
        var wait = new Wait("pods to be ready", TimeSpan.MaxValue, s_lagPollInterval, environment.Time);
        try
        {
            while (!await Lagging.AreOnlyObstacleAsync(await ObserveAsync(cancellationToken), names, cancellationToken))
            {
                if (await Task.WhenAny(waiting, wait.PauseAsync(cancellationToken)) != waiting)
                    continue;
                await waiting;
                return;
            }
        }
        finally
        {
            await abandon.CancelAsync();
            await waiting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task<RolloutPod> WithRoleAsync(RolloutPod known, V1Pod pod, CancellationToken cancellationToken)
    {
        var container = pod.ServerContainer();
        if (container == "")
            throw new IOException(ServerContainers.Missing);
        if (container == ServerContainers.Zookeeper)
        {
            await using var tunnel = await client.PortForwardAsync(
                pod.Name(), ZookeeperServer.ClientPort, null, cancellationToken);
            var answer = await FourLetterWord.AskAsync(tunnel, "srvr", cancellationToken);
            return known with { IsMaster = FourLetterWord.RoleOf(answer) == ZookeeperRole.Leader };
        }

        if (container != ServerContainers.Redis)
            return known;
        var reply = await client.AskAgentAsync(pod, new AgentCall.Describe(), cancellationToken);
        return known.With(reply.Server ?? throw new IOException(reply.WhyIncomplete));
    }

    private KubeObjectRef AddressOf(string pod) => new("v1", "Pod", inputs.Kubernetes.Namespace, pod);

    /// <summary>Lists the StatefulSets, once the controller has seen the last change of the declared ones.</summary>
    /// <exception cref="TimeoutException">The controller doesn't see it.</exception>
    private async Task<IReadOnlyList<V1StatefulSet>> SetsAsync(CancellationToken cancellationToken)
    {
        var wait = new Wait(
            $"Kubernetes to process the StatefulSets of {inputs.Spec.Deployment}", s_controllerTimeout,
            s_pollInterval, environment.Time);
        while (true)
        {
            var sets = await client.ListAsync<V1StatefulSet>(inputs.Spec.Pods, cancellationToken);
            if (sets.IntersectBy(inputs.Workloads, set => set.Name()).All(ReadinessRules.IsObserved))
                return sets;
            if (!await wait.TryPauseAsync(cancellationToken))
                throw new TimeoutException($"{wait.TimeoutMessage}. Check that its controller manager runs");
        }
    }
}
