using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using RedisInfra.Kubernetes;
using RedisInfra.Redis.Resp;

namespace Lab.Tests.Harness;

/// <summary>The deployed pods, asked one by one at their own addresses, which the lab's host can reach.</summary>
internal sealed class LiveCluster(CliProject project, string name = CliProject.Deployment)
{
    public const int Members = 6;
    public const int RedisPort = 6379;
    private static readonly TimeSpan s_answerWithin = TimeSpan.FromSeconds(30);
    private string? _password;
    private Login? _admin;
    private Task<Dictionary<string, string>>? _ips;

    /// <summary>The pods of the cluster that <see cref="CliProject.Write"/> declares.</summary>
    public static IEnumerable<string> Pods => PodsOf(CliProject.Deployment);

    /// <summary>Addresses of the members that have one and aren't terminating, by pod name.</summary>
    public async Task<Dictionary<string, string>> AddressesAsync() =>
        (await project.PodsAsync(CliProject.MemberLabels(name))).ToDictionary(pod => pod.Name, pod => pod.Address);

    /// <summary>The IP of the Service for clients.</summary>
    public Task<string> ServiceAsync() => project.AddressAsync(name);

    /// <summary>The pods of the masters, in the order of their names.</summary>
    public async Task<string[]> MastersAsync()
    {
        var masters = new List<string>();
        foreach (var (pod, address) in await AddressesAsync())
        {
            if ((await AskAsync(address, "INFO", "replication")).Contains("role:master", StringComparison.Ordinal))
                masters.Add(pod);
        }

        return [.. masters.Order(StringComparer.Ordinal)];
    }

    /// <summary>The pods of a shard with one replica. Either may be the master. It also works with TLS.</summary>
    public async Task<(string Master, string Replica)> ShardAsync(int shard)
    {
        var first = $"{name}-{shard}-0";
        var second = $"{name}-{shard}-1";
        var isFirstMaster = (await project.RedisAsync(first, "ROLE")).StartsWith("master", StringComparison.Ordinal);
        return isFirstMaster ? (first, second) : (second, first);
    }

    public async Task<string> PasswordAsync() => _password ??= await project.SecretAsync($"{name}-auth", "password");

    /// <summary>Connects as an application.</summary>
    public async Task<RespConnection> ConnectAsync(string address) =>
        await ConnectAsync(address, new Login(null, await PasswordAsync()));

    private async Task<RespConnection> ConnectAsync(string address, Login login)
    {
        // With TLS, redirections have the names of pods, which only pods can resolve.
        if (!IPAddress.TryParse(address, out _))
        {
            var pod = address.Split('.')[0];
            address = (await (_ips ??= IpsAsync())).GetValueOrDefault(pod) ?? (await (_ips = IpsAsync()))[pod];
        }

        return await RespConnection.ConnectAsync(new RespConnectionOptions
        {
            Name = $"{address}:{RedisPort}",
            Connect = async token =>
            {
                var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
                await socket.ConnectAsync(address, RedisPort, token);
                return new NetworkStream(socket, ownsSocket: true);
            },
            User = login.User,
            Password = login.Password,
            ConnectTimeout = TimeSpan.FromSeconds(1),
            CommandTimeout = TimeSpan.FromSeconds(2),
        });
    }

    /// <summary>A pod's answer as text; asked again for a while when it doesn't come in time.</summary>
    public async Task<string> AskAsync(string address, params string[] command) =>
        (await ReplyAsync(address, command)).Text;

    /// <summary>The same as it came.</summary>
    public Task<RespValue> ReplyAsync(string address, params string[] command) =>
        RetryAsync(() => AskOnceAsync(address, command));

    /// <summary>Repeats a request for a while if its answer doesn't come in time.</summary>
    public static async Task<RespValue> RetryAsync(Func<Task<RespValue>> request)
    {
        var start = Stopwatch.GetTimestamp();
        while (true)
        {
            try
            {
                return await request();
            }
            catch (RedisConnectionException) when (Stopwatch.GetElapsedTime(start) < s_answerWithin)
            {
                await Task.Delay(TimeSpan.FromMilliseconds(200));
            }
        }
    }

    /// <summary>Within the limit every member says ok for itself, knows six nodes, and has its link.</summary>
    public async Task IsWholeAsync(TimeSpan limit)
    {
        var last = "";
        await Poll.UntilAsync(
            async () =>
            {
                last = string.Join('\n', await Task.WhenAll((await AddressesAsync()).Select(DescribeAsync)));
                return last == string.Join('\n', PodsOf(name).Select(p => $"{p} whole"));
            },
            limit,
            () => $"a whole cluster; last seen:\n{last}");
    }

    private static IEnumerable<string> PodsOf(string deployment) =>
        from shard in Enumerable.Range(0, 3)
        from index in Enumerable.Range(0, 2)
        select $"{deployment}-{shard}-{index}";

    private async Task<Dictionary<string, string>> IpsAsync() =>
        (await project.GetAsync("Secret", $"{name}-ips"))!.SecretTexts().ToDictionary();

    private async Task<RespValue> AskOnceAsync(string address, params string[] command)
    {
        _admin ??= await project.AdminLoginAsync(name);
        await using var connection = await ConnectAsync(address, _admin);
        return await connection.ExecuteAsync(RespCommand.Create(command));
    }

    private async Task<string> DescribeAsync(KeyValuePair<string, string> pod)
    {
        try
        {
            var info = (await AskOnceAsync(pod.Value, "CLUSTER", "INFO")).Text;
            var replication = (await AskOnceAsync(pod.Value, "INFO", "replication")).Text;
            var nodes = (await AskOnceAsync(pod.Value, "CLUSTER", "NODES")).Text;
            string[] troubles = ["fail", "noaddr", "handshake", "disconnected"];
            var clean = !troubles.Any(t => nodes.Contains(t, StringComparison.Ordinal));
            string[] wanted = ["cluster_state:ok", "cluster_slots_ok:16384", "cluster_size:3",
                string.Create(CultureInfo.InvariantCulture, $"cluster_known_nodes:{Members}")];
            var linked = replication.Contains("role:master", StringComparison.Ordinal)
                ? replication.Contains("connected_slaves:1", StringComparison.Ordinal)
                : replication.Contains("master_link_status:up", StringComparison.Ordinal);
            return wanted.All(info.Contains) && clean && linked
                ? $"{pod.Key} whole"
                : $"{pod.Key} {pod.Value}\n{info}\n{replication}\n{nodes}";
        }
        catch (Exception lost) when (lost is RedisConnectionException or RedisErrorException)
        {
            return $"{pod.Key} {pod.Value} {lost.Message}";
        }
    }
}
