using RedisInfra.Contract.Rollout;
using RedisInfra.Contract.Servers;
using RedisInfra.Model.Backups.Restores;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;
using static RedisInfra.Model.Rollout.ServerData;

namespace RedisInfra.Model.Rollout;

/// <summary>
/// Compares what servers hold now with the configuration that they restart with. It never looks at which argument has
/// changed. Pure.
/// </summary>
public static class DataRules
{
    /// <summary>The reasons to refuse the restart of these servers.</summary>
    /// <param name="subject">The deployment in messages.</param>
    /// <param name="declared">Their new configuration.</param>
    /// <param name="servers">All servers that share the keys.</param>
    public static IReadOnlyList<Risk> FindRisks(
        string subject, DeclaredServers declared, IReadOnlyCollection<RunningServer> servers)
    {
        var restarting = servers.Where(server => server.Restarts).OrderBy(server => server.Pod.Name).ToList();
        var emptied = restarting.Where(server => StartsEmpty(declared, server)).ToList();
        // A server whose persistence is switched off still loads the files that it has.
        var loading = restarting.Where(server => !emptied.Contains(server)
            || server.Pod is { IsEphemeral: false, Server: RedisServer { IsSaved: true } }).ToList();
        // A lower maxmemory also reaches the servers that don't restart.
        var resized = loading.Concat(
            from server in servers
            where !server.Restarts && declared.MaxMemory < server.MaxMemory
            select server with { Restarts = true }).ToList();
        Risk?[] risks =
        [
            CheckEmptyRestart(subject, declared, restarting.Where(server => !server.MayStay)),
            CheckFlushes(subject, declared, servers),
            MemoryRules.Check(subject, declared, resized, servers),
            MemoryRules.CheckUnmeasured(subject, declared, resized),
            CheckFormat(subject, declared, loading),
            CheckDatabases(subject, declared, loading),
            CheckModules(subject, declared, loading),
            CheckFolderSize(subject, declared, loading),
            CheckOldSnapshot(subject, declared, restarting),
            CheckSwitchovers(subject, servers),
        ];
        return [.. risks.OfType<Risk>()];
    }

    /// <summary>Describes a change of the engine, or an upgrade that can't be rolled back; null otherwise.</summary>
    public static string? Conversion(DeclaredServers declared, IEnumerable<RunningServer> servers)
    {
        foreach (var answer in ServerAnswer.From(servers))
        {
            var reloadsKeys = answer.Server.Restarts && !StartsEmpty(declared, answer.Server);
            if (!reloadsKeys || answer.Summary.Version is not { } current || declared.Version is not { } next)
                continue;
            if (!next.CanRead(current))
                continue;

            var conversion = $"{current} becomes {next}, with its keys";
            if (!current.CanRead(next))
                return $"{conversion}. That can't be rolled back: {current} can't read the new files";
            if (next.IsValkey != current.IsValkey)
                return conversion;
        }

        return null;
    }

    /// <summary>The servers that restart although they don't say what they hold, with the reason.</summary>
    public static IEnumerable<(string Name, string Why)> Unasked(IEnumerable<RunningServer> servers)
    {
        foreach (var server in servers.Where(server => server.Restarts).OrderBy(server => server.Pod.Name))
        {
            var reason = server.Pod.Server switch
            {
                Unreachable unreachable => unreachable.Reason,
                Stopped => "its server doesn't run",
                RedisServer { IsLoading: true } => "its server is loading its files",
                _ => null,
            };
            if (reason is not null)
                yield return (server.Pod.Name, reason);
        }
    }

    /// <summary>
    /// The names of the pods whose servers must rewrite their AOF before they restart. The reasons are that the server
    /// saves nothing yet, that its final snapshot may take too long, or that its AOF has a history which the new server
    /// would replay differently.
    /// </summary>
    public static IEnumerable<string> MustRewrite(DeclaredServers declared, IEnumerable<RunningServer> servers) =>
        ServerAnswer.From(servers)
            .Where(answer => answer.Server is { Restarts: true, Pod.IsEphemeral: false })
            .Where(answer => answer.Data.WritesAof ? CannotReplay(declared, answer) : NeedsFirstAof(declared, answer))
            .Select(answer => answer.Server.Pod.Name);

    private static bool NeedsFirstAof(DeclaredServers declared, ServerAnswer answer)
    {
        var reliesOnSlowSave = !declared.HasReplicas && FinalSave.MayBeTooSlow(answer.Server.Pod);
        return declared.IsOnVolume && (!answer.Data.IsSaved || reliesOnSlowSave);
    }

    /// <summary>
    /// Whether the new server may fail to replay the AOF. Besides the current data, an AOF has deleted keys, databases
    /// that are empty now, and commands of the old version.
    /// </summary>
    private static bool CannotReplay(DeclaredServers declared, ServerAnswer answer)
    {
        var summary = answer.Summary;
        var peakDoesNotFit =
            declared.Limit < answer.Server.Limit && summary.PeakBytes > MemoryBudget.SafeData(declared.Limit);
        var losesDatabases = declared.Databases < summary.Databases;
        var losesModules = declared.Modules is { } kept && summary.Modules.Except(kept).Any();
        return peakDoesNotFit || losesDatabases || losesModules || MayLackCommands(declared.Version, summary.Version);
    }

    private static bool MayLackCommands(ServerVersion? next, ServerVersion? current)
    {
        if (next is null || current is null)
            return false;

        return next.IsValkey != current.IsValkey || !next.IsAtLeast(current.Major, current.Minor);
    }

    /// <summary>
    /// Whether a server would be empty after its restart, because neither its files nor another pod give it its data
    /// back.
    /// </summary>
    private static bool StartsEmpty(DeclaredServers declared, RunningServer server)
    {
        var isSaved = !server.Pod.IsEphemeral && server.Pod.Server switch
        {
            // A server without an AOF writes an AOF before it restarts: see MustRewrite.
            RedisServer { IsLoading: false } redis => redis.IsSaved || (declared.IsOnVolume && !redis.WritesAof),
            _ => server.Durability == Durability.Volume,
        };
        return declared.HasReplicas
            ? server.Durability == Durability.None && !isSaved
            : !(declared.IsOnVolume && isSaved);
    }

    /// <summary>The risk that servers are empty after their restart; null if all keep their keys.</summary>
    public static Risk? CheckEmptyRestart(
        string subject, DeclaredServers declared, IEnumerable<RunningServer> restarting)
    {
        var losing = restarting.Where(server => StartsEmpty(declared, server) && MayHaveData(server.Pod)).ToList();
        var pods = losing.ConvertAll(server => server.Pod);
        if (pods.Count == 0)
            return null;
        var amount = pods.All(pod => pod.Server is RedisServer { IsLoading: false })
            ? FormatKeys([.. pods.Select(pod => (RedisServer)pod.Server)])
            : "all data";
        if (pods.Exists(pod => pod.KeepsFlush))
            amount += " and the keys from before a flush";
        var text = $"{Names(pods)} must restart, and {amount} would be lost.";
        if (declared.HasReplicas)
            return new(RiskKind.Outage, DataErrors.RestartBeforeReplicas.At(subject, text));

        var cause = pods.Any(pod => pod.IsEphemeral)
            ? "Neither a volume nor a replica has these keys."
            : "Without persistence, no restart keeps keys.";
        var remedy = "Roll back the change, or add replicas first.";
        var isMisplaced = losing.Any(server => server is { Durability: Durability.Volume, Pod.IsEphemeral: true });
        if (isMisplaced && declared.IsOnVolume)
        {
            cause = "The server's files are in another place than the next pod reads. The pod has another mount, "
                + "subPath or file option than is declared.";
            remedy = "Leave the pod running until you have a backup or a copy of its keys. A rollback doesn't move the "
                + "files, so any restart can lose them.";
        }
        else if (pods.Find(pod => IsKeptDespiteConsent(declared, pod)) is { } kept)
        {
            return new(RiskKind.Outage, DataErrors.RestartLosesKeys.At(
                subject, text, cause: $"{kept.Name} fails to save its keys, or isn't ready.",
                remedy: "If its volume is full, enlarge it in an up of its own. Otherwise, run redisinfra status. "
                    + $"{DestructiveAdvice.DeletePod(kept.Name, Evidence.None)}."));
        }

        return new(RiskKind.Loss, DataErrors.RestartLosesKeys.At(subject, text, cause, remedy))
        {
            Loss = $"{amount} on {Names(pods)}",
        };
    }

    /// <summary>
    /// Whether a consent code would be a dead end. A server that is loading will soon either be ready or have crashed.
    /// </summary>
    private static bool IsKeptDespiteConsent(DeclaredServers declared, PodData pod)
    {
        if (declared.IsDeployment || pod.Server is RedisServer { IsLoading: true })
            return false;

        var durability = declared.IsOnVolume ? Durability.Volume : Durability.None;
        return !PodDeletion.IsAllowed(durability, pod with { IsLossAllowed = true }, []);
    }

    /// <summary>A server whose keys are lost has a risk of its own, and its consent covers all of its data.</summary>
    private static Risk? CheckFlushes(string subject, DeclaredServers declared, IEnumerable<RunningServer> servers)
    {
        var erased = servers.Where(server => server is { Restarts: true, MayStay: false })
            .Where(server => server.Pod.IsEphemeral || !declared.HasAof)
            .Where(server => !(StartsEmpty(declared, server) && MayHaveData(server.Pod)));
        var members = servers.Select(server => (server.Pod.Name, server.Pod.Server.Flushes));
        var lost = KeptFlushes.LostWith([.. erased.Select(server => server.Pod.Name)], members);
        return KeptFlushes.RiskOf(subject, lost);
    }

    private static bool MayHaveData(PodData pod) =>
        pod.KeepsFlush || pod.Server is not (Stopped or RedisServer { IsEmpty: true, IsLoading: false });

    /// <summary>A replica that can't read its files copies the data again, so only masters count.</summary>
    private static Risk? CheckFormat(string subject, DeclaredServers declared, IEnumerable<RunningServer> loading)
    {
        if (declared.Version is not { } next)
            return null;
        var master = ServerAnswer.From(loading).FirstOrDefault(
            answer => answer is { Data.IsMaster: true, Summary.Version: { } writer } && !next.CanRead(writer));
        if (master is null)
            return null;

        var current = master.Summary.Version!;
        return new(RiskKind.Outage, DataErrors.UnreadableFormat.At(
            subject, $"{master.Server.Pod.Name} runs {current}, with {Amounts.Count(master.Summary.Keys, "key")}.",
            cause: $"The new image has {next}, which can neither read its files nor be its replica (RDB format "
                + $"{current.Format}).",
            remedy: $"Keep {current}, or use a newer version of it. "
                + $"{SuccessorAdvice.For(declared.Deployment, $"{next}")}."));
    }

    private static Risk? CheckDatabases(string subject, DeclaredServers declared, IEnumerable<RunningServer> loading)
    {
        var highest = ServerAnswer.From(loading).MaxBy(answer => answer.Summary.LastDatabase);
        if (highest is null || highest.Summary.LastDatabase < declared.Databases)
            return null;
        return new(RiskKind.Outage, DataErrors.TooFewDatabases.At(
            subject, $"{highest.Server.Pod.Name} has keys in database {highest.Summary.LastDatabase}.",
            cause: $"The server would only have {Amounts.Count(declared.Databases, "database")}, and wouldn't start.",
            remedy: $"Set databases to at least {highest.Summary.LastDatabase + 1}."));
    }

    /// <summary>
    /// It can't be seen from outside whether the files need a module, because some modules write to the RDB file or AOF
    /// without having any key.
    /// </summary>
    private static Risk? CheckModules(string subject, DeclaredServers declared, IEnumerable<RunningServer> loading)
    {
        if (declared.Modules is not { } kept)
            return null;
        var loaded = ServerAnswer.From(loading).SelectMany(answer => answer.Summary.Modules);
        var missing = loaded.Except(kept).Order().ToList();
        if (missing.Count == 0)
            return null;
        return new(RiskKind.Doubt, DataErrors.ModuleMissing.At(
            subject, $"The servers have the modules {string.Join(", ", missing)}, which the new servers would lack."));
    }

    /// <summary>
    /// Kubernetes evicts a pod whose ephemeral volume exceeds its sizeLimit. All members of a shard have files of about
    /// the same size, so all of them would be evicted.
    /// </summary>
    private static Risk? CheckFolderSize(string subject, DeclaredServers declared, IEnumerable<RunningServer> loading)
    {
        foreach (var server in loading)
        {
            var redis = server.Pod.Server is RedisServer { IsLoading: false } answer ? answer : null;
            var shrinks = declared.Folder < server.Folder;
            var beginsToPersist = declared.Persists && redis is { IsSaved: false };
            if (!shrinks && !beginsToPersist)
                continue;

            var needed = MemoryBudget.Files(redis?.Summary.Bytes ?? server.Limit, declared.Persists);
            if (declared.Folder is not { } sizeLimit || needed <= sizeLimit)
                continue;

            var finding = DataErrors.SizeLimitTooLow.At(
                subject,
                $"The files of {server.Pod.Name} can take up to {Amounts.Bytes(needed)}, and sizeLimit is "
                + $"{Amounts.Bytes(sizeLimit)}.");
            return new(RiskKind.Doubt, finding) { Loss = "all keys" };
        }

        return null;
    }

    /// <summary>A server without persistence loads the same snapshot at every start, whatever it holds now.</summary>
    private static Risk? CheckOldSnapshot(string subject, DeclaredServers declared, IEnumerable<RunningServer> servers)
    {
        if (declared.Persists)
            return null;

        var room = declared.HasReplicas ? ServerLimits.Loadable(declared.Limit) : declared.MaxMemory;
        foreach (var answer in ServerAnswer.From(servers))
        {
            if (answer is not { Server.Pod.IsEphemeral: false, Data.IsSaved: false, Summary.HasSnapshot: true })
                continue;

            var summary = answer.Summary;
            var mayNotFit = declared.MaxMemory < summary.MaxMemory && summary.PeakBytes > room;
            var isUnreadable = summary.Version is { } writer && declared.Version?.CanRead(writer) is false;
            if (!mayNotFit && !isUnreadable)
                continue;

            var pod = answer.Server.Pod.Name;
            return new(RiskKind.Doubt, DataErrors.OldSnapshot.At(
                subject, $"{pod} would load an old snapshot of up to {Amounts.Bytes(summary.PeakBytes)}.",
                remedy: $"{DestructiveAdvice.DeleteSnapshot(pod)}."));
        }

        return null;
    }

    /// <summary>A master that stops switches over to any of its linked replicas, and then copies its keys.</summary>
    internal static Risk? CheckSwitchovers(string subject, IEnumerable<RunningServer> servers)
    {
        var answers = ServerAnswer.From(servers).OrderBy(answer => answer.Server.Pod.Name).ToList();
        // An atomic slot migration hides and drops whole slots on each server by itself, so the numbers prove nothing.
        if (answers.Any(answer => answer.Data.IsMigrating))
            return null;

        var texts = new List<string>();
        var replicas = new List<PodData>();
        foreach (var master in answers.Where(answer => answer is { Server.Restarts: true, Data.IsMaster: true }))
        {
            var sample = master.Data.SampleKeys();
            var lacking = answers.Where(answer => answer.Data.IsLinked && answer.Data.SampleKeys().LacksKeysOf(sample));
            foreach (var replica in lacking)
            {
                replicas.Add(replica.Server.Pod);
                texts.Add($"{master.Server.Pod.Name} must restart with {Amounts.Count(sample.Keys, "key")}, and its "
                    + $"replica {replica.Server.Pod.Name} has only {Amounts.Count(replica.Summary.Keys)}.");
            }
        }

        if (replicas.Count == 0)
            return null;

        var shown = texts.Take(Amounts.MaxNamed).ToList();
        if (texts.Count > shown.Count)
            shown.Add($"The same was found for {Amounts.Count(texts.Count - shown.Count, "more replica")}.");
        var finding = HealthErrors.ReplicaDiffers.At(
            subject, string.Join(' ', shown), remedy: $"{DestructiveAdvice.ResynchronizeReplica(Names(replicas))}.");
        return new(RiskKind.Loss, finding) { Loss = $"the keys that are missing on {Names(replicas)}" };
    }

    /// <summary>Replicas only count if there is no master, because they would count the same keys again.</summary>
    private static string FormatKeys(RedisServer[] servers)
    {
        var masters = Array.FindAll(servers, server => server.IsMaster);
        var counted = masters.Length > 0 ? masters : servers;
        var keys = counted.Sum(server => server.Summary.Keys);
        var bytes = counted.Sum(server => server.Summary.Bytes);
        return $"{Amounts.Count(keys, "key")} ({Amounts.Bytes(bytes)})";
    }

    private static string Names(IEnumerable<PodData> pods) => Amounts.List(pods.Select(pod => pod.Name));
}
