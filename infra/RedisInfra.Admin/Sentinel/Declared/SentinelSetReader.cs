using System.Collections.Immutable;
using RedisInfra.Contract.Servers;
using RedisInfra.Model.Sentinel;
using RedisInfra.Model.Sentinel.Declared;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Sentinel.Declared;

/// <summary>
/// Observes all declared servers and Sentinels, even if no Sentinel monitors the master yet, and also every server and
/// Sentinel that they know.
/// </summary>
public static class SentinelSetReader
{
    private const int MaxRounds = 4;
    private const int MaxEndpoints = 64;

    /// <summary>Reads the state of the set. Changes nothing.</summary>
    /// <param name="masterName">The Sentinels' name for the master.</param>
    /// <param name="members">The declared servers.</param>
    /// <param name="sentinels">The declared Sentinels.</param>
    public static async Task<ObservedSet> ReadAsync(
        SentinelNodes nodes, string masterName, IEnumerable<DeclaredMember> members,
        IEnumerable<DeclaredMember> sentinels, CancellationToken cancellationToken)
    {
        var observedSentinels = await DiscoverAsync(
            [.. sentinels.Select(sentinel => sentinel.Endpoint)],
            endpoint => SentinelReader.ReadSentinelAsync(nodes, endpoint, masterName, cancellationToken),
            SentinelReader.OtherSentinels);

        // Declared addresses come first, so that a server with two addresses is known by its declared address.
        var servers = await DiscoverAsync(
            [.. members.Select(member => member.Endpoint), .. SentinelReader.KnownServers(observedSentinels)],
            endpoint => ReadServerAsync(nodes, endpoint, cancellationToken),
            observed => observed.Select(server => server.Follows).Except(["", $"{NoMaster.Host}:{NoMaster.Port}"]));

        var answering = observedSentinels.Where(sentinel => sentinel.Problem is null)
            .DistinctBy(sentinel => sentinel.Id);
        var failing = observedSentinels.Where(sentinel => sentinel.Problem is not null);
        return new ObservedSet(masterName, [.. answering, .. failing], servers);
    }

    /// <summary>Reads the seeds, and then the endpoints that the answers name, until there are no new ones.</summary>
    private static async Task<ImmutableArray<T>> DiscoverAsync<T>(
        IReadOnlyList<string> seeds, Func<string, Task<T>> read,
        Func<IReadOnlyCollection<T>, IEnumerable<string>> findNeighbours)
    {
        var observed = new List<T>();
        var queried = new HashSet<string>(StringComparer.Ordinal);
        var next = seeds;
        for (var round = 0; round < MaxRounds; round++)
        {
            var endpoints = next.Except(queried).Take(MaxEndpoints - queried.Count).ToList();
            if (endpoints.Count == 0)
                break;
            queried.UnionWith(endpoints);
            observed.AddRange(await Task.WhenAll(endpoints.Select(read)));
            next = [.. findNeighbours(observed)];
        }
        return [.. observed];
    }

    private static async Task<ObservedServer> ReadServerAsync(
        SentinelNodes nodes, string endpoint, CancellationToken cancellationToken)
    {
        var server = await SentinelReader.ReadServerAsync(nodes, endpoint, cancellationToken);
        if (server.Problem is not null)
            return server;
        var settings = ImmutableDictionary.CreateBuilder<string, string>();
        foreach (var pattern in (string[])["min-replicas-*", "replica-priority", ElectionMark.Setting])
        {
            try
            {
                var reply = await nodes.AskServerAsync(endpoint, cancellationToken, "CONFIG", "GET", pattern);
                foreach (var (name, value) in reply.ToFields())
                    settings[name] = value;
            }
            catch (Exception exception) when (exception.IsRequestFailure())
            {
                break; // CONFIG may be forbidden. Then the settings aren't compared.
            }
        }
        return server with { Settings = settings.ToImmutable() };
    }
}
