using RedisInfra.Contract.Rollout;
using RedisInfra.Contract.Twemproxy;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Provider.Rollout;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Twemproxy;

/// <summary>
/// The Drain of proxies in front of servers that they don't own. It connects to nothing, and only lets the ring change
/// with consent.
/// </summary>
internal sealed class ProxyRingStrategy(EngineLog log) : TopologyStrategy<Components.Drain, ProxyRingSpec>
{
    protected override PropertyBag ComparedIn(PropertyBag inputs) => inputs.Remove("allowDataLoss");

    protected override Task PreviewAsync(
        Change<TopologyInputs<ProxyRingSpec>> change, CancellationToken cancellationToken) =>
        RunAsync(change, cancellationToken);

    protected override async Task RunAsync(
        Change<TopologyInputs<ProxyRingSpec>> change, CancellationToken cancellationToken)
    {
        var spec = change.Inputs.Spec;
        var loss = change.OldInputs is { } old ? spec.LossSince(old.Spec) : null;
        var id = RingChangeId.Record(change, RingFenceText.Lines(spec.Ring), isSameRing: loss is null);
        if (loss is null)
            return;
        if (new Consent(change.Inputs.AllowDataLoss ?? "", id).Refusal(loss) is { } refusal)
            throw new DiagnosticException(refusal);
        await log.WarnAsync(change.Urn, EffectKind.DataLoss, DataCheckResource.Describe(loss));
    }
}
