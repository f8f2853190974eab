using Redis.Tests.Servers;
using RedisInfra.Components;

namespace Redis.Tests.Scripts;

/// <summary>Files that a server was writing when it was killed.</summary>
public sealed class TemporaryFileTests : IDisposable
{
    private static readonly string[] s_temporary =
    [
        "temp-75.rdb", "temp-1798231218.9.rdb", "temp-rewriteaof-82.aof", "temp-rewriteaof-bg-82.aof",
        "appendonlydir/temp-appendonly.aof.incr", "appendonlydir/temp-appendonly.aof.manifest",
        "nodes.conf.tmp-9-1798231218000",
    ];

    private static readonly string[] s_others =
        ["dump.rdb", "backup.rdb", "temp-notes.txt", "temp-backup.rdb", "cache-1/temp-75.rdb", "temp-1/dump.rdb"];

    private readonly CancellationTokenSource _deadline = new(TimeSpan.FromSeconds(60));
    private readonly ScriptPods _pods = new();
    private readonly string _pod = $"127.{Random.Shared.Next(2, 250)}.30.1";

    public void Dispose()
    {
        _pods.Dispose();
        _deadline.Dispose();
    }

    [Fact]
    public async Task Start_RemovesThem_AndNothingElse()
    {
        AccessFiles.Write(_pods.Access, AccessFiles.Default("secret"), [OwnUser.Admin, OwnUser.Replica]);
        ScriptPods.Seed(PathOf(""), ["SET|key|1"]);
        foreach (var file in s_temporary.Concat(s_others).Select(PathOf))
        {
            Directory.CreateDirectory(Path.GetDirectoryName(file)!);
            await File.WriteAllTextAsync(file, "half of it");
        }

        _pods.Start(
            _pod, RedisClusterConfig.Scripts.Append(new("redis.conf", "bind * -::*\ndir /data\nappendonly yes\n")),
            new Dictionary<string, string> { ["POD_IP"] = _pod });
        while (!_pods.Log(_pod).Contains("Ready to accept connections"))
            await Task.Delay(20, _deadline.Token);

        Assert.Equal(s_others, s_temporary.Concat(s_others).Where(file => File.Exists(PathOf(file))));
        Assert.Equal("1", (await RedisCli.RunAsync(_deadline.Token, "-h", _pod, "GET", "key")).Trim());
    }

    private string PathOf(string file) => Path.Combine(_pods.Folder, _pod, "data", file);
}
