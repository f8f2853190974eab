using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Servers;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Servers;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Health.Rules;

/// <summary>Judges what the agent of a pod reports about its server.</summary>
internal static class ServerRules
{
    private const int NearlyFullPercent = 90;

    /// <summary>A disk with less room can't take the next rewrite of a small AOF.</summary>
    private const long MinFreeBytes = 1 << 20;

    /// <summary>A disk with less room is nearly full if it is also above <see cref="NearlyFullPercent"/>.</summary>
    private const long AmpleFreeBytes = 2L << 30;

    /// <summary>A new replica needs one full sync, and a restart or a failover may cause another.</summary>
    private const int ExpectedFullSyncsPerReplica = 2;

    /// <summary>The reason why the server doesn't serve its clients; null if none is known.</summary>
    public static Finding? FindFailure(ObservedPod pod)
    {
        if (pod.Agent is not { Health: { } health } reply)
            return null;

        var info = pod.ReadInfo();
        var level = pod.IsReady ? HealthLevel.Failing : HealthLevel.AtRisk;
        var hasFailed = health.WriteError is not null || !pod.IsReady || (info is not null && HasFailedToSave(info));
        var damage = reply.Status?.Damage;
        var action = damage is null ? UpAction.Warn : UpAction.Fail;
        if (hasFailed && health.Disk is { FreeBytes: < MinFreeBytes })
        {
            var text = $"The volume is full.{Quote(health.WriteError)}";
            return Finding.About(pod.Name, level, HealthErrors.DiskFull, text) with { Action = action };
        }

        if (damage is not null)
        {
            var text = $"Its files are damaged: {damage}.";
            return Finding.About(pod.Name, level, CommandLineErrors.DamagedFiles, text) with { Action = action };
        }

        if (reply.Status is { FailedToLoad: true })
            return Finding.About(pod.Name, level, CommandLineErrors.FilesNotLoaded);
        if (health.UnusableServers is { } unusable)
            return CannotUse(pod.Name, unusable);
        if (health.HasTimedOut() && info is not { IsLoading: true })
            return FindMissingPeers(pod.Name, health) ?? TimedOut(pod, health);
        if (health.ClientError is { } clientError && info is not { IsLoading: true })
            return RefusesClients(pod.Name, level, clientError);
        if (pod.ManualChanges.FirstOrDefault(change => change.ClosesClientPort) is { } closing)
            return ClosedByHand(pod.Name, closing.Name);
        if (FindMissingPeers(pod.Name, health) is { } missingPeers)
            return missingPeers;
        if (health is { WriteError: not null, MinReplicas: WriteFence.Closed })
            return Finding.About(pod.Name, HealthLevel.Failing, TakeoverErrors.AlreadyFenced);
        return health.WriteError is { } writeError ? RefusesWrites(pod.Name, info, writeError) : null;
    }

    /// <summary>What will stop the server, or cost data, if nobody acts.</summary>
    public static IEnumerable<Finding> FindRisks(ObservedPod pod)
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

    /// <summary>
    /// The servers that have closed connections because of their buffers. Without twemproxy, that only affects the
    /// clients with the largest buffers, so it is only a note.
    /// </summary>
    public static IEnumerable<Finding> FindDisconnections(Observation observation, IEnumerable<ObservedPod> pods) =>
        observation.Topologies.OfType<ObservedTopology.Pool>().Any()
            ? FindDisconnectedProxies(pods)
            : pods.Select(FindEvictedClients).OfType<Finding>();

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
        else if (HasFailedToSave(info))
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

    /// <summary>Why a Sentinel set takes no writes, although this member works.</summary>
    private static Finding? FindMissingPeers(string pod, HealthReport health)
    {
        if (health.Fence is { } fence)
            return Failing(PlacementErrors.MasterFenced, $"The master is fenced, and refuses writes: {fence}.");
        if (health.MissingQuorum is { } missing)
        {
            return Failing(
                PlacementErrors.NoQuorum, $"This replica reaches no master, and too few pods to elect one. {missing}.");
        }

        var lacksReplicas = health.WriteError?.StartsWith("NOREPLICAS", StringComparison.Ordinal) is true;
        if (!lacksReplicas || health.MinReplicas is not (> 0 and < WriteFence.CutOff))
            return null;

        // A cluster has no such option: its setting is a directive in config.
        if (InfoText.Parse(health.Info).Number("cluster_enabled") == 1)
            return null;
        return Failing(
            PlacementErrors.TooFewReplicasToWrite,
            $"The master refuses writes, because `minReplicasToWrite` is {health.MinReplicas}, and fewer replicas are "
            + "connected.");

        Finding Failing(DiagnosticDescriptor error, string text) =>
            Finding.About(pod, HealthLevel.Failing, error, text);
    }

    /// <summary>Null for a pod that isn't ready, which is a finding of its own.</summary>
    private static Finding? TimedOut(ObservedPod pod, HealthReport health)
    {
        var text = $"The server couldn't be checked: {health.ClientError ?? health.WriteError}.";
        return pod.IsReady ? Finding.About(pod.Name, HealthLevel.Unknown, HealthErrors.ServerUnchecked, text) : null;
    }

    private static Finding RefusesClients(string pod, HealthLevel level, string error)
    {
        var isAtLimit = error.Contains("max number of clients", StringComparison.Ordinal);
        return Finding.About(
            pod, level, isAtLimit ? HealthErrors.TooManyClients : HealthErrors.RefusesClients,
            $"The server doesn't serve new clients: {error.TrimEnd('.')}.",
            remedy: BusyScript.IsReportedIn(error) ? BusyScript.Advice : null);
    }

    private static Finding ClosedByHand(string pod, string setting) => Finding.About(
        pod, HealthLevel.Failing, HealthErrors.RefusesClients,
        $"The server doesn't listen where its clients connect, because the setting {setting} was changed by hand.",
        remedy: "Run `redisinfra up`, which reverts that without a restart.");

    private static Finding CannotUse(string proxy, IReadOnlyList<UnusableServer> servers)
    {
        var described = servers.Select(server => $"{server.Name} ({server.Error?.TrimEnd('.') ?? "no answer"})");
        return Finding.About(
            proxy, HealthLevel.Failing, HealthErrors.RefusesClients,
            $"The proxy can't use {Amounts.List(described, Amounts.MaxNamed)}, so requests for these keys fail.",
            remedy: "Start these servers, or correct the proxies' servers or password and run up.");
    }

    private static Finding RefusesWrites(string pod, InfoText? info, string error)
    {
        if (error.StartsWith("OOM", StringComparison.Ordinal) && info is not null
            && FullMemory.Check(pod, info) is { } memory)
        {
            return new(HealthLevel.Failing, memory with { Where = "" }) { Subjects = [pod] };
        }

        return Finding.About(
            pod, HealthLevel.Failing, HealthErrors.RefusesWrites,
            $"The server refuses writes: {error.TrimEnd('.')}.");
    }

    private static bool HasFailedToSave(InfoText info)
    {
        string[] results = ["aof_last_write_status", "aof_last_bgrewrite_status", "rdb_last_bgsave_status"];
        return results.Any(field => info.Text(field) == "err");
    }

    /// <summary>A tenth of a large, shared file system may still hold several copies of the data.</summary>
    private static bool IsNearlyFull(DiskUse disk, InfoText? info)
    {
        var ample = Math.Max(AmpleFreeBytes, 2 * (info?.Number("used_memory") ?? 0));
        return disk.FreeBytes < ample && IsNearlyFull(disk.TotalBytes - disk.FreeBytes, disk.TotalBytes);
    }

    private static bool IsNearlyFull(long used, long limit) => limit > 0 && used * 100 >= limit * NearlyFullPercent;

    private static string Quote(string? error) => error is null ? "" : $" The server says: {error.TrimEnd('.')}.";
}
