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

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var start = environment.Time.GetTimestamp();
        var done = new List<string>();
        var timeout = change.TimeoutOr(s_podTimeout);
        // A pod that fails later isn't among them: it may be a replica whose master has failed, with the last copy.
        var broken = await pods.BrokenAsync(cancellationToken);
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
            try
            {
                // After a wait, another pod may be the master.
                if ((next.IsReady || !broken.Contains(next.Name))
                    && !await pods.AwaitAllAsync(timeout, progress, cancellationToken))
                {
                    continue;
                }

                left = left.RemoveAll(pod => pod.Name == next.Name);
                await pods.RestartAsync(next.Name, timeout, progress, cancellationToken);
            }
            catch (Exception exception) when (exception is ReadinessException or TimeoutException)
            {
                await log.WarnAsync(change.Urn, exception.Message);
                var about = exception is ReadinessException { Reasons: [var first, ..] } ? first.About : "a pod";
                throw Stopped(about, done, left.Select(pod => pod.Name));
            }

            done.Add(next.Name);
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
            $"Restarted: {Names(done)}. Not restarted: {Names(left)}. Correct the cause, or set the change back, and "
            + "run up again: it continues"));

    private static string Names(IEnumerable<string> names) =>
        names.Any() ? Amounts.List(names, MostNamed) : "none";
}
