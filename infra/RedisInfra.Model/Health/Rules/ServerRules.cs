using RedisInfra.Contract.Pods;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Servers;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Health.Rules;

/// <summary>What an agent reports that will stop its server, or cost data, if nobody acts.</summary>
internal static class ServerRules
{
    private const int NearlyFullPercent = 90;

    /// <summary>A disk with less room is nearly full if it is also above <see cref="NearlyFullPercent"/>.</summary>
    private const long AmpleFreeBytes = 2L << 30;

    /// <summary>A new replica needs one full sync, and a restart or a failover may cause another.</summary>
    private const int ExpectedFullSyncsPerReplica = 2;

    public static IEnumerable<Finding> Find(HealthContext context) => context.WorkingPods.SelectMany(FindRisks);

    private static IEnumerable<Finding> FindRisks(ObservedPod pod)
    {
        if (pod.Agent?.Health is not { } health)
            yield break;

        foreach (var change in pod.ManualChanges)
        {
            var isHarmless = pod.IsDataServer && ManualChangeRules.IsHarmless(change);
            var level = isHarmless ? HealthLevel.Ok : HealthLevel.AtRisk;
            yield return new(level, ManualChangeRules.Warning(change, pods: "")) { Subjects = [pod.Name] };
        }

        var info = pod.ReadInfo();
        if (health.Disk is { } disk && IsNearlyFull(disk, info))
        {
            var text = $"Only {Amounts.Bytes(disk.FreeBytes)} of {Amounts.Bytes(disk.TotalBytes)} are free.";
            yield return Risk(HealthErrors.DiskFull, text);
        }

        if (health.DiskError is { } error)
        {
            var text = $"The server couldn't be checked completely: {error.TrimEnd('.')}.";
            yield return Finding.About(pod.Name, HealthLevel.Unknown, HealthErrors.ServerUnchecked, text);
        }

        if (health.RecentKills > 0)
        {
            var count = Amounts.Count(health.RecentKills, "time");
            yield return Risk(
                HealthErrors.ProxyKilled,
                $"The proxy has ended {count} within {Amounts.About(HealthReport.KillWindow)}. The last time, it "
                + $"{health.LastKill}.");
        }

        if (health.SharesFiles)
            yield return Finding.About(pod.Name, HealthLevel.AtRisk, HealthErrors.FilesShared);
        if (health.RenamedCommands is { } commands)
            yield return Risk(HealthErrors.CommandsRenamed, $"The Sentinel's rename-command differs for {commands}.");

        // This is only a note: the loss is over, and nothing that the user does would end the finding.
        if (health.LostWrites is { } loss)
        {
            var text = $"A failover has lost writes: {loss.Reason}.";
            yield return Finding.About(pod.Name, HealthLevel.Ok, HealthErrors.WritesLost, text);
        }

        foreach (var finding in MemoryGuardFindings.Check(pod.Name, health))
            yield return finding;

        if (health.FoldersSetAside is { } folders)
        {
            var text = $"The server has set files aside in {folders}.";
            yield return Finding.About(pod.Name, HealthLevel.Ok, ZookeeperErrors.FilesSetAside, text);
        }

        if (info is null)
            yield break;
        foreach (var finding in FindRisksInInfo(pod.Name, health, info))
            yield return finding;

        Finding Risk(DiagnosticDescriptor error, string text) =>
            Finding.About(pod.Name, HealthLevel.AtRisk, error, text);
    }

    private static IEnumerable<Finding> FindRisksInInfo(string pod, HealthReport health, InfoText info)
    {
        var connections = info.Number("connected_clients") + info.Number("cluster_connections");
        if (IsNearlyFull(connections, info.Number("maxclients")))
        {
            var text = $"The server has {connections} of {info.Number("maxclients")} connections (maxclients).";
            yield return Finding.About(pod, HealthLevel.AtRisk, HealthErrors.TooManyClients, text);
        }

        if (health.HasLostFiles)
            yield return Finding.About(pod, HealthLevel.AtRisk, HealthErrors.FilesLost);
        else if (ServerFailures.HasFailedToSave(info))
            yield return Finding.About(pod, HealthLevel.AtRisk, HealthErrors.SaveFailed);
        if (FullMemory.Check(pod, info) is { } memory)
            yield return new(memory.Is(ServerErrors.MemoryFull) ? HealthLevel.Failing : HealthLevel.AtRisk, memory);
        if (info.Text("role") == "master" && SyncLoop(pod, health, info) is { } loop)
            yield return loop;
    }

    private static Finding? SyncLoop(string pod, HealthReport health, InfoText info)
    {
        var expected = ExpectedFullSyncsPerReplica * Math.Max(1, info.Number("connected_slaves"));
        var isCutOff = health is { RecentFullSyncs: > 1, RecentBufferDisconnections: > 0 };
        // Restarts cause full syncs too, but those end with replicas that are online.
        var hasCaughtUp = info.Replicas.Any() && info.Replicas.All(replica => replica.Text("state") == "online");
        if ((hasCaughtUp || health.RecentFullSyncs <= expected) && !isCutOff)
            return null;

        var text = $"The master has begun {health.RecentFullSyncs} full syncs within "
            + $"{Amounts.About(HealthReport.SyncWindow)}, and has closed "
            + $"{Amounts.Count(health.RecentBufferDisconnections, "connection")} at its client-output-buffer-limit.";
        return Finding.About(pod, HealthLevel.AtRisk, HealthErrors.RepeatedFullSyncs, text);
    }

    /// <summary>A tenth of a large, shared file system may still hold several copies of the data.</summary>
    private static bool IsNearlyFull(DiskUse disk, InfoText? info)
    {
        var ample = Math.Max(AmpleFreeBytes, 2 * (info?.Number("used_memory") ?? 0));
        return disk.FreeBytes < ample && IsNearlyFull(disk.TotalBytes - disk.FreeBytes, disk.TotalBytes);
    }

    private static bool IsNearlyFull(long used, long limit) => limit > 0 && used * 100 >= limit * NearlyFullPercent;
}
