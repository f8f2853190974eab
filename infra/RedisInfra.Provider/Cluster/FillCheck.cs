using Pulumi;
using RedisInfra.Admin.Cluster.Removal;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Cluster;

/// <summary>
/// Finds out whether a cluster that is balanced by bytes needs an update although its declaration hasn't changed. An
/// uneven fill isn't drift, so this is part of the check of the inputs, which a refresh doesn't run.
/// </summary>
internal sealed class FillCheck(ProviderEnvironment environment, EngineLog log)
{
    public async Task<bool> HasWorkAsync(Urn urn, ClusterInputs inputs, CancellationToken cancellationToken)
    {
        var shown = ShownMoves.OfTopology(environment, urn, inputs);
        if (inputs.Spec.Balance != SlotBalance.Bytes || environment.IgnoresFill || shown.AreRuledOut)
            return false;
        return await environment.AskAsync(
            Timeouts.Plan, deadline => ObserveAsync(urn, inputs, shown.Saved, deadline),
            why => log.UncheckedAsync(urn, "the fill of its shards", why), cancellationToken);
    }

    private async Task<bool> ObserveAsync(
        Urn urn, ClusterInputs inputs, SlotTarget? saved, CancellationToken cancellationToken)
    {
        await using var session = await TopologySession.OpenAsync(
            environment, inputs, Timeouts.Read, cancellationToken);
        var observed = await session.Connections.ObserveAsync(inputs.Spec.Desired, cancellationToken);
        if (saved is not null)
            return saved.HasMovesLeft(observed.SlotsOfShards);
        // The search for drift reports members that are missing.
        if (observed.Unreachable.Any() || observed.ClaimedSlots.IsEmpty)
            return false;

        var request = new RebalanceRequest(inputs.Spec.Desired) { Balance = SlotBalance.Bytes };
        var plan = await ScaleForecast.PlanAsync(session.Connections, request, [], observed, cancellationToken);
        foreach (var warning in Excerpt.Merge((plan as RebalanceResult.Balanced)?.Warnings ?? []))
            await log.InfoAsync(urn, warning.ToString());
        return plan is RebalanceResult.Steps;
    }
}
