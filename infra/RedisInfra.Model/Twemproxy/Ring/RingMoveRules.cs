using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Twemproxy.Ring;

/// <summary>Checks whether the servers allow moving a ring's keys.</summary>
public static class RingMoveRules
{
    /// <summary>The factor by which a copy may need more memory at its new server, for allocation and tables.</summary>
    private const double Margin = 1.1;

    /// <summary>The oldest supported version: the markers of a move are libraries of functions.</summary>
    private static readonly Version s_oldest = new(7, 0);

    /// <summary>Lists the reasons not to start.</summary>
    /// <param name="servers">Details of <see cref="RingChange.Members"/>, in order.</param>
    /// <param name="load">The servers' keys; null to skip the checks that an earlier run of this move has done.</param>
    public static ImmutableArray<Diagnostic> Refusals(
        RingChange change, ImmutableArray<RingMoveServer> servers, RingLoad? load)
    {
        var refusals = ImmutableArray.CreateBuilder<Diagnostic>();
        var pairs = change.Shares();
        for (var i = 0; i < servers.Length; i++)
        {
            refusals.AddRange(CheckServer(servers[i]));
            var sources = pairs.Where(pair => pair.Desired == i).Select(pair => servers[pair.Old]);
            refusals.AddRange(CheckVersions(servers[i], sources));
            if (load is null)
                continue;
            refusals.AddRange(CheckMemory(change, servers[i], i, load));
            refusals.AddRange(CheckIndexes(servers[i], sources));
        }
        refusals.AddRange(load?.OversizedKeyRefusals ?? []);
        return refusals.ToImmutable();
    }

    /// <summary>Predicts the <see cref="Refusals"/> before an update has created or restarted any shard.</summary>
    /// <param name="existing">Details of the servers that exist now.</param>
    public static ImmutableArray<Diagnostic> Predict(
        RingChange change, IReadOnlyList<RingMoveServer> existing, RingLoad load, RingMoveTiming timing)
    {
        if (existing.Count == 0)
            return [];

        // All shards of a pool have the same settings, so a new shard is like any other without its keys.
        var empty = existing[0] with { UsedMemory = existing[0].EmptyMemory, OtherDatabase = null, Indexes = 0 };
        var servers = change.Members.Select(member =>
            existing.FirstOrDefault(server => server.Server == member) ?? empty with { Server = member });
        if (timing.IsAfterRollout)
        {
            var rolledOut = servers.Select(
                server => server with { Version = empty.Version, MaxMemory = timing.DeclaredMaxMemory });
            return Refusals(change, [.. rolledOut], load);
        }

        var refusals = Refusals(change, [.. servers], load);
        if (refusals.Any(refusal => refusal.Is(ServerErrors.NotEnoughMemory)))
            return refusals;
        var afterwards = servers.SelectMany((server, i) => CheckLowerMemory(server, i, load, timing.DeclaredMaxMemory));
        return [.. refusals, .. afterwards];
    }

    private static IEnumerable<Diagnostic> CheckServer(RingMoveServer server)
    {
        if (ParseVersion(server.Version) < s_oldest)
        {
            yield return ServerErrors.ServerTooOld.At(
                Where(server),
                $"This server runs version {server.Version}.",
                cause: $"A move stores its state in functions, which exist since {s_oldest}.");
        }
        if (server.OtherDatabase is { } number)
        {
            yield return TwemproxyErrors.UnsuitableServer.At(
                Where(server),
                $"Database {number} has keys.",
                cause: "The proxies of this ring use database 0, and clients of other databases would be disconnected.",
                remedy: "Move these keys to a separate server.");
        }
    }

    /// <summary>Refuses moves to an older server, which may not be able to read the format of a newer one.</summary>
    private static IEnumerable<Diagnostic> CheckVersions(RingMoveServer server, IEnumerable<RingMoveServer> sources)
    {
        var version = Minor(ParseVersion(server.Version));
        var newer = sources.FirstOrDefault(source => Minor(ParseVersion(source.Version)) > version);
        if (newer is null)
            yield break;
        yield return ServerErrors.ServerTooOld.At(
            Where(server),
            $"This server runs version {server.Version}, and would get keys from {newer.Server.Name}, which runs "
                + $"{newer.Version}.",
            cause: "An older server may not be able to read them.");
    }

    private static IEnumerable<Diagnostic> CheckIndexes(RingMoveServer server, IEnumerable<RingMoveServer> sources) =>
        sources.Where(source => source.Indexes > server.Indexes).Take(1).Select(source =>
            ServerErrors.IndexLeftBehind.At(Where(server), $"It lacks search indexes of {source.Server.Name}."));

    /// <summary>Keys that the server gives away aren't subtracted, because they stay until the switch.</summary>
    private static IEnumerable<Diagnostic> CheckMemory(
        RingChange change, RingMoveServer server, int index, RingLoad load)
    {
        var incoming = IncomingBytes(index, load);
        if (incoming == 0)
            yield break;
        var memory = new MemoryUse(server.UsedMemory, server.MaxMemory, server.Policy);
        if (memory.RefusalToReceive(Where(server), "This server", incoming) is { } refusal)
        {
            var isNew = change.OldRing.Servers.All(old => old.Name != server.Server.Name);
            yield return refusal with { Remedy = RemedyForMemory(isNew, memory.Evicts) };
        }
    }

    /// <summary>More shards only help a new shard: an existing shard keeps all its keys until the switch.</summary>
    private static string RemedyForMemory(bool isNewShard, bool evicts)
    {
        // Without new shards, keys move before the servers restart with other memory.
        var remedy = isNewShard
            ? "Declare more shards, or give the shards more memory in a separate up before this change."
            : "Give the shards more memory in a separate up before this change.";
        return evicts ? $"{remedy} {DestructiveAdvice.RemapMovingKeys()}." : remedy;
    }

    /// <summary>Checks a server that restarts with a lower maxmemory after it has received its keys.</summary>
    private static IEnumerable<Diagnostic> CheckLowerMemory(
        RingMoveServer server, int index, RingLoad load, long declaredMaxMemory)
    {
        var incoming = IncomingBytes(index, load);
        var leavingKeys = load.Moves.Where(move => move.Key.From == index).Sum(move => move.Value);
        var outgoing = (long)(leavingKeys * load.BytesPerKey(index));
        var memory = new MemoryUse(server.UsedMemory - outgoing, declaredMaxMemory, server.Policy);
        var isLowered = declaredMaxMemory < server.MaxMemory;
        if (!isLowered || incoming == 0 || memory.HasRoomFor(incoming))
            yield break;
        yield return ServerErrors.NotEnoughMemory.At(
            Where(server),
            $"After the move, this server would use about {Amounts.Bytes(memory.UsedBytes + incoming)}, and its new "
                + $"maxmemory is only {Amounts.Bytes(declaredMaxMemory)}.",
            remedy: "Declare more memory or more shards, or change the ring and the memory in separate ups.");
    }

    private static long IncomingBytes(int server, RingLoad load) => (long)(Margin * load.Moves
        .Where(move => move.Key.To == server).Sum(move => move.Value * load.BytesPerKey(move.Key.From)));

    private static Version ParseVersion(string text) =>
        Version.TryParse(text.Split('-')[0], out var version) ? version : new Version(0, 0);

    private static Version Minor(Version version) => new(version.Major, version.Minor);

    private static string Where(RingMoveServer server) => $"server {server.Server.Name} at {server.Server.Endpoint}";
}

/// <summary>When keys move within an update, which decides how much memory the shards have for them.</summary>
/// <param name="IsAfterRollout">Whether all shards have their declared settings before keys move.</param>
/// <param name="DeclaredMaxMemory">The declared maxmemory of each shard in bytes; 0 if it isn't known.</param>
public sealed record RingMoveTiming(bool IsAfterRollout, long DeclaredMaxMemory);
