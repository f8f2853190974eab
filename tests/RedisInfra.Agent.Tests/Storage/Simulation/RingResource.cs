using RedisInfra.Admin.Servers;
using RedisInfra.Admin.Twemproxy.Moving;
using RedisInfra.Admin.Twemproxy.Serving;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Ring;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Agent.Tests.Storage.Simulation;

/// <summary>
/// The Drain or the Topology of a pool during one <c>up</c>. It calls the real <see cref="RingSwitchover"/> as the
/// provider's RingDrainStrategy and RingTopologyStrategy do.
/// </summary>
/// <param name="oldSize">The size in the resource's state; null if the resource is new.</param>
internal sealed class RingResource(PoolDeployment pool, UpRun run, int size, int? oldSize)
    : IMemberConnector, IRingProxies
{
    private static readonly TimeSpan s_stopTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(500);

    private readonly PoolSpec _spec = pool.SpecOf(size);
    private readonly bool _isBlind = pool.World.Blinded.HasFlag(Guards.Membership);
    private string? _previewed;

    public bool CanReachAnnounced => true;

    /// <returns>Whether the preview shows steps of this resource.</returns>
    public async Task<bool> PreviewAsync(Func<RingView, bool> makesMove)
    {
        await using var connections = Connect();
        try
        {
            if (await LookAsync(connections) is { Steps.IsEmpty: false } view && makesMove(view) && !_isBlind)
                _previewed = view.Fingerprint;
        }
        catch (Exception exception) when (exception is DiagnosticException || exception.IsRequestFailure())
        {
            // A preview only warns.
        }

        return _previewed is not null;
    }

    public async Task<bool> HasDriftAsync()
    {
        await using var connections = Connect();
        return await LookAsync(connections) is { HasWork: true };
    }

    public async Task DrainAsync()
    {
        await using var connections = Connect();
        if (await LookAsync(connections) is not { } view)
            return;

        if (view.Steps.IsEmpty)
            await Switchover(connections).RefuseOtherThanShownAsync(view, _previewed, CancellationToken.None);
        else if (view.CanBegin)
            await RunAsync(connections, view);
        else if (Undeclared(view) is [_, ..] leaving)
            throw Refusal(TwemproxyErrors.CannotDrain, $"{Amounts.List(leaving)} would be removed.");
        else if (!view.IsInterrupted && !_isBlind)
            await RefuseBeforeNewShardsAsync(connections, view);
    }

    public async Task FormAsync()
    {
        await using var connections = Connect();
        var view = await LookAsync(connections);
        if (view is { CanBegin: true })
            await RunAsync(connections, view);
        else if (view is not null && Undeclared(view) is [_, ..] missing)
            throw Refusal(TwemproxyErrors.KeysOfAnotherRing, $"The pool is declared without {Amounts.List(missing)}.");
        else
            throw Refusal(ServerErrors.Unreachable, "Some shards can't be reached.");
    }

    public ValueTask<Stream> ConnectAsync(Member member, CancellationToken cancellationToken) =>
        pool.World.FindPod(member.Host) is RedisMember { Serves: true } shard
            ? new(new RedisStream(pool.World, run, shard))
            : throw new IOException("the connection was refused");

    public ValueTask<string?> GossipIpAsync(Member member, CancellationToken cancellationToken) => new(member.Host);

    public async Task StopAsync(CancellationToken cancellationToken)
    {
        var stopped = await Task.WhenAll(pool.Proxies.Select(proxy =>
            new Wait($"{proxy.Name} to stop", s_stopTimeout, s_pollInterval, run.Time).TryUntilAsync(
                async () => await FollowShardsAsync(proxy, isClosed: true) || proxy.IsAbsent, cancellationToken)));
        if (stopped.Contains(false))
            throw new UnreachableException(TwemproxyErrors.ProxyNotStopped.At(_spec.Where));
    }

    public async Task StartAsync(CancellationToken cancellationToken)
    {
        var running = pool.Proxies.Where(proxy => !proxy.IsAbsent);
        var started = await Task.WhenAll(running.Select(proxy => FollowShardsAsync(proxy, isClosed: false)));
        if (started.Length > 0 && !started.Contains(true))
            throw new UnreachableException(ServerErrors.ChangeStopped.At(_spec.Where));
    }

    private async Task<bool> FollowShardsAsync(ProxyPod proxy, bool isClosed)
    {
        var reply = await run.CallAsync(proxy, new AgentCall.FollowShards(_spec.Ring.Name, isClosed));
        return reply?.Outcome == AgentOutcome.Done;
    }

    private ClusterConnections Connect() =>
        new(this, new(), _isBlind && pool.World.WasDestroyed ? new StoppedCalendar(run.Time) : run.Time);

    private RingSwitchover Switchover(ClusterConnections connections) =>
        new(connections, this, _spec.Where, _spec.Ring);

    private async Task<RingView?> LookAsync(ClusterConnections connections)
    {
        var known = pool.SpecOf(Math.Max(size, oldSize ?? 0)).Shards.Where(HasPod).ToList();
        if (known.Count == 0)
            return null;

        var previous = oldSize is { } old ? pool.SpecOf(_isBlind ? Math.Max(size, old) : old).Ring : null;
        return await Switchover(connections).LookAsync(known, previous, CancellationToken.None, HasPod);
    }

    private bool HasPod(RingServer shard) => pool.World.FindPod(shard.Host) is { IsAbsent: false };

    private async Task RunAsync(ClusterConnections connections, RingView view)
    {
        var steps = string.Join(", ", view.Steps.Select(step => step.GetType().Name).DefaultIfEmpty("no steps"));
        pool.World.Log($"the ring in the phase {view.Phase}: {steps}");
        var options = new RingMoveOptions { ExpectedFingerprint = _previewed };
        await Switchover(connections).RunAsync(view, this, options, CancellationToken.None);
    }

    private async Task RefuseBeforeNewShardsAsync(ClusterConnections connections, RingView view)
    {
        var check = new RingChangeCheck(connections, _spec.Where, view);
        var timing = new RingMoveTiming(IsAfterRollout: true, DeclaredMaxMemory: 0);
        foreach (var move in view.Steps.OfType<RingChangeStep.Move>())
        {
            var verdict = await check.CheckAsync(move, RingMoveMode.Exact, timing, CancellationToken.None);
            if (verdict.RefusalsWith(new(run.Consent, Change: "")) is { IsEmpty: false } refusals)
                throw new DiagnosticException(refusals);
        }
    }

    private List<string> Undeclared(RingView view) =>
    [
        .. view.Steps.SelectMany(RingChangePlanner.Rings).SelectMany(ring => ring.Servers)
            .Select(server => server.Name).Except(_spec.Pods),
    ];

    private DiagnosticException Refusal(DiagnosticDescriptor error, string text) => new(error.At(_spec.Where, text));

    /// <summary>Without a date, fences count from 1, so a destroyed pool's fences have higher generations.</summary>
    private sealed class StoppedCalendar(TimeProvider time) : TimeProvider
    {
        public override long TimestampFrequency => time.TimestampFrequency;

        public override DateTimeOffset GetUtcNow() => DateTimeOffset.UnixEpoch;

        public override long GetTimestamp() => time.GetTimestamp();

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
            time.CreateTimer(callback, state, dueTime, period);
    }
}
