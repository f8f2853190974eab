using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Contract.Pods;

namespace RedisInfra.Agent.Servers;

/// <summary>Logs and remembers a <see cref="StalePromotion"/> of this pod's server.</summary>
internal sealed class PromotionWatch(Pod pod)
{
    private StalePromotion _promotion = StalePromotion.None;

    /// <inheritdoc cref="HealthReport.StalePromotionAt"/>
    public DateTimeOffset? StalePromotionAt => _promotion.Recent(pod.Time.GetUtcNow());

    /// <inheritdoc cref="StalePromotion.AsReplica" path="/param"/>
    public void NoteReplica(bool hasCurrentLink, bool isCutOff) =>
        _promotion = _promotion.AsReplica(hasCurrentLink, isCutOff);

    public void NoteMaster()
    {
        var last = _promotion.At;
        _promotion = _promotion.AsMaster(pod.Time.GetUtcNow());
        if (_promotion.At != last)
            pod.Log.Write("stale-promotion", "this replica was promoted after it was cut off, and may lack writes");
    }
}
