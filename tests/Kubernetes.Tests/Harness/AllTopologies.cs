namespace Kubernetes.Tests.Harness;

/// <summary>A small deployment of each topology in one stack, each with a key on its claims.</summary>
internal static class AllTopologies
{
    private const string Small = "resources: { cpu: 10m, memory: 64Mi }";
    private const int ProxyPort = 22121;

    public static readonly string[] Names = ["alone", "pool", "set", "shards", "zk"];

    /// <param name="project">The project.</param>
    /// <param name="all">Keys that every deployment has besides, each followed by a comma.</param>
    /// <param name="size">The size of all claims.</param>
    public static void WriteAll(this CliProject project, string all = "", string size = "100Mi")
    {
        var claims = $"storage: {{ claims: {{ size: {size} }} }}";
        var common = $"{all} networkPolicy: false";
        File.WriteAllText(project.StackFile, $$"""
            config:
              kubernetes:context: {{Lab.Context}}
              kubernetes:namespace: {{project.Namespace}}
              redis-infra:redis:
                alone: { topology: standalone, {{common}}, {{claims}}, {{Small}}, tls: {},
                  users: [ { name: app, rules: "~app:* +@read" } ] }
                pool: { topology: twemproxy, {{common}}, proxy: { {{Small}} },
                  pools: { main: { port: {{ProxyPort}}, shards: 1, {{claims}}, {{Small}} } } }
                set: { topology: sentinel, {{common}}, {{claims}}, {{Small}}, replicasPerShard: 1, proxy: none,
                  faultTolerance: none, sentinelResources: { cpu: 10m, memory: 48Mi } }
                shards: { topology: cluster, {{common}}, {{claims}}, {{Small}}, replicasPerShard: 0, tls: {} }
                zk: { topology: zookeeper, {{common}}, {{claims}}, servers: 1, tls: { plainText: true },
                  resources: { cpu: 10m, memory: 256Mi } }
            """ + "\n");
    }

    public static async Task WriteKeysAsync(this CliProject project)
    {
        // On a busy machine, kubectl adds warnings of its own.
        Assert.Contains("OK", await project.RedisAsync("alone-0", "SET key kept"));
        Assert.Contains("OK", await project.RedisAsync("shards-0-0", "-c SET key kept"));
        // One of them is the master.
        await project.RedisAsync("set-0", "SET key kept || :");
        await project.RedisAsync("set-1", "SET key kept || :");
        await using var proxy = await project.ConnectAsync("pool", ProxyPort);
        await proxy.WriteAsync("key", 10, Poll.Healing);
        await using var ensemble = new ZookeeperClient(await project.AddressAsync("zk"));
        await ensemble.CreateAsync("/key", "kept");
    }

    public static async Task HasKeysAsync(this CliProject project)
    {
        foreach (var pod in new[] { "alone-0", "shards-0-0", "set-0", "set-1" })
            Assert.Contains("kept", $"{pod}: {await project.RedisAsync(pod, "-c GET key")}");
        await using var proxy = await project.ConnectAsync("pool", ProxyPort);
        await proxy.HasAllAsync("key", 10);
        await using var ensemble = new ZookeeperClient(await project.AddressAsync("zk"));
        Assert.Equal("kept", await ensemble.ReadAsync("/key"));
    }

    /// <summary>The name and the content of every Secret.</summary>
    public static Task<string> SecretsAsync(this CliProject project) =>
        project.KubectlAsync("get", "secrets", "-o", "jsonpath={range .items[*]}{.metadata.name} {.data};{end}");

    /// <summary>The uids of all objects, by "kind/name".</summary>
    public static async Task<SortedDictionary<string, string>> UidsAsync(this CliProject project) => new(
        (await project.ObjectsAsync()).ToDictionary(one => one.Key, one => one.Value.Uid), StringComparer.Ordinal);
}
