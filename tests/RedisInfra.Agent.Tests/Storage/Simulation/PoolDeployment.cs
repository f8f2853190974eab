using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Twemproxy;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Agent.Tests.Storage.Simulation;

/// <summary>A twemproxy pool with shards without replicas, and two proxies.</summary>
internal sealed class PoolDeployment : Deployment
{
    private readonly RingDistribution _distribution;
    private readonly RedisMember[] _shards;
    private readonly Dictionary<int, KeyRing> _keyRings = [];
    private int? _topologySize;
    private int? _proxiesSize;

    /// <summary>The size of the ring that was last in use, which the person also remembers after a destroy.</summary>
    private int? _formerSize;

    public PoolDeployment(LifecycleWorld world, string @namespace) : base(world, @namespace)
    {
        _distribution = world.Seed % 8 == 0 ? RingDistribution.Ketama : RingDistribution.Modula;
        _shards = [.. Sizes.Select(size => new RedisMember(this, size - 1) { ForeignFence = CreateForeignFence })];
        Proxies = [new(this, 0), new(this, 1)];
        Pods = [.. _shards, .. Proxies];
    }

    public IReadOnlyList<ProxyPod> Proxies { get; }

    public override IReadOnlyList<int> Sizes { get; } = [1, 2, 3, 4];

    public override IReadOnlyList<MemberPod> Members => _shards;

    public override IEnumerable<ManagedPod> Pods { get; }

    public override int LongestUp => 250;

    public override bool IsSwitching => _shards.Any(shard => shard.Connections.Exists(open => open.IsTracking));

    public PoolSpec SpecOf(int size) => new(
        $"{Name}/main",
        [.. _shards.Take(size).Select(shard => new RingServer(shard.Name, shard.Host, PodLayout.ServerPort, 1))],
        RingHash.Murmur,
        _distribution,
        RingChangePolicy.Move,
        Proxies: "");

    /// <summary>The pool's rings only differ in their sizes, and computing a ring takes long.</summary>
    public KeyRing KeyRingOf(RingPool ring)
    {
        if (!_keyRings.TryGetValue(ring.Servers.Length, out var known))
            _keyRings[ring.Servers.Length] = known = new(ring);
        return known;
    }

    public void CheckOneRing()
    {
        if (Proxies is [{ Ring: { } first }, { Ring: { } second }] && !RingChangePlanner.Same(first, second))
            World.Fail($"two rings are in use, with {first.Servers.Length} and {second.Servers.Length} shards");
    }

    public override MemberPod? Route(string key) => World.Pick(Proxies).Route(key);

    public override async Task UpAsync(UpRun run, int size)
    {
        if (size > _topologySize && _topologySize == DrainSize)
            World.Log($"the shards grow from {_topologySize} to {size}");
        var drains = DrainSize != size;
        var drain = new RingResource(this, run, size, DrainSize);
        var topology = new RingResource(this, run, size, _topologySize);
        var isShown = drains && await drain.PreviewAsync(view => view.CanBegin);
        if (_topologySize is not null)
            await topology.PreviewAsync(view => !view.CanBegin || !isShown);

        if (drains)
            await drain.DrainAsync();
        await run.StepAsync();
        DrainSize = size;
        await CheckFoldersAsync(run, size);
        await ScaleAsync(run, size);
        if (_topologySize != size || await topology.HasDriftAsync())
            await topology.FormAsync();
        await run.StepAsync();
        _topologySize = size;
        _formerSize = size;
        await RollOutProxiesAsync(run, size);
    }

    public override Task DestroyAsync()
    {
        _topologySize = null;
        _proxiesSize = null;
        return base.DestroyAsync();
    }

    public override Task<ObservedTopology?> ObserveAsync(int size)
    {
        var spec = SpecOf(size);
        var read = RedisStream.Decode(ServerMarker.Fence.Read.Encoded).Single();
        var answers = _shards.Take(size).Select(shard => shard.Serves
            ? new ShardAnswer(shard.Name) { Fence = FenceIn(shard.Execute(read)) }
            : new ShardAnswer(shard.Name) { Failure = "it doesn't run" });
        return Task.FromResult<ObservedTopology?>(new ObservedTopology.Pool(spec, [.. answers]));

        RingFence? FenceIn(RespValue reply) => RingFenceText.Read(spec.Ring.Name, ServerMarker.TextOf(reply)).Value;
    }

    /// <summary>The person only adopts the files of shards that are about to join a pool that serves.</summary>
    public override bool MayAdopt(Diagnostic refusal) =>
        _topologySize is not null && NamedIn(refusal).All(shard => shard.Ordinal >= _topologySize && !shard.IsDeclared);

    public override int? FollowAdvice(Diagnostic? finding, int size)
    {
        var hasUnreadyShard = _shards.Any(shard => shard is { IsDeclared: true, IsReady: false });
        if (hasUnreadyShard && finding?.Remedy.Contains("with the previous ring", StringComparison.Ordinal) is true)
            return DrainSize;

        DiagnosticDescriptor[] transient =
        [
            ServerErrors.ChangeStopped, TwemproxyErrors.ProxyNotStopped,
            ServerErrors.Unreachable, ServerErrors.PlanOutdated,
        ];
        if (finding is null || transient.Any(finding.Is))
            return size;

        var named = NamedIn(finding);
        // "Declare the ring that the pool had", or "declare them again".
        if (finding.Is(TwemproxyErrors.KeysOfAnotherRing) || finding.Is(TwemproxyErrors.CannotDrain))
            return named.Count > 0 ? named[^1].Ordinal + 1 : _formerSize;

        var hasOldFiles = finding.Is(TwemproxyErrors.NewShardHasKeys) || finding.Is(TwemproxyErrors.ConflictingRecords);
        if (!hasOldFiles || named.Count == 0)
            return null;

        // "The shard has never served this pool." If it has, the oracle finds the loss.
        World.Log($"the person empties {named[0].Name}");
        if (named[0].Serves)
            named[0].Flush();
        return size;
    }

    private List<RedisMember> NamedIn(Diagnostic finding) =>
        [.. _shards.Where(shard => finding.Text.Contains(shard.Name, StringComparison.Ordinal))];

    /// <summary>The Deployment of the proxies replaces one pod after the other, also if up is killed.</summary>
    private async Task RollOutProxiesAsync(UpRun run, int size)
    {
        await run.StepAsync();
        var replacedAt = World.Now;
        foreach (var proxy in Proxies.Where(_ => _proxiesSize != size))
        {
            proxy.Declare(SpecOf(size).Ring);
            proxy.SetDeclared(true);
            if (proxy.IsAbsent)
                continue;

            replacedAt += World.Between(1, 1_000);
            World.Agenda.At(replacedAt * 1_000, proxy.Delete);
        }

        _proxiesSize = size;
        await run.UntilAsync("the proxies", () => World.Now > replacedAt && Proxies.All(proxy => proxy.IsReady));
    }

    /// <summary>The other pool has changed its ring later than this one ever will.</summary>
    private RespCommand CreateForeignFence()
    {
        var fence = new RingFence(int.MaxValue, IsClosed: false, SpecOf(World.Pick(Sizes)).Ring, Other: null);
        return ServerMarker.Fence.Write(RingFenceText.Format(fence));
    }
}
