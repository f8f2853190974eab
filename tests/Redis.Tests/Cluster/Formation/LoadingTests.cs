using Redis.Tests.Harness;
using RedisInfra.Admin.Cluster.Formation;
using RedisInfra.Admin.Servers;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;

namespace Redis.Tests.Cluster.Formation;

public sealed class LoadingTests
{
    /// <summary>A server that loads a data set, slowed down: the answer is LOADING for some seconds.</summary>
    [Fact]
    public async Task FormAsync_AMemberLoadsItsData_WaitsAndThenRefusesToFormOverIt()
    {
        using var deadline = new CancellationTokenSource(TimeSpan.FromSeconds(120));
        // 2000 keys of 20 ms each, unless it is told to hurry.
        await using var servers = await RedisServers.StartAsync(3, 0, "--key-load-delay", "20000",
            "--loading-process-events-interval-bytes", "1024", "--enable-debug-command", "yes");
        await using var connections = servers.Connect();
        var member = servers.Members[1];
        await connections.ExecuteAsync(member,
            [RespCommand.Create("CLUSTER", "ADDSLOTSRANGE", "0", "16383")], deadline.Token);
        await FillAsync(connections, member, deadline.Token);
        await connections.ExecuteAsync(member, [RespCommand.Create("SAVE")], deadline.Token);
        servers.Of(member).Kill();
        File.Delete(Path.Combine(servers.Of(member).Folder, "nodes.conf"));
        servers.Of(member).Restart();
        await servers.Of(member).WaitUntilListeningAsync(deadline.Token);
        var loads = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var former = new ClusterFormer(connections, servers.Desired, new FormerOptions
        {
            Report = reason =>
            {
                if (reason.Contains($"{member.Name} is still loading its data"))
                    loads.TrySetResult();
            },
        });

        var forming = former.FormAsync(deadline.Token);
        await Task.WhenAny(loads.Task, forming);
        Assert.True(loads.Task.IsCompleted, "it didn't wait");
        await connections.ExecuteAsync(
            member, [RespCommand.Create("CONFIG", "SET", "key-load-delay", "0")], deadline.Token);

        var refused = await Assert.ThrowsAsync<DiagnosticException>(() => forming);
        var found = Assert.Single(refused.Diagnostics);
        Assert.Equal("RI3013", found.Code);
        Assert.Contains(member.Name, found.Where);
    }

    /// <summary>A master refuses writes for its first two seconds.</summary>
    private static async Task FillAsync(
        ClusterConnections connections, RedisInfra.Model.Cluster.Topology.Member member,
        CancellationToken cancellationToken)
    {
        var fill = RespCommand.Create("DEBUG", "POPULATE", "2000");
        while (true)
        {
            try
            {
                await connections.ExecuteAsync(member, [RespCommand.Create("SET", "first", "1")], cancellationToken);
                await connections.ExecuteAsync(member, [fill], cancellationToken);
                return;
            }
            catch (RedisErrorException exception) when (exception.Code == "CLUSTERDOWN")
            {
                await Task.Delay(50, cancellationToken);
            }
        }
    }
}
