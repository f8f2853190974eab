using Pulumi;
using Pulumi.Experimental.Provider;
using RedisInfra.Admin.Twemproxy.Serving;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Provider.Placement;
using RedisInfra.Provider.Removal;
using RedisInfra.Provider.Rollout;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Twemproxy;

/// <summary>
/// The Drain of a twemproxy pool. When all shards of the declared ring exist already, it moves the keys and switches
/// the proxies, so that no key is lost with a removed shard.
/// </summary>
internal sealed class RingDrainStrategy(ProviderEnvironment environment, EngineLog log)
    : DrainStrategy<PoolSpec>(environment, log)
{
    private readonly RingWork _work = new(environment, log, isDrain: true);

    /// <summary>
    /// An update needs an answer from every shard. More memory or a consent code may be what a shard needs to start, so
    /// they don't cause an update. Neither do labels, which a pipeline may change in every run.
    /// </summary>
    protected override PropertyBag ComparedIn(PropertyBag inputs) =>
        KubernetesSettings.WithoutLabels(base.ComparedIn(inputs)).Remove("maxMemory");

    protected override IEnumerable<string> PodsOf(PoolSpec spec) => spec.ServerPods;

    protected override IEnumerable<string> LeavingPods(PoolSpec old, PoolSpec declared) => old.PodsRemovedBy(declared);

    protected override async Task<PropertyBag> CheckAsync(
        CheckRequest request, RingInputs? inputs, List<CheckFailure> failures, CancellationToken cancellationToken)
    {
        if (inputs is { Spec.HasProxies: true } && Read(request.OldInputs) is { } old)
            await CompareAsync(request.Urn, old, inputs, failures);
        return request.NewInputs;
    }

    protected override async Task PreviewDrainAsync(Change<RingInputs> change, CancellationToken cancellationToken)
    {
        change = WithChangeId(change);
        if (!change.Inputs.Spec.HasProxies)
        {
            await PreviewWithoutProxiesAsync(change, cancellationToken);
            return;
        }

        await RefuseAbsentPodsAsync(change, cancellationToken);
        await _work.PreviewAsync(change, cancellationToken);
    }

    protected override async Task DrainAsync(Change<RingInputs> change, CancellationToken cancellationToken)
    {
        change = WithChangeId(change);
        var inputs = change.Inputs;
        if (!inputs.Spec.HasProxies)
        {
            await LeavingKeys.RefuseAsync(Environment, change, cancellationToken);
            return;
        }

        var old = change.OldInputs;
        await RefuseAbsentPodsAsync(change, cancellationToken);
        await using var session = await RingSession.OpenAsync(
            Environment, inputs, old, inputs.Access, Timeouts.Update, cancellationToken);
        if (await _work.ObserveAsync(session, inputs, old, cancellationToken) is not { } view)
            return;
        if (view.Steps.IsEmpty)
        {
            await _work.RefuseSkippedMoveAsync(change, session, view, cancellationToken);
        }
        else if (view.CanBegin)
        {
            await _work.RunAsync(change, session, view, cancellationToken);
        }
        else
        {
            RefuseLoss(inputs, view);
            await _work.RefuseBeforeNewShardsAsync(change, session, view, cancellationToken);
        }
    }

    private async Task PreviewWithoutProxiesAsync(Change<RingInputs> change, CancellationToken cancellationToken)
    {
        var allowed = await Environment.AskAsync(
            Timeouts.Plan, deadline => LeavingKeys.RefuseAsync(Environment, change, deadline),
            why => Log.UncheckedAsync(change.Urn, "the servers that leave", why), cancellationToken);
        if (allowed is not null)
            await Log.WarnAsync(change.Urn, EffectKind.DataLoss, DataCheckResource.Describe(allowed));
    }

    private static Change<RingInputs> WithChangeId(Change<RingInputs> change)
    {
        var ring = change.Inputs.Spec.Ring;
        var isSameRing = change.OldInputs is { } old && RingForecast.Differences(old.Spec.Ring, ring).IsEmpty;
        var id = RingChangeId.Record(change, RingMoveText.Format(ring, ring), isSameRing);
        return change with { Inputs = change.Inputs with { ChangeId = id } };
    }

    /// <summary>
    /// Refuses to begin a change of the ring while a server or a proxy is absent. A move that has begun may go on,
    /// because only the next run opens the fences that an interrupted run has closed.
    /// </summary>
    private async Task RefuseAbsentPodsAsync(Change<RingInputs> change, CancellationToken cancellationToken)
    {
        var inputs = change.Inputs;
        if (change.OldInputs is not { } old || RingForecast.Differences(old.Spec.Ring, inputs.Spec.Ring).IsEmpty)
            return;

        var members = old.Spec.Members.Values.SelectMany(shard => shard).Select(member => member.Name);
        var servers = await NodeGuard.For(Environment, inputs).FindAsync(cancellationToken);
        var proxyNodes = new NodeGuard(Environment, inputs.Kubernetes, inputs.Where) { Selector = old.Spec.Proxies };
        var proxies = await proxyNodes.FindAsync(cancellationToken);
        var absent = servers.Among(old.Spec.Pods.Concat(members)).UnionBy(proxies, pod => pod.Name).ToList();
        if (absent.Count == 0 || await HasBegunAsync(inputs, old, cancellationToken))
            return;

        throw new DiagnosticException(absent.Refusal(
            inputs.Where, "The ring changes, and every server and every proxy has to take part in the switch."));
    }

    private Task<bool> HasBegunAsync(RingInputs inputs, RingInputs old, CancellationToken cancellationToken) =>
        Environment.AskAsync(
            Timeouts.Plan,
            async deadline =>
            {
                await using var session = await RingSession.OpenAsync(
                    Environment, inputs, old, inputs.Access, Timeouts.Preview, deadline);
                var view = await _work.ObserveAsync(session, inputs, old, deadline);
                return view is { IsInterrupted: true };
            },
            cancellationToken);

    /// <summary>Refuses to remove shards whose keys can't be moved first.</summary>
    private static void RefuseLoss(RingInputs inputs, RingView view)
    {
        var staying = inputs.Spec.Shards.Select(server => server.Name).ToHashSet();
        var needed = view.Steps.SelectMany(RingChangePlanner.Rings).SelectMany(ring => ring.Servers)
            .Select(server => server.Name).ToHashSet();
        if (needed.IsSubsetOf(staying))
            return;
        var missing = Amounts.List(needed.Except(view.ExistingServerNames).Order(StringComparer.Ordinal));
        var leaving = Amounts.List(needed.Except(staying).Order(StringComparer.Ordinal));
        throw new DiagnosticException(TwemproxyErrors.CannotDrain.At(
            inputs.Where, $"{leaving} would be removed, and {missing} can't be reached."));
    }

    /// <summary>
    /// Refuses to change existing shards from no replicas to replicas, or the reverse: different pods would then serve
    /// these shards, and those pods start empty.
    /// </summary>
    private static void RefuseOtherServers(RingInputs old, RingInputs desired, List<CheckFailure> failures)
    {
        var others = desired.Spec.Shards.Select(server => server.Name)
            .Where(name => old.Spec.Shards.Any(server => server.Name == name)
                && old.Spec.Members.ContainsKey(name) != desired.Spec.Members.ContainsKey(name)).ToList();
        if (others.Count == 0)
            return;
        var names = Amounts.List(others);
        var change = desired.Spec.Members.IsEmpty ? "lose all replicas" : "get replicas";
        var refusal = TwemproxyErrors.ShardsChangePods.At(
            desired.Where,
            $"{names} would {change}.",
            remedy: $"Declare another pool, and let clients write to it. {DestructiveAdvice.RemapRing(names)}.");
        failures.Add(new CheckFailure("", refusal.ToString()));
    }

    private async Task CompareAsync(Urn urn, RingInputs old, RingInputs desired, List<CheckFailure> failures)
    {
        if (desired.Spec.OnChange != RingChangePolicy.Remap)
            RefuseOtherServers(old, desired, failures);
        var differences = RingForecast.Differences(old.Spec.Ring, desired.Spec.Ring);
        if (differences.IsEmpty || desired.Spec.OnChange == RingChangePolicy.Move)
            return;
        var text = $"The ring changes: {string.Join("; ", differences)}.";
        var share = RingForecast.Share(old.Spec.Ring, desired.Spec.Ring);
        if (desired.Spec.OnChange == RingChangePolicy.Refuse)
        {
            var refusal = TwemproxyErrors.RingChangeRefused.At(
                desired.Where, text, cause: $"Then {share} would belong to other shards, and onRingChange is refuse.",
                remedy: "Leave the ring as it is, or set onRingChange to move.");
            failures.Add(new CheckFailure("", refusal.ToString()));
            return;
        }

        var warning = TwemproxyErrors.RingRemapped.At(
            desired.Where, text, cause: $"Then {share} belong to other shards, and they aren't moved there.");
        await Log.WarnAsync(urn, EffectKind.DataLoss, warning.ToString());
    }
}
