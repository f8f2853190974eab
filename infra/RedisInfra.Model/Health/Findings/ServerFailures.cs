using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Servers;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Servers;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Health.Findings;

/// <summary>Finds in the report of a pod's agent why its server doesn't serve.</summary>
internal static class ServerFailures
{
    /// <summary>A disk with less room can't take the next rewrite of a small AOF.</summary>
    private const long MinFreeBytes = 1 << 20;

    /// <summary>The reason why the server doesn't serve its clients; null if none is known.</summary>
    public static Finding? Find(ObservedPod pod)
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

    public static bool HasFailedToSave(InfoText info)
    {
        string[] results = ["aof_last_write_status", "aof_last_bgrewrite_status", "rdb_last_bgsave_status"];
        return results.Any(field => info.Text(field) == "err");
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

    private static string Quote(string? error) => error is null ? "" : $" The server says: {error.TrimEnd('.')}.";
}
