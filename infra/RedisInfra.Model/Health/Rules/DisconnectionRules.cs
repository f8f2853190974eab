using RedisInfra.Contract.Pods;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Health.Rules;

/// <summary>
/// No server has closed connections because of their buffers. Without twemproxy, that only affects the clients with the
/// largest buffers, so it is only a note.
/// </summary>
internal static class DisconnectionRules
{
    public static IEnumerable<Finding> Find(HealthContext context) =>
        context.Observation.Topologies.OfType<ObservedTopology.Pool>().Any()
            ? FindDisconnectedProxies(context.WorkingPods)
            : context.WorkingPods.Select(FindEvictedClients).OfType<Finding>();

    private static Finding? FindEvictedClients(ObservedPod pod)
    {
        if (pod.Agent?.Health is not { RecentClientEvictions: > 0 and var evictions })
            return null;
        var text = $"The server has evicted {Amounts.Count(evictions, "client")} within "
            + $"{Amounts.About(HealthReport.SyncWindow)} at its maxmemory-clients.";
        var message = HealthErrors.BuffersTooLarge.At(
            "", text, cause: "Its log has their addresses, in the lines with \"Evicting client\".",
            remedy: "Send smaller values and pipelines, or raise resources.memory.");
        return new(HealthLevel.Ok, message) { Subjects = [pod.Name] };
    }

    private static IEnumerable<Finding> FindDisconnectedProxies(IEnumerable<ObservedPod> pods)
    {
        foreach (var pod in pods)
        {
            var health = pod.Agent?.Health ?? new();
            // Redis also counts a replica that it disconnects, which then needs a full sync. It never evicts a replica.
            var atBufferLimit = Math.Max(0, health.RecentBufferDisconnections - health.RecentFullSyncs);
            var closed = atBufferLimit + health.RecentClientEvictions;
            if (closed == 0)
                continue;
            var text = $"The shard has closed {Amounts.Count(closed, "connection")} within "
                + $"{Amounts.About(HealthReport.SyncWindow)} at its client-output-buffer-limit or maxmemory-clients.";
            yield return Finding.About(pod.Name, HealthLevel.AtRisk, HealthErrors.BuffersTooLarge, text);
        }
    }
}
