using System.Collections.Immutable;
using RedisInfra.Admin.Resp;
using RedisInfra.Model.Diagnostics;
using RedisInfra.Model.Sentinel;

namespace RedisInfra.Admin.Sentinel;

/// <summary>
/// Makes Sentinels forget instances that are gone, with SENTINEL RESET at one after the other. Sentinel's documentation
/// recommends 30 s in between; here each must know all other Sentinels and all replicas again before the next is reset.
/// </summary>
public sealed class SentinelPruner(SentinelNodes nodes, Action<string> say)
{
    private static readonly TimeSpan s_poll = TimeSpan.FromMilliseconds(200);

    /// <summary>The time limit for one Sentinel to find the others and the replicas again. 60 s by default.</summary>
    public TimeSpan Limit { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>Forgets the given instances, including Sentinels that have stopped watching.</summary>
    /// <param name="set">The observed set, without Sentinels that have stopped watching.</param>
    /// <param name="stale">All instances to forget.</param>
    /// <param name="letGo">Those of them that have stopped watching, but still answer.</param>
    /// <param name="cancellationToken">Cancels it.</param>
    /// <exception cref="DiagnosticException">It isn't safe now; nothing was changed.</exception>
    /// <exception cref="SentinelStoppedException">A Sentinel didn't find the others again; the remaining ones weren't
    /// reset.</exception>
    public async Task RunAsync(ObservedSet set, ImmutableArray<StaleInstance> stale,
        ImmutableArray<StaleInstance> letGo, CancellationToken cancellationToken)
    {
        if (stale.IsEmpty)
            return;
        var refusals = PruneRules.Refusals(set, letGo);
        if (!refusals.IsEmpty)
            throw new DiagnosticException(refusals);
        foreach (var endpoint in stale.SelectMany(one => one.KnownBy).Distinct().Order(StringComparer.Ordinal))
        {
            await ForgetAsync(set, endpoint, stale, letGo, cancellationToken);
            say($"{endpoint} has forgotten them and knows all others again.");
        }
    }

    private async Task ForgetAsync(
        ObservedSet set, string endpoint, ImmutableArray<StaleInstance> stale, ImmutableArray<StaleInstance> letGo,
        CancellationToken cancellationToken)
    {
        var began = nodes.Time.GetTimestamp();
        try
        {
            await StillCertainAsync(set, letGo, cancellationToken);
            await nodes.AskSentinelAsync(endpoint, cancellationToken, "SENTINEL", "RESET", set.MasterName);
        }
        catch (Exception failed) when (failed is RedisConnectionException or RedisErrorException)
        {
            throw new SentinelStoppedException($"RI3526 forgetting stopped at sentinel {endpoint}: {failed.Message}. "
                + "Run it again: it continues.", failed);
        }
        while (!PruneRules.IsWhole(set,
            await SentinelReader.ReadSentinelAsync(nodes, endpoint, set.MasterName, cancellationToken), stale))
        {
            if (nodes.Time.GetElapsedTime(began) > Limit)
            {
                throw new SentinelStoppedException($"RI3526 sentinel {endpoint} was reset and doesn't know all others "
                    + $"and all replicas again after {Limit.TotalSeconds:0} s; the remaining ones weren't reset. Check "
                    + "its log, then run it again: it continues.");
            }
            await Task.Delay(s_poll, nodes.Time, cancellationToken);
        }
    }

    /// <summary>Stops if a failover has started since, before the next Sentinel is reset.</summary>
    private async Task StillCertainAsync(
        ObservedSet set, ImmutableArray<StaleInstance> letGo, CancellationToken cancellationToken)
    {
        var now = await SentinelReader.ReadAsync(
            nodes, [.. set.Watching.Select(one => one.Endpoint)], set.MasterName, cancellationToken);
        now = now with
        {
            Sentinels = [.. now.Sentinels.Where(one => letGo.All(gone => gone.Endpoint != one.Endpoint))],
        };
        var refusals = PruneRules.Refusals(now, letGo);
        if (now.Master?.RunId == set.Master?.RunId && refusals.IsEmpty)
            return;
        throw new SentinelStoppedException("RI3526 forgetting stopped: the set has changed meanwhile. "
            + $"{(refusals.IsEmpty ? "It has another master." : refusals[0].ToString())} Run it again: it continues.");
    }
}
