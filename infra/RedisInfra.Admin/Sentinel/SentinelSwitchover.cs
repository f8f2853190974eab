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
/// Switches to another master without losing acknowledged writes. SENTINEL FAILOVER alone loses writes that the new
/// master hasn't received, and leaves two masters for about 8 s, until Sentinel makes the old master a replica. Here
/// writes are paused first, every replica that Sentinel may choose receives all writes, and the old master becomes a
/// replica as soon as a replica is promoted.
/// </summary>
internal sealed class SentinelSwitchover(SentinelNodes nodes, SwitchoverOptions? options = null)
{
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(50);
    private readonly SwitchoverOptions _options = options ?? new SwitchoverOptions();

    /// <summary>Makes a replica the master.</summary>
    /// <exception cref="DiagnosticException">A switchover isn't safe now; nothing was changed.</exception>
    /// <exception cref="SentinelStoppedException">The switchover stopped before its end.</exception>
    public async Task<SwitchoverOutcome> RunAsync(ObservedSet set, CancellationToken cancellationToken)
    {
        var refusals = SwitchoverRules.Refusals(set);
        if (!refusals.IsEmpty)
            throw new DiagnosticException(refusals);
        var oldMaster = set.Master!;
        var candidates = SwitchoverRules.Candidates(set);
        var start = nodes.Time.GetTimestamp();
        var mayFailOver = false;
        string? promoted = null;
        try
        {
            await PauseAsync(oldMaster, cancellationToken);
            await CatchUpAsync(oldMaster, candidates, cancellationToken);
            await PauseAsync(oldMaster, cancellationToken);

            // Set in advance, because a request whose reply is lost may still start a failover.
            mayFailOver = true;
            mayFailOver = await TryStartFailoverAsync(set, cancellationToken);
            if (!mayFailOver)
                throw new RedisErrorException("SENTINEL FAILOVER", "NOGOODSLAVE no replica can be promoted");
            promoted = await WaitForPromotionAsync(set, oldMaster, candidates, cancellationToken);
            await FollowAsync(oldMaster, promoted, cancellationToken);
        }
        catch (Exception exception) when (exception.IsRequestFailure() || exception is OperationCanceledException)
        {
            // Once a failover was requested, a replica may still be promoted, so the write pause must stay after this
            // process ends.
            var isLifted = !mayFailOver && await TryResumeAsync(oldMaster);
            throw Stopped(set, exception, DescribeState(isLifted, promoted));
        }
        await TryResumeAsync(oldMaster);
        var paused = nodes.Time.GetElapsedTime(start);
        await SettleAsync(set, oldMaster, promoted, cancellationToken);
        return new SwitchoverOutcome(oldMaster.Endpoint, promoted, paused);
    }

    private static SentinelStoppedException Stopped(ObservedSet set, Exception exception, string state)
    {
        var reason = exception is OperationCanceledException
            ? StoppedException.Explain("it was cancelled")
            : StoppedException.Explain(exception);
        var stopped = ServerErrors.ChangeStopped.At(
            $"master \"{set.MasterName}\"",
            $"The switchover stopped. {reason}",
            cause: state,
            remedy: "Check the set with redisinfra status, and run up again.");
        return new SentinelStoppedException([stopped], exception);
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

    /// <summary>
    /// Pauses writes; needs Redis 6.2 or later. Redis applies the pause that ends last, so each call renews the pause.
    /// </summary>
    private Task PauseAsync(ObservedServer oldMaster, CancellationToken cancellationToken) =>
        nodes.AskServerAsync(oldMaster.Endpoint, cancellationToken, "CLIENT", "PAUSE",
            ((long)_options.Pause.TotalMilliseconds).ToString(CultureInfo.InvariantCulture), "WRITE");

    /// <summary>Waits until every candidate has all writes that were acknowledged before the pause.</summary>
    private async Task CatchUpAsync(
        ObservedServer oldMaster, ImmutableArray<ObservedServer> candidates, CancellationToken cancellationToken)
    {
        var goal = (await SentinelReader.ReadServerAsync(nodes, oldMaster.Endpoint, cancellationToken)).Offset;
        var isCaughtUp = await TryUntilAsync(_options.CatchUp, async () =>
        {
            await PauseAsync(oldMaster, cancellationToken);
            var now = await ReadAsync(candidates, cancellationToken);
            return now.All(HasCaughtUp);
        }, cancellationToken);
        if (!isCaughtUp)
        {
            throw new TimeoutException("a replica that the Sentinels may choose didn't receive all writes within "
                + $"{_options.CatchUp.TotalSeconds:0.#} s");
        }

        bool HasCaughtUp(ObservedServer replica)
        {
            var hasSameHistory = replica.ReplicationId == oldMaster.ReplicationId;
            return replica is { Problem: null, IsLinkUp: true } && hasSameHistory && replica.Offset >= goal;
        }
    }

    /// <summary>Starts the failover; returns false if Sentinel finds no replica to promote.</summary>
    private async Task<bool> TryStartFailoverAsync(ObservedSet set, CancellationToken cancellationToken)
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

    private async Task<string> WaitForPromotionAsync(ObservedSet set, ObservedServer oldMaster,
        ImmutableArray<ObservedServer> candidates, CancellationToken cancellationToken)
    {
        string? promoted = null;
        await TryUntilAsync(_options.Promotion, async () =>
        {
            await PauseAsync(oldMaster, cancellationToken);
            var replicas = await ReadAsync(candidates, cancellationToken);
            promoted = replicas.FirstOrDefault(replica => replica is { Problem: null, IsMaster: true })?.Endpoint;
            return promoted is not null;
        }, cancellationToken);
        return promoted
            ?? throw new TimeoutException($"no replica was promoted within {_options.Promotion.TotalSeconds:0} s");
    }

    private async Task FollowAsync(ObservedServer oldMaster, string promoted, CancellationToken cancellationToken)
    {
        ServerAddress.TryParse(promoted, out var address);
        await nodes.AskServerAsync(oldMaster.Endpoint, cancellationToken,
            "REPLICAOF", address.Host, address.Port.ToString(CultureInfo.InvariantCulture));
    }

    /// <summary>Waits until all servers follow the new master and all Sentinels report it.</summary>
    private async Task SettleAsync(
        ObservedSet before, ObservedServer oldMaster, string promoted, CancellationToken cancellationToken)
    {
        var seeds = before.Watching.Select(sentinel => sentinel.Endpoint).ToList();
        List<Diagnostic> problems = [];
        var isSettled = await TryUntilAsync(_options.Settling, async () =>
        {
            var now = await SentinelReader.ReadAsync(nodes, seeds, before.MasterName, cancellationToken);
            problems = [.. SentinelHealth.Check(now)
                .Where(finding => SentinelHealth.IsUnclear(finding) || finding.Is(SentinelErrors.ReplicaNotLinked))];
            var isPromotionKnown = now.Master?.RunId == now.Identity(promoted);
            var oldMasterFollows = now.Answering.Any(server => server.RunId == oldMaster.RunId && server.IsLinkUp);
            return isPromotionKnown && oldMasterFollows && problems.Count == 0;
        }, cancellationToken);
        if (isSettled)
            return;
        var stopped = ServerErrors.ChangeStopped.At(
            $"master \"{before.MasterName}\"",
            $"{promoted} was promoted, but not all servers follow it after {_options.Settling.TotalSeconds:0} s.",
            cause: problems.Count > 0 ? "The following errors say why." : "The old master's link isn't up.",
            remedy: "Check the set with redisinfra status, and run up again.");
        throw new SentinelStoppedException([stopped, .. problems]);
    }

    private Task<ObservedServer[]> ReadAsync(
        ImmutableArray<ObservedServer> servers, CancellationToken cancellationToken) => Task.WhenAll(
            servers.Select(server => SentinelReader.ReadServerAsync(nodes, server.Endpoint, cancellationToken)));

    private async Task<bool> TryResumeAsync(ObservedServer oldMaster)
    {
        try
        {
            await nodes.AskServerAsync(oldMaster.Endpoint, CancellationToken.None, "CLIENT", "UNPAUSE");
            return true;
        }
        catch (Exception exception) when (exception.IsRequestFailure())
        {
            return false; // The pause ends by itself.
        }
    }

    private async Task<bool> TryUntilAsync(
        TimeSpan timeout, Func<Task<bool>> isDone, CancellationToken cancellationToken)
    {
        var wait = new Wait("the next stage of the switchover", timeout, s_pollInterval, nodes.Time);
        return await wait.TryUntilAsync(isDone, cancellationToken);
    }
}
