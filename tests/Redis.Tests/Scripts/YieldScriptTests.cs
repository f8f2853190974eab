using RedisInfra.Components;

namespace Redis.Tests.Scripts;

/// <summary>Whether a master of a Redis Cluster starts, for each answer of its replica.</summary>
public sealed class YieldScriptTests : IDisposable
{
    private const string Pod = "127.0.0.2";
    private const string Nodes = "replica 127.0.0.3:6379@16379 myself,slave master 0 0 1 connected\n";
    private const string End = "complete\n";
    private readonly CancellationTokenSource _deadline = new(TimeSpan.FromSeconds(60));
    private readonly ScriptPods _pods = new();

    public void Dispose()
    {
        _pods.Dispose();
        _deadline.Dispose();
    }

    [Theory]
    [InlineData(true, Nodes + "loading:0\r\nnumber_of_functions:0\r\n" + End)]
    [InlineData(true, "ERR unknown command 'CLUSTER', with args beginning with: 'NODES'\n" + End)]
    [InlineData(false, "")]
    [InlineData(false, Nodes)]
    [InlineData(false, "ERR max number of clients reached\n")]
    [InlineData(false, Nodes + "loading:1\r\n" + End)]
    [InlineData(false, Nodes + "number_of_functions:1\r\n" + End)]
    [InlineData(false, Nodes + "db3:keys=1,expires=0,avg_ttl=0\r\n" + End)]
    public Task EmptyMaster_StartsOnlyIfItsReplicaIsKnownToBeEmpty(bool starts, string answer) =>
        CheckAsync(starts, answer, "");

    [Theory]
    [InlineData(false, 501, 3)]
    [InlineData(true, 500, 3)]
    [InlineData(true, 501, -1)]
    public Task MasterWithASnapshot_StartsUnlessARunningReplicaIsAhead(bool starts, int offset, int downSeconds) =>
        CheckAsync(
            starts,
            $"{Nodes}slave_repl_offset:{offset}\r\nmaster_link_down_since_seconds:{downSeconds}\r\ndb0:keys=1\r\n{End}",
            "500");

    private async Task CheckAsync(bool starts, string answer, string saved)
    {
        Directory.CreateDirectory(Path.Combine(_pods.Folder, "set"));
        await File.WriteAllTextAsync(Path.Combine(_pods.Folder, "set/members"), $"0 {Pod}\n0 127.0.0.3\n");
        var files = new Dictionary<string, string>(RedisClusterConfig.Scripts)
        {
            ["answer"] = answer,
            ["cli.sh"] = "cat /etc/redisinfra/answer",
            ["nodes.conf"] = $"master {Pod}:6379@16379 myself,master - 0 0 1 connected 0-16383\n"
                + Nodes.Replace("myself,", ""),
            // One round instead of four minutes.
            ["yield.sh"] = RedisClusterConfig.Scripts["yield.sh"].Replace("-lt 240", "-lt 1").Replace("sleep 1", ":"),
            ["start.sh"] =
                $"cp /etc/redisinfra/nodes.conf /data; sh /etc/redisinfra/yield.sh {saved}; echo \"exit $?\"",
        };

        _pods.Start(Pod, files, new Dictionary<string, string> { ["REDIS_RESTART_DELAY_SECONDS"] = "6" });
        await _pods.EndsAsync(Pod, _deadline.Token);

        Assert.EndsWith(starts ? "exit 0\n" : "exit 1\n", _pods.Log(Pod));
    }
}
