using RedisInfra.Redis.Resp;

namespace Lab.Tests.Harness;

/// <summary>One way in which applications write to a deployment.</summary>
/// <param name="Name">The deployment's name; for clients of Sentinels, followed by "/sentinel".</param>
/// <param name="HashTags">
/// Each node has a writer for each tag, so that a shard that doesn't answer holds up no writes to the other shards.
/// </param>
/// <param name="CreateClient">Creates a client on a node, or on this machine for null.</param>
internal sealed record WriteTarget(string Name, string[] HashTags, Func<string?, IWorkloadClient> CreateClient)
{
    private const int RedisPort = 6379;
    private const int PoolPort = 22121;

    /// <summary>With three shards, the tags b, c and a are in the first, second and third shard.</summary>
    public static Task<WriteTarget> ClusterAsync(CliProject project, string name) =>
        RedisAsync(project, name, RedisPort, ["a", "b", "c"]);

    /// <summary>A standalone server, or the proxies of a Sentinel set.</summary>
    public static Task<WriteTarget> ServiceAsync(CliProject project, string name) =>
        RedisAsync(project, name, RedisPort, ["a"]);

    /// <summary>The same with TLS, and with what the binding Secret has now.</summary>
    public static async Task<WriteTarget> SecureServiceAsync(CliProject project, string name)
    {
        var address = await project.AddressAsync(name);
        var port = int.Parse(await BoundAsync("port"));
        var password = await BoundAsync("password");
        var host = await BoundAsync("host");
        var tls = new TlsSettings { CaCertificate = await BoundAsync("certificates") };
        return new WriteTarget(name, ["a"], node => new NodeRedisClient(_ => RespConnection.ConnectAsync(
            NodeNetwork.OptionsFor(node, address, port, password) with { Tls = tls, Host = host })));

        Task<string> BoundAsync(string key) => project.SecretAsync($"{name}-binding", key);
    }

    /// <summary>The first pool of twemproxy. It has more tags than shards, because the ring assigns them.</summary>
    public static Task<WriteTarget> PoolAsync(CliProject project, string name, int port = PoolPort) =>
        RedisAsync(project, name, port, ["amber", "birch", "cedar", "dune", "elm", "fjord"]);

    /// <summary>The master that a set's Sentinels name. These writers need no proxy on the master's node.</summary>
    public static async Task<WriteTarget> SentinelsAsync(CliProject project, string name)
    {
        const int SentinelPort = 26379;
        var sentinels = await project.AddressAsync($"{name}-sentinel");
        var password = await project.SecretAsync($"{name}-auth", "password");
        return new WriteTarget(
            $"{name}/sentinel", ["a"],
            node => new NodeRedisClient(node, () => FindMasterAsync(node), RedisPort, password));

        async Task<string> FindMasterAsync(string? node)
        {
            await using var sentinel = await NodeNetwork.ConnectToRedisAsync(node, sentinels, SentinelPort, password);
            var reply = await sentinel.ExecuteAsync(
                CancellationToken.None, "SENTINEL", "get-master-addr-by-name", name);
            if (reply.Items.Count == 0)
                throw new IOException("the Sentinel knows no master");

            var host = reply.Items[0].Text;
            if (System.Net.IPAddress.TryParse(host, out _))
                return host;

            // Only pods can resolve the names of pods.
            var pod = await project.GetAsync("Pod", host.Split('.')[0]);
            return (string?)pod?["status"]?["podIP"] ?? throw new IOException($"{host} has no address");
        }
    }

    public static async Task<WriteTarget> ZookeeperAsync(CliProject project, string name)
    {
        var address = await project.AddressAsync(name);
        return new WriteTarget(name, ["a"], node => new NodeZookeeperClient(node, () => Task.FromResult(address)));
    }

    private static async Task<WriteTarget> RedisAsync(CliProject project, string name, int port, string[] hashTags)
    {
        var address = await project.AddressAsync(name);
        var password = await project.SecretAsync($"{name}-auth", "password");
        return new WriteTarget(
            name, hashTags, node => new NodeRedisClient(node, () => Task.FromResult(address), port, password));
    }
}
