using System.Collections.Immutable;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Twemproxy.Ring;

/// <summary>Checks whether the servers allow moving a ring's keys.</summary>
public static class RingMoveChecks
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
            if (load is not null)
                refusals.AddRange(CheckMemory(servers[i], i, load));
        }
        refusals.AddRange(load?.OversizedKeyRefusals ?? []);
        if (load is not null)
            refusals.AddRange(CheckMisplacedKeys(change, load));
        return refusals.ToImmutable();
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

    private static IEnumerable<Diagnostic> CheckMemory(RingMoveServer server, int index, RingLoad load)
    {
        var incoming = Margin * load.Moves.Where(move => move.Key.To == index)
            .Sum(move => move.Value * load.BytesPerKey(move.Key.From));
        if (server.MaxMemory == 0 || incoming == 0 || server.UsedMemory + incoming <= server.MaxMemory)
            yield break;
        yield return ServerErrors.NotEnoughMemory.At(
            Where(server),
            $"This server uses {Amounts.Bytes(server.UsedMemory)} of {Amounts.Bytes(server.MaxMemory)} (maxmemory) and "
                + $"would get about {Amounts.Bytes((long)incoming)}.");
    }

    private static IEnumerable<Diagnostic> CheckMisplacedKeys(RingChange change, RingLoad load)
    {
        if (load.MisplacedKeys.Sum() == 0)
            yield break;
        var where = load.MisplacedKeys.Select((count, i) => (Count: count, change.Members[i].Name))
            .Where(server => server.Count > 0).OrderByDescending(server => server.Count)
            .Select(server => $"{server.Name} ({Amounts.Count(server.Count)})");
        yield return TwemproxyErrors.MisplacedKeys.At(
            $"servers {Amounts.List(where)}",
            $"These servers have {Amounts.Count(load.MisplacedKeys.Sum(), "key")} that the old ring places elsewhere.",
            remedy: $"{DestructiveAdvice.DeleteMisplacedKeys()}.");
    }

    private static Version ParseVersion(string text) =>
        Version.TryParse(text.Split('-')[0], out var version) ? version : new Version(0, 0);

    private static Version Minor(Version version) => new(version.Major, version.Minor);

    private static string Where(RingMoveServer server) => $"server {server.Server.Name} at {server.Server.Endpoint}";
}
