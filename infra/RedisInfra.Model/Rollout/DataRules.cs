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
        Risk?[] risks =
        [
            Emptied(subject, declared, emptied), Memory(subject, declared, loading, servers),
            Unmeasured(subject, declared, loading), Format(subject, declared, loading),
            Databases(subject, declared, loading), Modules(subject, declared, loading),
            Folder(subject, declared, loading), OldSnapshot(subject, declared, restarting),
        ];
        return [.. risks.OfType<Risk>()];
    }

    /// <summary>What a change of the engine, or one that can't be rolled back, does; null for any other.</summary>
    public static string? Conversion(DeclaredServers declared, IEnumerable<RunningServer> servers) => (
        from one in Answered(servers)
        where one.Server.Restarts && !StartsEmpty(declared, one.Server)
        let versions = (Now: one.Holds.Version, Next: declared.Version)
        where versions is ({ } now, { } next) && next.CanRead(now)
            && (next.IsValkey != now.IsValkey || !now.CanRead(next))
        select $"{versions.Now} becomes {versions.Next}, with its keys" + (versions.Now.CanRead(versions.Next) ? ""
            : $". That can't be rolled back: {versions.Now} can't read the new files")).FirstOrDefault();

    /// <summary>The servers that restart although they don't say what they hold, with the reason.</summary>
    public static IEnumerable<(string Name, string Why)> Unasked(IEnumerable<RunningServer> servers) =>
        from server in servers
        let why = server.Pod.Server switch
        {
            Unreachable silent => silent.Reason,
            Stopped => "its server doesn't run",
            RedisServer { IsLoading: true } => "its server is loading its files",
            _ => null,
        }
        where server.Restarts && why is not null
        orderby server.Pod.Name
        select (server.Pod.Name, why);

    /// <summary>
    /// The servers that must write a new append-only file before they restart: because they save nothing yet, because
    /// their final snapshot may take too long, or because theirs has a history that the new server would replay in
    /// another way.
    /// </summary>
    public static IEnumerable<string> MustRewrite(DeclaredServers declared, IEnumerable<RunningServer> servers) =>
        from one in Answered(servers)
        where one.Server is { Restarts: true, Pod.IsEphemeral: false }
            && (one.Data.WritesAof ? CannotReplay(declared, one) : NeedsFirstAof(declared, one))
        select one.Server.Pod.Name;

    private static bool NeedsFirstAof(DeclaredServers declared, Answer answer)
    {
        var reliesOnSlowSave = !declared.HasReplicas && FinalSave.MayBeTooSlow(answer.Server.Pod);
        return declared.IsOnVolume && (!answer.Data.IsSaved || reliesOnSlowSave);
    }

    /// <summary>The history has deleted keys, databases that are empty now, and commands of this version.</summary>
    private static bool CannotReplay(DeclaredServers declared, Answer one) =>
        (declared.Limit < one.Server.Limit && one.Holds.PeakBytes > MemoryBudget.Create(declared.Limit).Data)
        || declared.Databases < one.Holds.Databases
        || (declared.Modules is { } kept && one.Holds.Modules.Except(kept).Any())
        || ((declared.Version, one.Holds.Version) is ({ } next, { } now)
            && (next.IsValkey != now.IsValkey || !next.IsAtLeast(now.Major, now.Minor)));

    /// <summary>Whether neither its files nor another pod give a server its data back.</summary>
    private static bool StartsEmpty(DeclaredServers declared, RunningServer server)
    {
        var isSaved = !server.Pod.IsEphemeral && server.Pod.Server switch
        {
            // Without an append-only file, it writes one first: see MustRewrite.
            RedisServer { IsLoading: false } redis => redis.IsSaved || (declared.IsOnVolume && !redis.WritesAof),
            _ => server.Durability == Durability.Volume,
        };
        return declared.HasReplicas
            ? server.Durability == Durability.None && !isSaved
            : !(declared.IsOnVolume && isSaved);
    }

    private static Risk? Emptied(string subject, DeclaredServers declared, IEnumerable<RunningServer> emptied)
    {
        var pods = emptied.Select(server => server.Pod)
            .Where(pod => pod.Server is not (Stopped or RedisServer { IsEmpty: true, IsLoading: false })).ToList();
        if (pods.Count == 0)
            return null;
        var amount = pods.All(pod => pod.Server is RedisServer { IsLoading: false })
            ? Keys([.. pods.Select(pod => (RedisServer)pod.Server)]) : "all data";
        var text = $"{Names(pods)} must restart, and {amount} would be lost.";
        if (declared.HasReplicas)
            return new(RiskKind.Outage, DataErrors.RestartBeforeReplicas.At(subject, text));

        var cause = "The server fails to save its keys, or is unreachable.";
        var remedy = "Make sure that the server is reachable, and that its volume has room.";
        var isEphemeral = pods.Any(pod => pod.IsEphemeral);
        if (isEphemeral || !declared.IsOnVolume)
        {
            cause = isEphemeral
                ? "Neither a volume nor a replica has these keys."
                : "Without persistence, no restart keeps keys.";
            remedy = "Roll back the change, or add replicas first.";
        }

        return new(RiskKind.Loss, DataErrors.RestartLosesKeys.At(subject, text, cause, remedy))
        {
            Loss = $"{amount} on {Names(pods)}",
        };
    }

    private static Risk? Memory(
        string subject, DeclaredServers declared, IEnumerable<RunningServer> loading, IEnumerable<RunningServer> all)
    {
        // With fewer shards, each gets a part of the others' keys before it restarts.
        var masters = Answered(all).Where(one => one.Data.IsMaster).ToList();
        var share = masters.Count > declared.Masters ? masters.Sum(one => one.Holds.Bytes) / declared.Masters : 0;
        var servers = Answered(loading).Select(one => one with { Bytes = Math.Max(one.Holds.Bytes, share) })
            .OrderByDescending(one => one.Bytes).ToList();
        var room = MemoryBudget.Loadable(declared.Limit);
        if (servers.Find(one => declared.Limit < one.Server.Limit && one.Bytes > room) is { } largest)
        {
            return new(RiskKind.Outage, DataErrors.TooLittleMemory.At(
                subject, Uses(largest),
                cause: $"A server with {Amounts.Bytes(declared.Limit)} of memory can only load {Amounts.Bytes(room)}, "
                    + "so it would be killed at every start.",
                remedy: "Keep the memory, or store less data first. A cache can evict keys: lower maxMemoryPercent in "
                    + "an up of its own."));
        }

        // A server that is full already may restart with the same room.
        var backlog = declared.HasReplicas ? declared.Backlog ?? MemoryBudget.Backlog(declared.MaxMemory) : 0;
        var full = servers.Where(one => one.Bytes > declared.MaxMemory - backlog && !one.Data.IsEmpty
            && (one.Holds.MaxMemory == 0 || declared.MaxMemory < one.Holds.MaxMemory
                || declared.MaxMemory - backlog < one.Holds.MaxMemory - one.Holds.Backlog)).ToList();
        if (full.Count == 0)
            return null;
        var limit = $"The new maxmemory is {Amounts.Bytes(declared.MaxMemory)}"
            + (backlog == 0 ? "" : $", with {Amounts.Bytes(backlog)} for the replication backlog");
        const string Remedy = "Declare more memory or a higher maxMemoryPercent, or store less data first.";
        if (full.Any(server => Evictable(server) < Excess(server)))
        {
            return new(RiskKind.Outage, DataErrors.TooLittleMemory.At(
                subject, Uses(full[0]), $"{limit}, so it would refuse writes.", Remedy));
        }

        var counted = full.Any(one => one.Data.IsMaster) ? full.Where(one => one.Data.IsMaster) : full;
        var evicted = $"about {Amounts.Count(counted.Sum(Excess), "key")}";
        return new(RiskKind.Loss, DataErrors.KeysEvicted.At(
            subject, Uses(full[0]), $"{limit}, so {declared.Policy} would evict {evicted}.", Remedy))
        {
            Loss = evicted,
        };

        long Excess(Answer one) => Math.Max(
            1, (long)Math.Ceiling(one.Holds.Keys * (1 - ((double)(declared.MaxMemory - backlog) / one.Bytes))));

        long Evictable(Answer one) => !declared.Evicts ? 0
            : declared.Policy.StartsWith("volatile", StringComparison.Ordinal) ? one.Holds.ExpiringKeys
            : one.Holds.Keys;

        static string Uses(Answer one) => one.Bytes > one.Holds.Bytes
            ? $"Each remaining shard would hold about {Amounts.Bytes(one.Bytes)}."
            : $"{one.Server.Pod.Name} holds {Amounts.Count(one.Holds.Keys, "key")} in {Amounts.Bytes(one.Bytes)}.";
    }

    /// <summary>Other changes leave the files as they are, so they may repair a server that doesn't answer.</summary>
    private static Risk? Unmeasured(string subject, DeclaredServers declared, IEnumerable<RunningServer> loading)
    {
        string[] names = [.. Unasked(loading.Where(one => declared.MaxMemory < one.MaxMemory)).Select(one => one.Name)];
        return names.Length == 0 || !declared.Evicts ? null : new(RiskKind.Loss, DataErrors.UnmeasuredEviction.At(
            subject, $"The new maxmemory is only {Amounts.Bytes(declared.MaxMemory)}.",
            cause: $"The data of {Amounts.List(names)} can't be measured, so {declared.Policy} may evict keys."))
        {
            Loss = $"all keys on {Amounts.List(names)} that don't fit",
        };
    }

    /// <summary>A replica that can't read its files copies the data again, so only masters count.</summary>
    private static Risk? Format(string subject, DeclaredServers declared, IEnumerable<RunningServer> loading)
    {
        if (declared.Version is not { } next)
            return null;
        var master = Answered(loading).FirstOrDefault(
            answer => answer is { Data.IsMaster: true, Holds.Version: { } writer } && !next.CanRead(writer));
        if (master is null)
            return null;

        var current = master.Holds.Version!;
        return new(RiskKind.Outage, DataErrors.UnreadableFormat.At(
            subject, $"{master.Server.Pod.Name} runs {current}, with {Amounts.Count(master.Holds.Keys, "key")}.",
            cause: $"The new image has {next}, which can neither read its files nor be its replica (RDB format "
                + $"{current.Format}).",
            remedy: $"Keep {current}, or use a newer version of it. For {next}, declare another deployment, stop the "
                + "writers, and restore a backup of this one into it, with restore.serverImage set to the current "
                + "image."));
    }

    private static Risk? Databases(string subject, DeclaredServers declared, IEnumerable<RunningServer> loading)
    {
        var found = Answered(loading).MaxBy(answer => answer.Holds.LastDatabase);
        if (found is null || found.Holds.LastDatabase < declared.Databases)
            return null;
        return new(RiskKind.Outage, DataErrors.TooFewDatabases.At(
            subject, $"{found.Server.Pod.Name} has keys in database {found.Holds.LastDatabase}.",
            cause: $"The server would only have {Amounts.Count(declared.Databases, "database")}, and wouldn't start.",
            remedy: $"Set databases to at least {found.Holds.LastDatabase + 1}."));
    }

    /// <summary>Whether files need a module can't be seen from outside: some write into them without any key.</summary>
    private static Risk? Modules(string subject, DeclaredServers declared, IEnumerable<RunningServer> loading)
    {
        if (declared.Modules is not { } kept)
            return null;
        var missing = Answered(loading).SelectMany(answer => answer.Holds.Modules).Except(kept).Order().ToList();
        if (missing.Count == 0)
            return null;
        return new(RiskKind.Doubt, DataErrors.ModuleMissing.At(
            subject, $"The servers have the modules {string.Join(", ", missing)}, which the new servers would lack."));
    }

    /// <summary>Kubernetes evicts a pod whose folder is too large, and all copies are of about the same size.</summary>
    private static Risk? Folder(string subject, DeclaredServers declared, IEnumerable<RunningServer> loading) => (
        from server in loading
        let redis = server.Pod.Server is RedisServer { IsLoading: false } answer ? answer : null
        where declared.Folder < server.Folder || (declared.Persists && redis is { IsSaved: false })
        let needed = MemoryBudget.Files(redis?.Summary.Bytes ?? server.Limit, declared.Persists)
        where needed > declared.Folder
        select new Risk(RiskKind.Doubt, DataErrors.SizeLimitTooLow.At(
            subject,
            $"The files of {server.Pod.Name} can take up to {Amounts.Bytes(needed)}, and sizeLimit is "
            + $"{Amounts.Bytes(declared.Folder!.Value)}."))
        {
            Loss = "all keys",
        }).FirstOrDefault();

    /// <summary>A server without persistence loads the same snapshot at every start, whatever it holds now.</summary>
    private static Risk? OldSnapshot(string subject, DeclaredServers declared, IEnumerable<RunningServer> servers) => (
        from one in Answered(servers)
        where !declared.Persists
            && one is { Server.Pod.IsEphemeral: false, Data.IsSaved: false, Holds.HasSnapshot: true }
        let room = declared.HasReplicas ? MemoryBudget.Loadable(declared.Limit) : declared.MaxMemory
        where (declared.MaxMemory < one.Holds.MaxMemory && one.Holds.PeakBytes > room)
            || (one.Holds.Version is { } writer && declared.Version?.CanRead(writer) is false)
        select new Risk(RiskKind.Doubt, DataErrors.OldSnapshot.At(
            subject, $"{one.Server.Pod.Name} would load an old snapshot of up to {Amounts.Bytes(one.Holds.PeakBytes)}.",
            remedy: $"{DestructiveAdvice.DeleteSnapshot(one.Server.Pod.Name)}."))).FirstOrDefault();

    private static string Keys(RedisServer[] servers)
    {
        var holdings = (servers.Any(one => one.IsMaster) ? servers.Where(one => one.IsMaster) : servers)
            .Select(one => one.Summary).ToList();
        return $"{Amounts.Count(holdings.Sum(one => one.Keys), "key")} "
            + $"({Amounts.Bytes(holdings.Sum(one => one.Bytes))})";
    }

    private static string Names(IEnumerable<PodData> pods) => Amounts.List(pods.Select(pod => pod.Name));

    private static IEnumerable<Answer> Answered(IEnumerable<RunningServer> servers) =>
        from server in servers
        where server.Pod.Server is RedisServer { IsLoading: false }
        select new Answer(server, (RedisServer)server.Pod.Server);

    private sealed record Answer(RunningServer Server, RedisServer Data)
    {
        public DataSummary Holds => Data.Summary;

        /// <summary>The bytes that it has when it restarts.</summary>
        public long Bytes { get; init; }
    }
}
