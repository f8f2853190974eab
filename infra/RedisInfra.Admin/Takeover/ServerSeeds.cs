using RedisInfra.Admin.Twemproxy.Files;
using RedisInfra.Model.Takeover;
using RedisInfra.Model.Takeover.Planning;
using RedisInfra.Model.Takeover.Sources;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Admin.Takeover;

/// <summary>The locations at which the search for the servers of an installation begins.</summary>
/// <param name="Locations">Each location with the name of its shard in a ring; the name is "" without a ring.</param>
public sealed record ServerSeeds(IReadOnlyList<(string Shard, ServerLocation Location)> Locations)
{
    /// <summary>Whether the seeds are all pods of a deployment of RedisInfra, whose masters store their ring.</summary>
    public bool IsOwn { get; private init; }

    /// <summary>The ring of a nutcracker.yml; null if the seeds don't come from such a file.</summary>
    public RingPool? Ring { get; private init; }

    /// <summary>
    /// The name of the master, for Sentinels that monitor several masters; null if no name was given.
    /// </summary>
    public string? MasterName { get; private init; }

    /// <summary>The seeds for the source of a takeover.</summary>
    /// <exception cref="DiagnosticException">The source doesn't exist, or is a pool that can't be copied.</exception>
    public static ServerSeeds From(TakeoverRequest request, PodDirectory directory)
    {
        if (request.Deployment is { } deployment)
            return FromSourceDeployment(request, directory, deployment);
        if (request.NutcrackerFile is { } file)
            return FromNutcrackerFile(request, directory, file);

        var locations = request.Service is { } service
            ? LocateService(request, directory, service)
            : request.Nodes.SelectMany(address => LocateAddress(request, directory, address));
        return new([.. locations.Select(location => ("", location))]) { MasterName = request.MasterName };
    }

    /// <summary>
    /// The pods of a deployment of RedisInfra; empty if the deployment has several pools and no pool is named.
    /// </summary>
    public static ServerSeeds OfDeployment(PodDirectory directory, string name, string? pool = null)
    {
        var pods = directory.OfDeployment(name).Where(pod => pool is null || pod.Pool == pool).ToList();
        var hasSeveralPools = pods.DistinctBy(pod => pod.Pool).Count() > 1;
        return new(hasSeveralPools ? [] : [.. pods.Select(pod => (pod.Shard, pod.Location))]) { IsOwn = true };
    }

    /// <summary>The ports of all pools in the source's nutcracker.yml; null if the source has no such file.</summary>
    /// <exception cref="DiagnosticException">The file doesn't exist, or is invalid.</exception>
    public static IReadOnlyList<int>? PoolPortsOf(TakeoverRequest request)
    {
        if (request.NutcrackerFile is not { } file)
            return null;
        var pools = NutcrackerFile.Read(ReadText(request, file), file);
        return [.. pools.Select(pool => pool.ListenPort()).OfType<int>()];
    }

    private static string ReadText(TakeoverRequest request, string file)
    {
        if (!File.Exists(file))
            throw Refusal(request, "the file doesn't exist");
        return File.ReadAllText(file);
    }

    private static ServerSeeds FromSourceDeployment(TakeoverRequest request, PodDirectory directory, string name)
    {
        var seeds = OfDeployment(directory, name, request.Pool);
        var hasPools = directory.OfDeployment(name).Any(pod => pod.Pool != "");
        if (hasPools && seeds.Locations.Count == 0)
            throw Refusal(request, "it has several pools or none of this name, so takeover.pool must name one");
        return seeds;
    }

    private static ServerSeeds FromNutcrackerFile(TakeoverRequest request, PodDirectory directory, string file)
    {
        var settings = NutcrackerSettings.Read(ReadText(request, file), file, request.Pool);
        var ring = settings.Pool;

        if (UnsupportedSettings(settings).ToList() is [_, ..] reasons)
            throw new DiagnosticException(TakeoverPlanner.Unhealthy(request, reasons));

        var endpoints = ring.Servers.Select(server => server.Endpoint).ToHashSet();
        var otherServers = settings.OtherPools.SelectMany(pool => pool.Servers);
        if (otherServers.Any(server => endpoints.Contains(server.Endpoint)))
            throw Refusal(request, "another pool of the file uses the same servers");

        var seeds = new List<(string Shard, ServerLocation Location)>();
        foreach (var server in ring.Servers)
        {
            foreach (var location in Locate(directory, new(server.Host, server.Port)))
                seeds.Add((server.Name, location));
        }

        return new(seeds) { Ring = ring };
    }

    private static IEnumerable<string> UnsupportedSettings(NutcrackerSettings settings)
    {
        var pool = settings.Pool;
        if (!pool.IsRedis)
            yield return "the pool lacks redis: true, so its servers are memcached";
        if (settings.Values.GetValueOrDefault("distribution") == NutcrackerPoolReader.RandomDistribution)
            yield return "the pool has distribution: random, so no key has a known server";
        if (pool.Database != 0)
            yield return $"the pool has redis_db: {pool.Database}, and only database 0 can be copied from a pool";
        if (pool.Servers.FirstOrDefault(server => server.IsSocket) is { } socket)
            yield return $"the server {socket.Endpoint} is a Unix socket, which only the proxy's machine can reach";
    }

    private static IEnumerable<ServerLocation> LocateService(
        TakeoverRequest request, PodDirectory directory, string name)
    {
        var service = directory.Service(name) ?? throw Refusal(request, "it doesn't exist");
        return directory.Behind(service);
    }

    private static IEnumerable<ServerLocation> LocateAddress(
        TakeoverRequest request, PodDirectory directory, string text)
    {
        var address = ServerLocation.Parse(text) ?? throw Refusal(request, "it is no address");
        return Locate(directory, address);
    }

    /// <summary>The pods behind an address, or the address itself if it leads to no pod.</summary>
    private static IEnumerable<ServerLocation> Locate(PodDirectory directory, ServerLocation address) =>
        directory.Locate(address).DefaultIfEmpty(address);

    private static DiagnosticException Refusal(TakeoverRequest request, string reason) =>
        new(TakeoverPlanner.Unhealthy(request, [reason]));
}
