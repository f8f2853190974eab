using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Diagnostics;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Rollout;

/// <summary>
/// Restarts pods one after another. Each is deleted only while all others are ready, and the next one follows when its
/// replacement is ready. A server that stops hands over by itself first.
/// </summary>
internal sealed class RolloutWork(
    ProviderEnvironment environment, EngineLog log, RolloutPods pods, Change<RolloutInputs> change)
{
    /// <summary>The most pods that a message names.</summary>
    public const int MostNamed = 12;

    /// <summary>The time limit for one pod, as in the official provider for Kubernetes.</summary>
    private static readonly TimeSpan s_podTimeout = TimeSpan.FromMinutes(10);

    /// <summary>How long a pod that can't be deleted safely is tried again: a replica may just be connecting.</summary>
    private static readonly TimeSpan s_copyWithin = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan s_askAgain = TimeSpan.FromSeconds(1);

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var start = environment.Time.GetTimestamp();
        var done = new List<string>();
        var timeout = change.TimeoutOr(s_podTimeout);
        // The change may correct these. A pod that fails later stops the restart: the change may be the cause.
        var broken = await pods.UnreadyAsync(cancellationToken);
        var progressed = start;
        while (true)
        {
            var left = await pods.OutdatedAsync([], cancellationToken);
            if (left.Length == 0)
                break;
            // Only the pods of one workload take turns, so the others needn't be asked for their roles yet.
            var group = left.Where(pod => (pod.IsReady, pod.Workload) == (left[0].IsReady, left[0].Workload)).ToList();
            var next = (await pods.WithRolesAsync(group, cancellationToken))[0];
            var count = $"restart {done.Count + 1} of {done.Count + left.Length}";
            var progress = new Progress<string>(text => log.Progress(change.Urn, $"{count}: {text}"));
            log.Progress(change.Urn, $"{count}: {next}");
            Diagnostic? refusal;
            try
            {
                // After a wait, another pod may be the master.
                if ((next.IsReady || !broken.Contains(next.Name))
                    && !await pods.AwaitAllAsync(timeout, progress, cancellationToken))
                {
                    progressed = environment.Time.GetTimestamp();
                    continue;
                }

                left = left.RemoveAll(pod => pod.Name == next.Name);
                refusal = await pods.TryRestartAsync(next.Name, timeout, progress, cancellationToken);
            }
            catch (Exception exception) when (exception is ReadinessException or TimeoutException)
            {
                await log.WarnAsync(change.Urn, exception.Message);
                var about = exception is ReadinessException { Reasons: [var first, ..] } ? first.About : "a pod";
                throw Stopped(about, done, left.Select(pod => pod.Name));
            }

            if (refusal is null)
            {
                done.Add(next.Name);
                progressed = environment.Time.GetTimestamp();
            }
            else if (environment.Time.GetElapsedTime(progressed) < s_copyWithin)
            {
                await Task.Delay(s_askAgain, environment.Time, cancellationToken);
            }
            else
            {
                var state = State(done, left.Select(pod => pod.Name).Prepend(next.Name));
                throw new DiagnosticException(refusal with { Fix = $"{state} {refusal.Fix}" });
            }
        }

        if (done.Count > 0)
        {
            var elapsed = environment.Time.GetElapsedTime(start);
            await log.InfoAsync(change.Urn, $"{Amounts.Count(done.Count, "pod")} restarted, one after another, in "
                + $"{elapsed.TotalSeconds:0} s");
        }
    }

    private DiagnosticException Stopped(string broken, List<string> done, IEnumerable<string> left) => new(
        new Diagnostic(
            "RI4670", $"restart of \"{change.Inputs.Deployment}\"", "a pod only restarts while all others are ready",
            $"{broken} doesn't become ready: the warning says why",
            $"{State(done, left)} Correct the cause, or set the change back, and run up again: it continues"));

    private static string State(List<string> done, IEnumerable<string> left) =>
        $"Restarted: {Names(done)}. Not restarted: {Names(left)}.";

    private static string Names(IEnumerable<string> names) =>
        names.Any() ? Amounts.List(names, MostNamed) : "none";
}
