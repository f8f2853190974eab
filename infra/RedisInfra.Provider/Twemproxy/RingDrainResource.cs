using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Admin.Twemproxy.Serving;
using RedisInfra.Model.Changes;
using RedisInfra.Model.Diagnostics;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Twemproxy;

/// <summary>
/// redisinfra:index:RingDrain: runs before the shards' workload changes. When all shards of the declared ring exist
/// already, it moves the keys and switches the proxies, so that no key is lost with a removed shard. Its output is the
/// number of shards for the workload.
/// </summary>
internal sealed class RingDrainResource(ProviderEnvironment environment, EngineLog log)
    : Resource<Components.RingDrain, RingInputs>
{
    private readonly RingWork _work = new(environment, log, ObjectSchema.Of<Components.RingDrain>());

    protected override async Task<PropertyBag> CheckAsync(
        CheckRequest request, RingInputs? inputs, List<CheckFailure> failures, CancellationToken cancellationToken)
    {
        if (inputs is not null && Read(request.OldInputs) is { } old)
            await CompareAsync(request.Urn, old, inputs, failures);
        return request.NewInputs;
    }

    protected override IEnumerable<(string Name, PropertyValue Value)> Expect(PropertyBag bag, RingInputs? inputs) =>
        inputs is null ? [] : [("shards", new PropertyValue(inputs.Ring.Servers.Length))];

    protected override Task PreviewAsync(Change<RingInputs> change, CancellationToken cancellationToken) =>
        _work.PreviewAsync(change, cancellationToken);

    protected override async Task RunAsync(Change<RingInputs> change, CancellationToken cancellationToken)
    {
        var (inputs, old) = (change.Inputs, change.Old);
        await using var session = await RingSession.OpenAsync(
            environment, inputs, old, inputs.Access, Timeouts.Make, cancellationToken);
        if (await _work.LookAsync(session, inputs, old, cancellationToken) is not { } view)
            return;
        if (view.Steps.IsEmpty)
            await _work.RefuseSkippedMoveAsync(change, session, view, cancellationToken);
        else if (view.CanBegin)
            await _work.RunAsync(change, session, view, cancellationToken);
        else
            RefuseLoss(inputs, view);
    }

    protected override Task RemoveAsync(Urn urn, RingInputs inputs, CancellationToken cancellationToken) =>
        new ClaimKeeper(environment, log).EndAsync(
            urn, inputs.Where, inputs.Kubernetes, inputs.Shards, cancellationToken);

    /// <summary>Refuses to remove shards whose keys can't be moved first.</summary>
    private static void RefuseLoss(RingInputs inputs, RingView view)
    {
        var stays = inputs.Ring.Servers.Select(server => server.Name).ToHashSet();
        var needed = view.Steps.SelectMany(RingChangePlanner.Rings).SelectMany(ring => ring.Servers)
            .Select(server => server.Name).ToHashSet();
        if (needed.IsSubsetOf(stays))
            return;
        var missing = needed.Except(view.Standing).Order(StringComparer.Ordinal);
        throw new InvalidOperationException(new Diagnostic("RI3467", inputs.Where,
            $"{Amounts.List(needed.Except(stays).Order(StringComparer.Ordinal))} would be removed, "
                + $"and {Amounts.List(missing)} can't be reached",
            "the keys of removed shards must be moved first",
            "Start the missing shards, or declare them again, and run up").ToString());
    }

    /// <summary>
    /// Refuses to give replicas to existing shards, or to take them away: other pods would serve these shards, and they
    /// start empty.
    /// </summary>
    private static void RefuseOtherServers(RingInputs old, RingInputs desired, List<CheckFailure> failures)
    {
        var others = desired.Ring.Servers.Select(server => server.Name)
            .Where(name => old.Ring.Servers.Any(server => server.Name == name)
                && old.Members.ContainsKey(name) != desired.Members.ContainsKey(name)).ToList();
        if (others.Count == 0)
            return;
        failures.Add(new CheckFailure("members", new Diagnostic(
            "RI3469", desired.Where,
            $"{Amounts.List(others)} would have {(desired.Members.IsEmpty ? "no " : "")}replicas",
            "then other pods serve these shards, and they start without the keys",
            $"Declare another pool and let clients write to it. {DestructiveAdvice.RemapRing(Amounts.List(others))}")
            .ToString()));
    }

    private async Task CompareAsync(Urn urn, RingInputs old, RingInputs desired, List<CheckFailure> failures)
    {
        if (desired.OnChange != "remap")
            RefuseOtherServers(old, desired, failures);
        var differences = RingForecast.Differences(old.Ring, desired.Ring);
        if (differences.IsEmpty || desired.OnChange == "move")
            return;
        var what = string.Join("; ", differences);
        if (desired.OnChange == "refuse")
        {
            failures.Add(new CheckFailure("servers", new Diagnostic(
                "RI3461", desired.Where, what,
                $"{RingForecast.Share(old.Ring, desired.Ring)} would belong to other shards, "
                + "and onRingChange is refuse",
                "Leave the ring as it is, or set onRingChange to move").ToString()));
            return;
        }

        await log.WarnAsync(urn, EffectKind.DataLoss, new Diagnostic(
            "RI3462", desired.Where, what,
            $"{RingForecast.Share(old.Ring, desired.Ring)} will belong to other shards, and they aren't moved there",
            "Nothing has to be done for a cache: they are written again. Set onRingChange to move to keep them",
            Severity.Warning).ToString());
    }
}
