using System.Collections.Immutable;
using RedisInfra.Admin.Nodes;
using RedisInfra.Admin.Twemproxy.Serving;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Twemproxy;

/// <summary>The inputs of a RingDrain and of a RingTopology, which have the same.</summary>
/// <param name="Pool">The pool's name, for messages.</param>
/// <param name="Ring">The declared ring.</param>
/// <param name="OnChange">"move", "remap" or "refuse".</param>
/// <param name="Access">The credentials for the shards.</param>
/// <param name="Kubernetes">The cluster and the namespace of shards and proxies.</param>
/// <param name="Proxies">The label selector of the proxies' pods.</param>
/// <param name="Members">The servers of shards that have several, by the shard's name.</param>
internal sealed record RingInputs(
    string Pool, RingPool Ring, string OnChange, ClusterAccess Access, KubernetesSettings Kubernetes, string Proxies,
    ImmutableDictionary<string, ImmutableArray<Member>> Members) : IInputs<RingInputs>
{
    public string Id => Pool;

    /// <summary>The pool in messages.</summary>
    public string Where => $"pool \"{Pool}\"";

    /// <summary>The shards' names, which are those of their pods where each is a single server.</summary>
    public IEnumerable<string> Shards => Ring.Servers.Select(server => server.Name);

    public static RingInputs? Read(InputReader reader)
    {
        var (pool, password) = (reader.Text("pool"), reader.Text("password"));
        var (onChange, proxies) = (reader.Text("onChange"), reader.Text("proxies"));
        var kubernetes = KubernetesSettings.Read(reader);
        if (onChange is not (null or "move" or "remap" or "refuse"))
            reader.Fail("onChange", "RI3103", "must be \"move\", \"remap\" or \"refuse\"");
        var ring = ReadRing(reader, pool);
        var members = ReadMembers(reader);
        var access = new ClusterAccess
        {
            User = reader.Text("username"),
            Password = password,
            Other = reader.OtherLogin("username", "password"),
        };
        return !reader.IsComplete ? null
            : new RingInputs(pool!, ring!, onChange!, access, kubernetes!, proxies!, members);
    }

    private static ImmutableDictionary<string, ImmutableArray<Member>> ReadMembers(InputReader reader)
    {
        var members = ImmutableDictionary.CreateBuilder<string, ImmutableArray<Member>>(StringComparer.Ordinal);
        foreach (var (shard, text) in reader.TextMap("members"))
        {
            if (ShardMasters.ReadServers(text) is { } servers)
                members[shard] = servers;
            else
                reader.Fail("members", "RI3103", $"shard \"{shard}\" must have \"host:port,host:port\"");
        }

        return members.ToImmutable();
    }

    private static RingPool? ReadRing(InputReader reader, string? pool)
    {
        var (hash, tag) = (reader.Text("hash"), reader.Text("hashTag"));
        var distribution = reader.Text("distribution");
        var hashes = RingNames.Hashes.Where(word => word.Name == hash).ToList();
        var distributions = RingNames.Distributions.Where(word => word.Name == distribution).ToList();
        if (hash is not null && hashes.Count == 0)
            reader.Fail("hash", "RI3103", $"must be one of {string.Join(", ", RingNames.Hashes.Select(w => w.Name))}");
        if (distribution is not null && distributions.Count == 0)
            reader.Fail("distribution", "RI3103", "must be \"ketama\", \"modula\" or \"random\"");
        var texts = reader.Texts("servers");
        var servers = texts.Select(text => RingServerText.Read(text, out _)).ToImmutableArray();
        if (servers.Any(server => server is null))
            reader.Fail("servers", "RI3103", "each must be \"host:port:weight name\", the weight 1 or more");
        else if (texts.IsEmpty && !reader.IsUnknown("servers"))
            reader.Fail("servers", "RI3103", "must have one or more");
        if (pool is null || hashes.Count == 0 || distributions.Count == 0 || servers.Any(server => server is null))
            return null;
        // The name in nutcracker's file is the part after the component's name.
        return new RingPool(pool[(pool.LastIndexOf('/') + 1)..], [.. servers.OfType<RingServer>()])
        {
            Hash = hashes[0].Hash,
            Distribution = distributions[0].Distribution,
            HashTag = tag ?? "",
            IsRedis = true,
        };
    }
}
