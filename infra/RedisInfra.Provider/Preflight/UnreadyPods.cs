using k8s.Models;
using Pulumi;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Placement;
using RedisInfra.Provider.Placement;
using RedisInfra.Provider.Rollout;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Provider.Preflight;

/// <summary>
/// The pods of a component that weren't ready before an update. They are watched during the update, and one that can't
/// start is replaced as soon as its StatefulSet has another revision (<see cref="StuckPods"/>), unless
/// <see cref="PodDeleter"/> keeps it for its data.
/// </summary>
internal sealed class UnreadyPods(ProviderEnvironment environment, EngineLog log)
{
    private static readonly TimeSpan s_queryTimeout = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan s_pause = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_watchTimeout = TimeSpan.FromHours(1);

    /// <summary>
    /// The names of the StatefulSet pods that aren't ready; empty if the cluster doesn't answer. The time limit is
    /// longer than for merely informative queries, because a pod that is missed here could block the update. Pods that
    /// are absent because of their nodes are left out, because no new revision repairs them.
    /// </summary>
    public async Task<IReadOnlyList<string>> FindAsync(
        Urn urn, KubernetesSettings settings, string selector, CancellationToken cancellationToken)
    {
        var names = await environment.AskAsync(
            s_queryTimeout,
            async deadline =>
            {
                await using var objects = await environment.OpenObjects(settings, deadline);
                var pods = await objects.ListAsync<V1Pod>(selector, deadline);
                return pods.Where(pod => !PodDiagnosis.IsReady(pod) && StuckPods.SetOf(pod) is not null)
                    .Select(pod => pod.Name()).Order(StringComparer.Ordinal).ToList();
            },
            why => log.UncheckedAsync(urn, new Unchecked("its pods", why)), cancellationToken);
        if (names is null or [])
            return [];

        var nodes = new NodeCheck(environment, settings, selector) { Selector = selector };
        var absent = (await nodes.FindAsync(cancellationToken)).Confirmed();
        return [.. names.Except(absent.Select(pod => pod.Name))];
    }

    /// <summary>
    /// Watches pods until each is ready or replaced, or the engine has ended. The caller doesn't await this task,
    /// because the StatefulSets only change after the Preflight has finished.
    /// </summary>
    public async Task WatchAsync(Urn urn, KubernetesSettings settings, string selector, IEnumerable<string> names)
    {
        var cancellationToken = environment.EngineGone;
        var wait = new Wait("pods to be ready or replaced", s_watchTimeout, s_pause, environment.Time);
        var left = names.ToHashSet(StringComparer.Ordinal);
        var outdatedSince = new Dictionary<string, long>(StringComparer.Ordinal);
        var warned = new HashSet<Diagnostic>();
        try
        {
            await using var objects = await environment.OpenObjects(settings, cancellationToken);
            await using var servers = await environment.OpenKubernetes(settings, cancellationToken);
            var deleter = new PodDeleter(environment, objects, servers);
            while (left.Count > 0)
            {
                var pods = await objects.ListAsync<V1Pod>(selector, cancellationToken);
                var sets = await objects.ListAsync<V1StatefulSet>(selector, cancellationToken);
                var events = await EventsAsync(objects, cancellationToken);
                foreach (var pod in pods.Where(pod => left.Contains(pod.Name())))
                {
                    if (PodDiagnosis.IsReady(pod))
                    {
                        left.Remove(pod.Name());
                        continue;
                    }

                    var set = sets.FirstOrDefault(candidate => candidate.Name() == StuckPods.SetOf(pod));
                    if (set is null || !StuckPods.IsOutdated(pod, set))
                        continue;
                    if (StuckPods.WhyReplaced(pod, set, events, Waited(pod.Uid())) is not { } why)
                        continue;

                    var refusal = await deleter.TryDeleteAsync(pod, set, cancellationToken);
                    if (refusal is null)
                        await log.InfoAsync(urn, $"{why}; it is replaced with the new revision");
                    else if (warned.Add(refusal))
                        await log.WarnAsync(urn, refusal.ToString());
                }

                if (!await wait.TryPauseAsync(cancellationToken))
                    return;
            }
        }
        catch (OperationCanceledException)
        {
            // The run has ended.
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            var why = FailureReason.From(exception);
            var failure = KubernetesErrors.RequestFailed.At(
                Amounts.List(left), $"Pods that can't start couldn't be replaced: {why.Text}.",
                remedy: "If the update waits for one of them, correct the cause and run up again.");
            await log.WarnAsync(urn, why.ToMessage(failure with { Severity = Severity.Warning }));
        }

        TimeSpan Waited(string pod)
        {
            outdatedSince.TryAdd(pod, environment.Time.GetTimestamp());
            return environment.Time.GetElapsedTime(outdatedSince[pod]);
        }
    }

    /// <summary>Events only add detail, so the permission to read them isn't required.</summary>
    private static async Task<IReadOnlyList<Corev1Event>> EventsAsync(
        IKubernetesObjects objects, CancellationToken cancellationToken)
    {
        try
        {
            return await objects.ListAsync<Corev1Event>(null, cancellationToken);
        }
        catch (KubeException exception) when (exception.IsForbidden)
        {
            return [];
        }
    }
}
