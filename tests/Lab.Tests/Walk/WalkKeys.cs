using System.Net;
using RedisInfra.Kubernetes;
using RedisInfra.Redis.Resp;

namespace Lab.Tests.Walk;

/// <summary>
/// The application of a walk. It has keys of every type, with and without a TTL, and writes more keys all the time.
/// For each connection, it reads the address, the login and the CA from the deployment's binding Secret.
/// </summary>
internal sealed class WalkKeys : IAsyncDisposable
{
    /// <summary>Each kind of key exists at least this often, so that every shard has it.</summary>
    private const int Copies = 16;

    /// <summary>For each type, a command that writes KEY, and a command that reads it.</summary>
    private static readonly (string Write, string Read)[] s_types =
    [
        ("SET KEY KEY", "GET KEY"), ("RPUSH KEY KEY last", "LRANGE KEY 0 -1"), ("SADD KEY KEY", "SMEMBERS KEY"),
        ("ZADD KEY 1.5 KEY", "ZRANGE KEY 0 -1 WITHSCORES"), ("HSET KEY field KEY", "HGETALL KEY"),
        ("XADD KEY * field KEY", "XRANGE KEY - +"),
    ];

    private readonly CliProject _project;
    private readonly string _topology;
    private readonly NodeWriters _writers;
    private readonly List<Key> _keys = [];

    public WalkKeys(CliProject project, string topology)
    {
        _project = project;
        _topology = topology;
        string[] hashTags = ["a", "b", "c", "d"];
        _writers = new NodeWriters(new WriteTarget(Steps.Name, hashTags, CreateWriter), [Lab.Nodes[0]]);
    }

    /// <summary>Writes keys of every type to those databases that have none yet.</summary>
    public async Task FillAsync(int databases)
    {
        // twemproxy has no streams.
        var types = _topology switch { "zookeeper" => [], "twemproxy" => s_types[..^1], _ => s_types };
        foreach (var copy in Enumerable.Range(0, Math.Max(Copies, databases)).Except(_keys.Select(key => key.Copy)))
        {
            var database = copy % databases;
            await using var client = CreateClient(node: null, database);
            foreach (var (write, read) in types)
            {
                foreach (var expires in new[] { false, true })
                {
                    var name = $"{_keys.Count * 7919}:{write.Split(' ')[0]}";
                    await AskAsync(client, write, name);
                    if (expires)
                        await AskAsync(client, "EXPIRE KEY 86400", name);
                    var content = await DescribeAsync(client, read, name);
                    Assert.Contains(name, content);
                    _keys.Add(new Key(copy, database, name, read, content));
                }
            }
        }
    }

    /// <summary>Asserts that writes go on, and that no acknowledged key is missing or wrong.</summary>
    /// <param name="isExcused">Whether a fault may have cost this write.</param>
    public async Task VerifyAsync(Func<AcknowledgedWrite, bool> isExcused)
    {
        await _writers.GoOnAsync(Poll.Healing);
        var missing = await _writers.FindLostAsync();
        var lost = missing.Where(write => !isExcused(write)).Select(write => $"{write}").ToList();
        foreach (var database in _keys.GroupBy(key => key.Database))
        {
            await using var client = CreateClient(node: null, database.Key);
            foreach (var key in database)
            {
                if (await DescribeAsync(client, key.Read, key.Name) != key.Content)
                    lost.Add($"{key.Name} in database {key.Database}");
            }
        }

        Assert.True(lost.Count == 0, $"{lost.Count} keys are missing or wrong: {string.Join(", ", lost.Take(10))}");
    }

    public ValueTask DisposeAsync() => _writers.DisposeAsync();

    private static async Task<string> DescribeAsync(NodeRedisClient client, string read, string key)
    {
        var expires = await AskAsync(client, "TTL KEY", key) != "-1";
        return $"{await AskAsync(client, read, key)}, expires: {expires}";
    }

    private static async Task<string> AskAsync(NodeRedisClient client, string pattern, string key)
    {
        var command = pattern.Replace("KEY", key);
        string? reply = null;
        await Poll.UntilAsync(
            async () => (reply = await client.TryAsync(RespCommand.Create(command.Split(' ')))) is not null,
            TimeSpan.FromMinutes(1), () => $"an answer to {command}");
        return reply!;
    }

    private IWorkloadClient CreateWriter(string? node) => _topology == "zookeeper"
        ? new NodeZookeeperClient(node, () => ResolveAsync(Steps.Name))
        : CreateClient(node, database: 0);

    private NodeRedisClient CreateClient(string? node, int database) => new(async redirection =>
    {
        var secret = _topology == "twemproxy" ? $"{Steps.Name}-binding-main" : $"{Steps.Name}-binding";
        var binding = await _project.GetAsync("Secret", secret) ?? throw new IOException($"{secret} is missing");
        var (host, port) = redirection ?? (binding.SecretText("host")!, int.Parse(binding.SecretText("port")!));
        var address = await ResolveAsync(host);
        var tls = new TlsSettings { CaCertificate = binding.SecretText("certificates"), SkipNameCheck = true };
        var connection = await RespConnection.ConnectAsync(
            NodeNetwork.OptionsFor(node, address, port, binding.SecretText("password")!) with
            {
                Host = host,
                User = binding.SecretText("username"),
                Tls = binding.SecretText("ssl") == "true" ? tls : null,
            });
        if (database > 0)
            await connection.ExecuteAsync(RespCommand.Create("SELECT", $"{database}"));
        return connection;
    });

    /// <summary>Only pods can use the lab's DNS. A name begins with the name of its pod or Service.</summary>
    private async Task<string> ResolveAsync(string host)
    {
        if (IPAddress.TryParse(host, out _))
            return host;

        var name = host.Split('.')[0];
        return (string?)(await _project.GetAsync("Service", name))?["spec"]?["clusterIP"]
            ?? (string?)(await _project.GetAsync("Pod", name))?["status"]?["podIP"]
            ?? throw new IOException($"{host} has no address");
    }

    private sealed record Key(int Copy, int Database, string Name, string Read, string Content);
}
