using System.Collections.Concurrent;
using System.Collections.Immutable;
using k8s.Models;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Provider.Rollout;

/// <summary>
/// Restarts pods in the rounds that <see cref="RolloutPlan"/> chooses. A round begins only while all pods are ready,
/// and ends when its replacements are. <see cref="PodDeleter"/> switches each master over first.
/// </summary>
internal sealed class RolloutWork(
    ProviderEnvironment environment, EngineLog log, RolloutPods pods, Change<SpecInputs<RolloutSpec>> change)
{
    /// <summary>The most pods that a message names.</summary>
    public const int MaxPodsInPlan = 12;

    /// <summary>The reason why no pod restarts while another pod is absent.</summary>
    public const string NeedsAllPods = "The change restarts pods, and a pod only restarts while all others are ready.";

    /// <summary>How long to retry a pod that can't be deleted safely. Its replica may just be connecting.</summary>
    private static readonly TimeSpan s_copyTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromSeconds(1);

    private readonly TimeSpan _timeout = change.TimeoutOr(ReadinessOptions.DefaultTimeout);
    private readonly ConcurrentQueue<string> _done = [];

    /// <summary>The pods that this round has deleted, with the UIDs that they had.</summary>
    private readonly Dictionary<string, string?> _deleted = [];

    /// <summary>The pods whose deletion was refused.</summary>
    private readonly HashSet<string> _kept = [];

    /// <summary>The last answer of each pod that was asked for its role.</summary>
    private readonly Dictionary<string, bool> _wasMaster = [];

    /// <summary>The pods that were outdated when this round began.</summary>
    private ImmutableArray<RolloutPod> _left = [];

    /// <summary>
    /// The pods that were broken at the beginning, and the replicas that have fallen behind since, so that the change
    /// may repair them. A pod that fails later stops the restart, because the change may be the cause.
    /// </summary>
    private IReadOnlyList<string> _broken = [];

    /// <summary>Sentences that say what was done and what is left.</summary>
    public string DescribeState() => State(_left);

    /// <summary>How many pods restart together, in words.</summary>
    public static string Pace(int maxAtOnce) =>
        maxAtOnce > 1 ? $"up to {maxAtOnce} shards at once" : "one after another";

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var start = environment.Time.GetTimestamp();
        _broken = (await pods.ObserveAsync(cancellationToken)).Broken;
        var nextDeletion = new Wait(
            "a pod that can be deleted safely", s_copyTimeout, s_pollInterval, environment.Time);
        var maxAtOnce = 0;
        Diagnostic? refusal = null;
        while (await pods.ObserveAsync(cancellationToken) is { Outdated: [_, ..] left } observed)
        {
            _left = left;
            _broken = [.. _broken.Union(await pods.Lagging.FindOutdatedAsync(observed, cancellationToken))];
            _deleted.Clear();
            var limit = _done.IsEmpty || refusal is not null ? 1 : change.Inputs.Spec.MaxUnavailable;
            var round = await PlanRoundAsync(observed, limit, cancellationToken);
            var count = $"restart {_done.Count + round.Length} of {_done.Count + left.Length}";
            Action<string> report = text => log.Progress(change.Urn, $"{count}: {text}");
            log.Progress(change.Urn, $"{count}: {Names(round.Select(pod => $"{pod}"))}");
            try
            {
                if (!IsBroken(round[0]) && !await AwaitAllAsync(report, cancellationToken))
                {
                    // After a wait, another pod may be the master, so the round is planned again.
                    nextDeletion.Renew();
                    continue;
                }

                refusal = await DeleteAsync(round, cancellationToken);
                var replacements = Concurrently.ForEachAsync(_deleted, async pod =>
                {
                    await pods.AwaitReplacementAsync(pod.Key, pod.Value, _timeout, report, cancellationToken);
                    _done.Enqueue(pod.Key);
                });
                await ReplaceBrokenPodsDuringAsync(replacements, cancellationToken);
            }
            catch (Exception exception) when (exception is ReadinessException or TimeoutException)
            {
                await log.WarnAsync(change.Urn, exception.Message);
                var about = exception is ReadinessException { Reasons: [var first, ..] } ? first.About : "a pod";
                throw Stopped(about, left);
            }

            maxAtOnce = Math.Max(maxAtOnce, _deleted.Count);
            if (refusal is null || _deleted.Count > 0)
                nextDeletion.Renew();
            else if (!await nextDeletion.TryPauseAsync(cancellationToken))
                throw Refused(refusal, [.. round, .. left]);
        }

        if (!_done.IsEmpty)
        {
            var elapsed = environment.Time.GetElapsedTime(start);
            await log.InfoAsync(change.Urn, $"{Amounts.Count(_done.Count, "pod")} restarted, {Pace(maxAtOnce)}, in "
                + $"{elapsed.TotalSeconds:0} s");
        }
    }

    private async Task<ImmutableArray<RolloutPod>> PlanRoundAsync(
        RolloutObservation observed, int limit, CancellationToken cancellationToken)
    {
        var candidates = RolloutPlan.Candidates(RolloutPlan.WithoutKept(_left, _kept), limit);
        var withRoles = await pods.WithRolesAsync(
            RolloutPlan.ToAsk(candidates, _wasMaster), observed.AllPods, cancellationToken);
        foreach (var pod in withRoles)
            _wasMaster[pod.Name] = pod.IsMaster;
        return RolloutPlan.NextRound(withRoles, limit);
    }

    private bool IsBroken(RolloutPod pod) => !pod.IsReady && _broken.Contains(pod.Name);

    /// <returns>True if all pods were ready without waiting, and none was replaced meanwhile.</returns>
    private async Task<bool> AwaitAllAsync(Action<string> report, CancellationToken cancellationToken)
    {
        var doneBefore = _done.Count;
        var wereReady = pods.AwaitAllAsync(_timeout, report, cancellationToken);
        await ReplaceBrokenPodsDuringAsync(wereReady, cancellationToken);
        return await wereReady && _done.Count == doneBefore;
    }

    /// <summary>
    /// A pod may only become ready together with a broken pod, such as its master. So no broken pod waits for its turn.
    /// </summary>
    private async Task ReplaceBrokenPodsDuringAsync(Task waiting, CancellationToken cancellationToken)
    {
        var wait = new Wait("pods to be ready", TimeSpan.MaxValue, s_pollInterval, environment.Time);
        var refusals = new Dictionary<string, Diagnostic>();
        try
        {
            while (_broken.Count > 0 && await Task.WhenAny(waiting, wait.PauseAsync(cancellationToken)) != waiting)
            {
                cancellationToken.ThrowIfCancellationRequested();
                var observed = await pods.ObserveAsync(cancellationToken);
                foreach (var pod in observed.Outdated.Where(IsBroken))
                {
                    if (await pods.TryDeleteAsync([pod], cancellationToken) is not [{ Refusal: { } refusal }])
                        _done.Enqueue(pod.Name);
                    else if (refusals.TryAdd(pod.Name, refusal))
                        log.Progress(change.Urn, $"{refusal}");
                }
            }

            await waiting;
        }
        catch
        {
            // Only now is a refusal final. Otherwise, a later round restarts the pod.
            foreach (var name in refusals.Keys.Except(_done))
                await log.WarnAsync(change.Urn, $"{refusals[name]}");
            throw;
        }
    }

    /// <summary>
    /// Deletes the pods of a round, and stops at the first problem. The remaining pods are left for the next round.
    /// </summary>
    /// <returns>The reason why a pod was kept to protect its data; null if no pod was.</returns>
    private async Task<Diagnostic?> DeleteAsync(ImmutableArray<RolloutPod> round, CancellationToken cancellationToken)
    {
        foreach (var step in RolloutPlan.Steps(round))
        {
            if (_deleted.Count > 0 && !(await pods.ObserveAsync(cancellationToken)).AreOtherShardsReady(_deleted.Keys))
                break;
            var tried = await pods.TryDeleteAsync(step, cancellationToken);
            foreach (var (name, old, _) in tried.Where(pod => pod.Refusal is null))
                _deleted[name] = old?.Uid();
            _kept.UnionWith(tried.Where(pod => pod.Refusal is not null).Select(pod => pod.Name));
            if (tried.Select(pod => pod.Refusal).OfType<Diagnostic>().FirstOrDefault() is { } refusal)
                return refusal;
        }

        return null;
    }

    private DiagnosticException Refused(Diagnostic refusal, IEnumerable<RolloutPod> left) =>
        new(refusal with { Remedy = $"{State(left)} {refusal.Remedy}" });

    private DiagnosticException Stopped(string broken, IEnumerable<RolloutPod> left) => new(
        RolloutErrors.PodNotReady.At(
            $"restart of \"{change.Inputs.Spec.Deployment}\"",
            $"The restart has stopped, because {broken} doesn't become ready. {State(left)}",
            cause: "A warning before this error says why."));

    private string State(IEnumerable<RolloutPod> left)
    {
        var untouched = left.Select(pod => pod.Name).Except(_deleted.Keys).Except(_done);
        return $"Restarted: {Names(_done)}. Not restarted: {Names(untouched)}.";
    }

    private static string Names(IEnumerable<string> names) =>
        names.Any() ? Amounts.List(names, MaxPodsInPlan) : "none";
}
