using Pulumi;
using RedisInfra.Model.Rollout;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Provider.Shared;

/// <summary>
/// Finds out whether servers need an update although their declaration hasn't changed. Anything that can't be checked
/// counts as changed, so that --expect-no-changes fails. It isn't an error, because the update may repair the cause.
/// </summary>
internal sealed class DriftCheck(ProviderEnvironment environment, EngineLog log)
{
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(500);

    public async Task<bool> RunAsync(
        Urn urn, Func<CancellationToken, IAsyncEnumerable<Drift>> watch, CancellationToken cancellationToken) =>
        await environment.AskAsync<bool?>(
            Timeouts.Plan, async deadline => await ObserveAsync(urn, watch(deadline), deadline),
            why => log.UncheckedAsync(urn, new Unchecked("its state", why)), cancellationToken) ?? true;

    private async Task<bool> ObserveAsync(
        Urn urn, IAsyncEnumerable<Drift> observations, CancellationToken cancellationToken)
    {
        var wait = new Wait("the servers to agree", Timeouts.Settle, s_pollInterval, environment.Time);
        await foreach (var drift in observations)
        {
            if (drift.HasWork is null && await wait.TryPauseAsync(cancellationToken))
                continue;
            foreach (var warning in Excerpt.Merge(drift.Warnings))
                await log.WarnAsync(urn, EffectKind.Drift, warning.ToString());
            await log.UncheckedAsync(urn, drift.Unchecked);
            return drift.HasWork ?? true;
        }
        return false;
    }
}
