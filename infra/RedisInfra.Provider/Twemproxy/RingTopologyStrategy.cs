using Pulumi.Experimental.Provider;
using RedisInfra.Admin.Twemproxy.Serving;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Twemproxy;

/// <summary>
/// The Topology of a twemproxy pool: runs after the shards' workload has changed and before the proxies' workload
/// changes. It makes the moves that need new shards, and records in all shards which ring is served.
/// </summary>
internal sealed class RingTopologyStrategy(ProviderEnvironment environment, EngineLog log)
    : TopologyStrategy<Components.Topology, PoolSpec>
{
    private readonly RingWork _work = new(environment, log, isDrain: false);

    /// <summary>
    /// Reports work when another ring is served than the declared one, or when a shard has lost its record of the ring
    /// with its disk.
    /// </summary>
    protected override async Task<bool> HasDriftedAsync(
        DiffRequest request, RingInputs inputs, CancellationToken cancellationToken)
    {
        if (!inputs.Spec.HasProxies)
            return false;

        await using var session = await RingSession.OpenAsync(
            environment, inputs, inputs, inputs.Access, Timeouts.Read, cancellationToken);
        if (await RingWork.FindMissingAsync(session, inputs, cancellationToken) is [_, ..] notChecked)
        {
            await log.UncheckedAsync(request.Urn, "the state", notChecked);
            return true;
        }

        try
        {
            var view = await _work.ObserveAsync(session, inputs, inputs, cancellationToken);
            return view is { HasWork: true };
        }
        catch (DiagnosticException refused) when (refused is not UnreachableException)
        {
            // Only warn, because the update may repair the shards before it reaches this resource. If it doesn't, this
            // resource refuses the update.
            await log.DriftAsync(request.Urn, refused.Diagnostics);
            return true;
        }
    }

    protected override Task PreviewAsync(Change<RingInputs> change, CancellationToken cancellationToken) =>
        change.IsNew || !change.Inputs.Spec.HasProxies
            ? Task.CompletedTask
            : _work.PreviewAsync(change, cancellationToken);

    protected override async Task RunAsync(Change<RingInputs> change, CancellationToken cancellationToken)
    {
        var inputs = change.Inputs;
        if (!inputs.Spec.HasProxies)
            return;

        await using var session = await RingSession.OpenAsync(
            environment, inputs, change.OldInputs, inputs.Access, Timeouts.Update, cancellationToken);
        var view = await _work.ObserveAsync(session, inputs, change.OldInputs, cancellationToken);
        if (view is not { CanBegin: true })
            throw new DiagnosticException(Missing(inputs, view));
        await _work.RunAsync(change, session, view, cancellationToken);
    }

    private static Diagnostic Missing(RingInputs inputs, RingView? view)
    {
        var missing = (view?.Steps ?? []).SelectMany(RingChangePlanner.Rings).SelectMany(ring => ring.Servers)
            .Select(server => server.Name).Union(inputs.Spec.Pods)
            .Where(shard => view?.ExistingServerNames.Contains(shard) is not true).ToList();
        var undeclared = missing.Except(inputs.Spec.Pods).ToList();
        if (undeclared.Count == 0)
            return ServerErrors.Unreachable.At(inputs.Where, $"{Amounts.List(missing)} can't be reached.");

        // The PVCs of a destroyed pool were kept, and it is declared again with fewer shards.
        return TwemproxyErrors.KeysOfAnotherRing.At(
            inputs.Where,
            $"The pool is declared without {Amounts.List(undeclared)}.",
            cause: "The data on its volumes was written with these shards.");
    }
}
