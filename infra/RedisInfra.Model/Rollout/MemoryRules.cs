using RedisInfra.Contract.Rollout;
using RedisInfra.Contract.Servers;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Rollout;

/// <summary>The part of <see cref="DataRules"/> that checks whether the keys fit into the declared memory.</summary>
internal static class MemoryRules
{
    /// <param name="loading">The servers that load their keys again after the restart.</param>
    /// <param name="servers">All servers that share the keys.</param>
    public static Risk? Check(
        string subject, DeclaredServers declared, IEnumerable<RunningServer> loading,
        IEnumerable<RunningServer> servers)
    {
        // With fewer shards, each shard gets a part of the other shards' keys before it restarts.
        var masters = ServerAnswer.From(servers).Where(answer => answer.Data.IsMaster).ToList();
        var losesShards = masters.Count > declared.Masters;
        var share = losesShards ? masters.Sum(master => master.Summary.Bytes) / declared.Masters : 0;
        var largestFirst = ServerAnswer.From(loading)
            .Select(answer => new Load(answer, Math.Max(answer.Summary.Bytes, share)))
            .OrderByDescending(load => load.Bytes)
            .ToList();
        return CheckLimit(subject, declared, largestFirst) ?? CheckMaxMemory(subject, declared, largestFirst);
    }

    /// <summary>
    /// Only a lower maxmemory is a risk for a server that doesn't answer. Other changes leave its files as they are,
    /// and may repair it.
    /// </summary>
    public static Risk? CheckUnmeasured(string subject, DeclaredServers declared, IEnumerable<RunningServer> loading)
    {
        var shrinking = loading.Where(server => declared.MaxMemory < server.MaxMemory);
        var names = DataRules.Unasked(shrinking).Select(server => server.Name).ToList();
        if (names.Count == 0 || !declared.Evicts)
            return null;

        var finding = DataErrors.UnmeasuredEviction.At(
            subject, $"The new maxmemory is only {Amounts.Bytes(declared.MaxMemory)}.",
            cause: $"The data of {Amounts.List(names)} can't be measured, so {declared.Policy} may evict keys.");

        // Consent would be a dead end, because the pod of a server that may run is only deleted once it answers.
        if (shrinking.Any(server => server.Pod.Server is ServerData.Unreachable))
            return new(RiskKind.Outage, finding);
        return new(RiskKind.Loss, finding) { Loss = $"all keys on {Amounts.List(names)} that don't fit" };
    }

    private static Risk? CheckLimit(string subject, DeclaredServers declared, List<Load> largestFirst)
    {
        var room = ServerLimits.Loadable(declared.Limit);
        var tooLarge = largestFirst.Find(load => declared.Limit < load.Answer.Server.Limit && load.Bytes > room);
        if (tooLarge is null)
            return null;

        return new(RiskKind.Outage, DataErrors.TooLittleMemory.At(
            subject, Describe(tooLarge),
            cause: $"A server with {Amounts.Bytes(declared.Limit)} of memory can only load {Amounts.Bytes(room)}, "
                + "so it would be killed at every start.",
            remedy: "Keep the memory, or store less data first. A cache can evict keys: lower maxMemoryPercent in "
                + "an up of its own."));
    }

    private static Risk? CheckMaxMemory(string subject, DeclaredServers declared, List<Load> largestFirst)
    {
        var backlog = declared.HasReplicas ? declared.Backlog ?? ServerLimits.DefaultBacklog(declared.MaxMemory) : 0;
        var room = declared.MaxMemory - backlog;
        var full = largestFirst.FindAll(load => IsOverfull(load, declared.MaxMemory, room));
        if (full.Count == 0)
            return null;

        var limit = $"The new maxmemory is {Amounts.Bytes(declared.MaxMemory)}";
        if (backlog != 0)
            limit += $", with {Amounts.Bytes(backlog)} for the replication backlog";

        var remedy = "Declare more memory or a higher maxMemoryPercent, or store less data first.";
        if (ForgoesGuardedShare(declared))
        {
            remedy += " The default maxmemory is this low because these servers don't rely on the memory guard: see "
                + Docs.Link("docs/explanation/memory.md#shares.");
        }

        if (full.Any(load => EvictableKeys(declared, load) < ExcessKeys(load, room)))
        {
            return new(RiskKind.Outage, DataErrors.TooLittleMemory.At(
                subject, Describe(full[0]), $"{limit}, so it would refuse writes.", remedy));
        }

        // Replicas would count the same keys again.
        var fullMasters = full.FindAll(load => load.Answer.Data.IsMaster);
        var counted = fullMasters.Count > 0 ? fullMasters : full;
        var evicted = $"about {Amounts.Count(counted.Sum(load => ExcessKeys(load, room)), "key")}";
        var finding = DataErrors.KeysEvicted.At(
            subject, Describe(full[0]), $"{limit}, so {declared.Policy} would evict {evicted}.", remedy);
        return new(RiskKind.Loss, finding) { Loss = evicted };
    }

    /// <summary>Whether the servers have the default maxmemory, and would get more with the memory guard.</summary>
    private static bool ForgoesGuardedShare(DeclaredServers declared) =>
        declared.MaxMemory == MemoryBudget.SafeData(declared.Limit)
        && declared.MaxMemory < MemoryBudget.Create(declared.Limit).Data;

    /// <summary>A server that is already full may restart, as long as it doesn't get less memory for data.</summary>
    private static bool IsOverfull(Load load, long maxMemory, long room)
    {
        var now = load.Answer.Summary;
        var exceedsRoom = load.Bytes > room && !load.Answer.Data.IsEmpty;
        var getsLessRoom = now.MaxMemory == 0 || maxMemory < now.MaxMemory || room < now.MaxMemory - now.Backlog;
        return exceedsRoom && getsLessRoom;
    }

    private static long ExcessKeys(Load load, long room)
    {
        var excessShare = 1 - ((double)room / load.Bytes);
        return Math.Max(1, (long)Math.Ceiling(load.Answer.Summary.Keys * excessShare));
    }

    private static long EvictableKeys(DeclaredServers declared, Load load)
    {
        if (!declared.Evicts)
            return 0;

        var summary = load.Answer.Summary;
        return EvictionPolicy.EvictsOnlyExpiringKeys(declared.Policy) ? summary.ExpiringKeys : summary.Keys;
    }

    private static string Describe(Load load)
    {
        var summary = load.Answer.Summary;
        var bytes = Amounts.Bytes(load.Bytes);
        return load.Bytes > summary.Bytes
            ? $"Each remaining shard would hold about {bytes}."
            : $"{load.Answer.Server.Pod.Name} holds {Amounts.Count(summary.Keys, "key")} in {bytes}.";
    }

    /// <summary>A server, and the bytes that it will hold when it restarts.</summary>
    private sealed record Load(ServerAnswer Answer, long Bytes);
}
