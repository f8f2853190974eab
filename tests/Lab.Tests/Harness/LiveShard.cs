using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace Lab.Tests.Harness;

/// <summary>A master and its only replica, of a Redis Cluster or a Sentinel set without TLS.</summary>
internal sealed record LiveShard(LivePod Master, LivePod Replica, string Password)
{
    /// <summary>In a cluster of three shards, keys with this tag are in the first shard.</summary>
    public const string Tag = "{b}";

    /// <param name="shard">The number of the shard in a cluster, and 0 for a set.</param>
    public static async Task<LiveShard> FindAsync(CliProject project, string name, int shard = 0)
    {
        var all = await project.PodsAsync(CliProject.MemberLabels(name));
        var members = all.OrderBy(pod => pod.Name).Skip(2 * shard).ToList();
        var found = new LiveShard(members[0], members[1], await project.SecretAsync($"{name}-auth", "password"));
        return await found.IsMasterAsync(members[0]) ? found : found with { Master = members[1], Replica = members[0] };
    }

    public ProxyClient Connect(LivePod pod) => new(pod.Address, LiveCluster.RedisPort, Password);

    public async Task<bool> IsMasterAsync(LivePod pod)
    {
        await using var client = Connect(pod);
        return InfoText.Parse(await client.SaysAsync("INFO", "replication")).Text("role") == "master";
    }

    /// <summary>Sends the master a command for each of so many keys with the <see cref="Tag"/>.</summary>
    public async Task<RespValue[]> SendAsync(string command, int keys, params string[] arguments)
    {
        await using var client = Connect(Master);
        var replies = await client.SendAsync(
            [.. Enumerable.Range(0, keys).Select(key => RespCommand.Create([command, $"{Tag}{key}", .. arguments]))]);
        Assert.DoesNotContain(replies, reply => reply.IsError);
        return replies;
    }

    public async Task<int> CountAsync(int keys, string value) =>
        (await SendAsync("GET", keys)).Count(reply => reply.Kind == RespKind.Bulk && reply.Text == value);
}
