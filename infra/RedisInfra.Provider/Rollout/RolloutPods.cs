using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Rollout;

/// <summary>The StatefulSets of a Rollout and their pods.</summary>
internal sealed class RolloutPods : IAsyncDisposable
{
    /// <summary>Asks a Redis server or a ZooKeeper server for its role. Other pods have none.</summary>
    private const string Role = """
        [ ! -e /etc/redisinfra/cli.sh ] || exec sh /etc/redisinfra/cli.sh -h 127.0.0.1 ROLE
        exec bash -c 'exec 3<> /dev/tcp/127.0.0.1/2181 && echo srvr >&3 && cat <&3'
        """;

    private const int MaxAtOnce = 16;
    private static readonly TimeSpan s_askAgain = TimeSpan.FromMilliseconds(200);
    private readonly RolloutInputs _inputs;
    private readonly IKubernetesObjects _objects;
    private readonly IKubernetesPods _pods;
    private readonly TimeProvider _time;

    private RolloutPods(RolloutInputs inputs, IKubernetesObjects objects, IKubernetesPods pods, TimeProvider time) =>
        (_inputs, _objects, _pods, _time) = (inputs, objects, pods, time);

    public static async Task<RolloutPods> OpenAsync(
        ProviderEnvironment environment, RolloutInputs inputs, CancellationToken cancellationToken) => new(
        inputs, await environment.OpenObjects(inputs.Kubernetes, cancellationToken),
        await environment.OpenKubernetes(inputs.Kubernetes, cancellationToken), environment.Time);

    /// <summary>The pods that have another template than their StatefulSet, in the order of their workloads.</summary>
    /// <param name="changed">StatefulSets whose template will change.</param>
    /// <param name="cancellationToken">Cancels the operation.</param>
    public async Task<ImmutableArray<RolloutPod>> OutdatedAsync(
        IReadOnlyCollection<string> changed, CancellationToken cancellationToken)
    {
        var sets = await SetsAsync(cancellationToken);
        var pods = await _objects.ListAsync("v1", "Pod", _inputs.Pods, cancellationToken);
        var outdated = new List<RolloutPod>();
        foreach (var (place, set) in sets.Index())
        {
            outdated.AddRange(
                from pod in pods
                where StuckPods.SetOf(pod) == set.Name()
                    && (changed.Contains(set.Name()) || StuckPods.IsOutdated(pod, set))
                select new RolloutPod(pod.Name(), place, PodDiagnosis.IsReady(pod), IsMaster: false));
        }

        return RolloutPlan.Order(outdated);
    }

    /// <summary>Asks pods for their roles, which the order depends on within a workload, and orders them.</summary>
    public async Task<ImmutableArray<RolloutPod>> WithRolesAsync(
        IReadOnlyCollection<RolloutPod> outdated, CancellationToken cancellationToken)
    {
        var containers = (await _pods.PodsAsync(_inputs.Pods, cancellationToken))
            .ToDictionary(pod => pod.Name, pod => pod.Container);
        var asked = new List<RolloutPod>();
        foreach (var some in outdated.Chunk(MaxAtOnce))
            asked.AddRange(await Task.WhenAll(some.Select(AskAsync)));
        return RolloutPlan.Order(asked);

        async Task<RolloutPod> AskAsync(RolloutPod pod)
        {
            if (!pod.IsReady || !containers.TryGetValue(pod.Name, out var container))
                return pod;
            try
            {
                var (_, said) = await _pods.ExecAsync(pod.Name, container, ["sh", "-c", Role], cancellationToken);
                return pod with
                {
                    IsMaster = said.StartsWith("master", StringComparison.Ordinal)
                        || said.Contains("Mode: leader", StringComparison.Ordinal),
                };
            }
            catch (Exception exception) when (exception is IOException or KubeException)
            {
                return pod; // The order is less good, but every order is safe.
            }
        }
    }

    /// <summary>Deletes a pod, and waits until its replacement is ready.</summary>
    /// <exception cref="ReadinessException">It doesn't become ready.</exception>
    public async Task RestartAsync(
        string name, TimeSpan timeout, IProgress<string> progress, CancellationToken cancellationToken)
    {
        var place = new ObjectText("v1", "Pod", _inputs.Kubernetes.Namespace, name, "");
        var old = (await _objects.GetAsync(place, cancellationToken))?.Uid();
        await _objects.DeleteAsync(place, cancellationToken);
        while (true)
        {
            if (await _objects.GetAsync(place, cancellationToken) is { } pod && pod.Uid() != old)
            {
                await _objects.WaitAsync(pod, timeout, progress, cancellationToken);
                return;
            }

            await Task.Delay(s_askAgain, _time, cancellationToken);
        }
    }

    /// <summary>Waits until all pods are ready.</summary>
    /// <exception cref="ReadinessException">One doesn't become ready.</exception>
    public async Task AwaitAllAsync(TimeSpan timeout, IProgress<string> progress, CancellationToken cancellationToken)
    {
        foreach (var set in await SetsAsync(cancellationToken))
        {
            if (((int?)set["status"]?["readyReplicas"] ?? 0) < ((int?)set["spec"]?["replicas"] ?? 1))
                await _objects.WaitAsync(set, timeout, progress, cancellationToken);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _objects.DisposeAsync();
        await _pods.DisposeAsync();
    }

    /// <summary>
    /// The declared StatefulSets that exist, in their order. It waits until their controller has seen the last change.
    /// </summary>
    private async Task<IReadOnlyList<JsonObject>> SetsAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            var found = await _objects.ListAsync("apps/v1", "StatefulSet", _inputs.Pods, cancellationToken);
            JsonObject[] sets =
            [
                .. _inputs.Workloads.Select(name => found.FirstOrDefault(set => set.Name() == name))
                    .OfType<JsonObject>(),
            ];
            if (sets.All(ReadinessRules.IsObserved))
                return sets;
            await Task.Delay(s_askAgain, _time, cancellationToken);
        }
    }
}
