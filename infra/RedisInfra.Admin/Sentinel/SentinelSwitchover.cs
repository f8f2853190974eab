using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Sentinel;
using RedisInfra.Redis.Addresses;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Admin.Sentinel;

/// <summary>
/// Performs a failover without losing acknowledged writes. SENTINEL FAILOVER alone loses writes that the new master
/// hasn't received, and leaves two masters for about 8 s, until Sentinel makes the old one a replica. Here writes are
/// paused first, every replica that Sentinel may choose receives all of them, and the old master becomes a replica as
/// soon as another is promoted.
/// </summary>
public sealed class SentinelSwitchover(SentinelNodes nodes, SwitchoverOptions? options = null)
{
    private static readonly TimeSpan s_poll = TimeSpan.FromMilliseconds(50);
    private readonly SwitchoverOptions _options = options ?? new SwitchoverOptions();

    /// <summary>Hands the master's role over.</summary>
    /// <exception cref="DiagnosticException">It isn't safe now; nothing was changed.</exception>
    /// <exception cref="SentinelStoppedException">It stopped before its end.</exception>
    public async Task<SwitchoverOutcome> RunAsync(ObservedSet set, CancellationToken cancellationToken)
    {
        var refusals = SwitchoverRules.Refusals(set);
        if (!refusals.IsEmpty)
            throw new DiagnosticException(refusals);
        var old = set.Master!;
        var candidates = SwitchoverRules.Candidates(set);
        var began = nodes.Time.GetTimestamp();
        var isAsked = false;
        string? promoted = null;
        try
        {
            await PauseAsync(old, cancellationToken);
            await CatchUpAsync(old, candidates, cancellationToken);
            isAsked = true;
            isAsked = await FailoverAsync(set, cancellationToken);
            if (!isAsked)
                throw new RedisErrorException("SENTINEL FAILOVER", "NOGOODSLAVE no replica can be promoted");
            promoted = await PromotionAsync(set, old, candidates, cancellationToken);
            await FollowAsync(old, promoted, cancellationToken);
        }
        catch (Exception failed) when (failed.IsRequestFailure() || failed is OperationCanceledException)
        {
            // After a failover was requested, a replica may still be promoted, so the pause must continue without this
            // process.
            var isLifted = !isAsked && await TryResumeAsync(old);
            throw Stopped(set, failed, DescribeState(isLifted, promoted));
        }
        await TryResumeAsync(old);
        var paused = nodes.Time.GetElapsedTime(began);
        await SettleAsync(set, old, promoted, cancellationToken);
        return new SwitchoverOutcome(old.Endpoint, promoted, paused);
    }

    private static SentinelStoppedException Stopped(ObservedSet set, Exception failed, string state)
    {
        var reason = failed is OperationCanceledException
            ? StoppedException.Explain("it was cancelled")
            : StoppedException.Explain(failed);
        var stopped = SentinelErrors.SwitchoverStopped.At(
            $"master \"{set.MasterName}\"", $"The switchover stopped. {reason}", cause: state);
        return new SentinelStoppedException([stopped], failed);
    }

    private string DescribeState(bool isLifted, string? promoted)
    {
        if (isLifted)
            return "The master is the same as before, and accepts writes.";
        if (promoted is not null)
            return $"{promoted} was promoted, and the Sentinels make the old master its replica.";
        return "The Sentinels may still promote a replica. The old master pauses writes for up to "
            + $"{_options.Pause.TotalSeconds:0} s.";
    }

    /// <summary>Pauses writes; needs Redis 6.2 or later. The longest pause applies: each call restarts it.</summary>
    private Task PauseAsync(ObservedServer old, CancellationToken cancellationToken) =>
        nodes.AskServerAsync(old.Endpoint, cancellationToken, "CLIENT", "PAUSE",
            ((long)_options.Pause.TotalMilliseconds).ToString(CultureInfo.InvariantCulture), "WRITE");

    /// <summary>Waits until every candidate has all writes that were acknowledged before the pause.</summary>
    private async Task CatchUpAsync(
        ObservedServer old, ImmutableArray<ObservedServer> candidates, CancellationToken cancellationToken)
    {
        var goal = (await SentinelReader.ReadServerAsync(nodes, old.Endpoint, cancellationToken)).Offset;
        var isCaughtUp = await TryUntilAsync(_options.CatchUp, async () =>
        {
            var now = await ReadAsync(candidates, cancellationToken);
            return now.All(replica => replica is { Problem: null, IsLinkUp: true } && replica.Offset >= goal)
                && now.All(replica => replica.ReplicationId == old.ReplicationId);
        }, cancellationToken);
        if (!isCaughtUp)
        {
            throw new TimeoutException("a replica that the Sentinels may choose didn't receive all writes within "
                + $"{_options.CatchUp.TotalSeconds:0.#} s");
        }
    }

    /// <summary>Starts the failover; returns false if Sentinel finds no replica to promote.</summary>
    private async Task<bool> FailoverAsync(ObservedSet set, CancellationToken cancellationToken)
    {
        var sentinel = set.Watching.First().Endpoint;
        try
        {
            await nodes.AskSentinelAsync(sentinel, cancellationToken, "SENTINEL", "FAILOVER", set.MasterName);
            return true;
        }
        catch (RedisErrorException error) when (error.Code == "NOGOODSLAVE")
        {
            return false;
        }
    }

    private async Task<string> PromotionAsync(ObservedSet set, ObservedServer old,
        ImmutableArray<ObservedServer> candidates, CancellationToken cancellationToken)
    {
        string? promoted = null;
        await TryUntilAsync(_options.Promotion, async () =>
        {
            await PauseAsync(old, cancellationToken);
            promoted = (await ReadAsync(candidates, cancellationToken)).FirstOrDefault(
                one => one is { Problem: null, IsMaster: true })?.Endpoint;
            return promoted is not null;
        }, cancellationToken);
        return promoted
            ?? throw new TimeoutException($"no replica was promoted within {_options.Promotion.TotalSeconds:0} s");
    }

    private async Task FollowAsync(ObservedServer old, string promoted, CancellationToken cancellationToken)
    {
        ServerAddress.TryParse(promoted, out var address);
        await nodes.AskServerAsync(old.Endpoint, cancellationToken,
            "REPLICAOF", address.Host, address.Port.ToString(CultureInfo.InvariantCulture));
    }

    /// <summary>Waits until all servers follow the new master and all Sentinels report it.</summary>
    private async Task SettleAsync(
        ObservedSet before, ObservedServer old, string promoted, CancellationToken cancellationToken)
    {
        var seeds = before.Watching.Select(one => one.Endpoint).ToList();
        List<Diagnostic> problems = [];
        var isSettled = await TryUntilAsync(_options.Settling, async () =>
        {
            var now = await SentinelReader.ReadAsync(nodes, seeds, before.MasterName, cancellationToken);
            problems = [.. SentinelHealth.Check(now)
                .Where(found => SentinelHealth.IsUnclear(found) || found.Is(SentinelErrors.ReplicaNotLinked))];
            return now.Master?.RunId == now.Identity(promoted) && problems.Count == 0
                && now.Answering.Any(server => server.RunId == old.RunId && server.IsLinkUp);
        }, cancellationToken);
        if (isSettled)
            return;
        var stopped = SentinelErrors.SwitchoverStopped.At(
            $"master \"{before.MasterName}\"",
            $"{promoted} was promoted, but not all servers follow it after {_options.Settling.TotalSeconds:0} s.",
            cause: problems.Count > 0 ? "The following errors say why." : "The old master's link isn't up.");
        throw new SentinelStoppedException([stopped, .. problems]);
    }

    private Task<ObservedServer[]> ReadAsync(
        ImmutableArray<ObservedServer> servers, CancellationToken cancellationToken) => Task.WhenAll(
            servers.Select(one => SentinelReader.ReadServerAsync(nodes, one.Endpoint, cancellationToken)));

    private async Task<bool> TryResumeAsync(ObservedServer old)
    {
        try
        {
            await nodes.AskServerAsync(old.Endpoint, CancellationToken.None, "CLIENT", "UNPAUSE");
            return true;
        }
        catch (Exception failed) when (failed.IsRequestFailure())
        {
            return false; // the pause ends by itself
        }
    }

    private async Task<bool> TryUntilAsync(TimeSpan limit, Func<Task<bool>> isDone, CancellationToken cancellationToken)
    {
        var wait = new Wait("the next stage of the switchover", limit, s_poll, nodes.Time);
        return await wait.TryUntilAsync(isDone, cancellationToken);
    }
}
