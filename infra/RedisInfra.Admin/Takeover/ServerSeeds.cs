using RedisInfra.Admin.Twemproxy.Files;
using RedisInfra.Model.Takeover;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Admin.Takeover;

/// <summary>The places at which the search for the servers of an installation begins.</summary>
/// <param name="Places">Each with the name of its shard in a ring, or "".</param>
public sealed record ServerSeeds(IReadOnlyList<(string Shard, ServerLocation Place)> Places)
{
    /// <summary>Whether they are all pods of a deployment of RedisInfra. Its masters store their ring.</summary>
    public bool IsOwn { get; private init; }

    /// <summary>The ring of a nutcracker.yml.</summary>
    public RingPool? Ring { get; private init; }

    /// <summary>The name of the master, if Sentinels watch several.</summary>
    public string? MasterName { get; private init; }

    /// <summary>The source of a takeover.</summary>
    /// <exception cref="DiagnosticException">It doesn't exist, or it is a pool that can't be taken over.</exception>
    public static ServerSeeds From(TakeoverRequest request, PodDirectory directory)
    {
        if (request.Deployment is { } name)
        {
            var own = OfDeployment(directory, name, request.Pool);
            return directory.OfDeployment(name).Any(pod => pod.Pool != "") && own.Places.Count == 0
                ? throw Refuse("it has several pools or none of this name, so takeOver.pool must name one") : own;
        }

        if (request.NutcrackerFile is { } file)
        {
            var pools = File.Exists(file) ? NutcrackerFile.Read(File.ReadAllText(file), file)
                : throw Refuse("the file doesn't exist");
            var ring = NutcrackerFile.Choose(pools, request.Pool, file);
            var others = pools.Where(pool => pool != ring).SelectMany(pool => pool.Servers);
            return !ring.IsRedis || !ring.IsCertain || ring.Database != 0 || ring.Servers.Any(one => one.IsSocket)
                ? throw Refuse("the pool has memcached, a random distribution, redis_db or Unix sockets")
                : others.IntersectBy(ring.Servers.Select(one => one.Endpoint), one => one.Endpoint).Any()
                ? throw Refuse("another pool of the file uses the same servers")
                : new([.. ring.Servers.SelectMany(one => Locate(one.Name, new(one.Host, one.Port)))]) { Ring = ring };
        }

        var places = request.Service is not { } service
            ? request.Nodes.SelectMany(node => Locate("", ServerLocation.Parse(node) ?? throw Refuse("it is no address")))
            : directory.Behind(directory.Service(service) ?? throw Refuse("it doesn't exist"))
                .Select(place => ("", place));
        return new([.. places]) { MasterName = request.MasterName };

        IEnumerable<(string, ServerLocation)> Locate(string shard, ServerLocation address) =>
            directory.Locate(address).DefaultIfEmpty(address).Select(place => (shard, place));

        DiagnosticException Refuse(string why) => new(TakeoverPlanner.Unhealthy(request, [why]));
    }

    /// <summary>The pods of a deployment of RedisInfra; none if it has several pools and none is named.</summary>
    public static ServerSeeds OfDeployment(PodDirectory directory, string name, string? pool = null)
    {
        var pods = directory.OfDeployment(name).Where(pod => pod.Pool == (pool ?? pod.Pool)).ToList();
        return new(pods.DistinctBy(pod => pod.Pool).Count() > 1 ? [] : [.. pods.Select(pod => (pod.Shard, pod.Place))])
        {
            IsOwn = true,
        };
    }
}
