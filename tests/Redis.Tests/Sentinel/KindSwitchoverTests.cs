using System.Collections.Concurrent;
using System.Net.Sockets;
using System.Text;
using Redis.Tests.Harness;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Resp;

namespace Redis.Tests.Sentinel;

/// <summary>What the clients of a Sentinel set's master get while it gives up its role.</summary>
public sealed class KindSwitchoverTests : SetTest
{
    private readonly ConcurrentBag<string> _errorReplies = [];

    [PinnedServersTheory]
    [InlineData(null)]
    [InlineData(TestServers.Valkey91)]
    public async Task Switchover_ClientsReconnectAtOnce_GetNoErrorReplyAndNoWriteIsLostOrDoubled(string? version)
    {
        await Set.DisposeAsync();
        Set = new SetServers(version);
        var master = await FillAsync();
        var writer = SendUntilAnotherMasterAsync(master, "INCR", "counter");
        var worker = SendUntilAnotherMasterAsync(master, "BRPOP", "jobs", "0");
        await Set.UntilAsync(async () => (await Set.AskAsync(master, "CLIENT", "LIST")).Contains("cmd=brpop"));

        await Set.UntilAsync(async () =>
            (await master.CallAsync(new AgentCall.SwitchOver(null), Set.Deadline)).Outcome == AgentOutcome.Done);

        await worker;
        var acknowledged = await writer;
        Assert.Empty(_errorReplies);
        Assert.Equal($"{acknowledged}", await Set.AskAsync(await Set.FormedAsync(), "GET", "counter"));
    }

    [Fact]
    public async Task Switchover_TheAgentIsKilledMeanwhile_TheNextAgentAdmitsClientsAgain()
    {
        var master = await FillAsync();
        var replica = Set.Members.First(member => member != master);
        await Set.AskAsync(replica, "CLIENT", "PAUSE", "60000", "WRITE");
        await Set.AskAsync(master, "SET", "late", "1");
        var call = new AgentCall.SwitchOver(replica.Address);
        await Set.UntilAsync(async () => (await master.CallAsync(call, Set.Deadline)).Outcome == AgentOutcome.Done);

        Signals.KillGroup(master.Agent!);
        await Assert.ThrowsAsync<SocketException>(
            async () => await master.ConnectAsync(PodLayout.ServerPort, Set.Deadline));
        await master.StartAgentAsync(Set.Deadline);

        await Set.UntilAsync(async () => await Set.AskAsync(master, "SET", "later", "1") == "OK");
    }

    /// <summary>
    /// Repeats a command as a careless client would: it reconnects without a pause for as long as any Sentinel names
    /// this master, and never asks for the server's role.
    /// </summary>
    /// <returns>The number of successful replies.</returns>
    private async Task<int> SendUntilAnotherMasterAsync(LocalPod master, params string[] command)
    {
        var successes = 0;
        while (await ConnectWhileNamedAsync(master) is { } stream)
        {
            using var reader = new StreamReader(stream, Encoding.ASCII);
            try
            {
                await stream.WriteAsync(RespCommand.Create("AUTH", LocalPod.Password).Encoded, Set.Deadline);
                for (var reply = await reader.ReadLineAsync(Set.Deadline); reply is not null;)
                {
                    if (reply[0] == '-')
                        _errorReplies.Add(reply);
                    successes += reply[0] == ':' ? 1 : 0;
                    await stream.WriteAsync(RespCommand.Create(command).Encoded, Set.Deadline);
                    reply = await reader.ReadLineAsync(Set.Deadline);
                }
            }
            catch (IOException)
            {
                // A closed connection is allowed.
            }
        }

        return successes;
    }

    /// <summary>The Sentinel is asked after connecting, so that a slow test can't act on an outdated answer.</summary>
    private async Task<Stream?> ConnectWhileNamedAsync(LocalPod master)
    {
        Stream? stream = null;
        while (stream is null)
        {
            try
            {
                stream = await master.ConnectAsync(PodLayout.ServerPort, Set.Deadline);
            }
            catch (SocketException)
            {
                await Task.Delay(1, Set.Deadline);
            }
        }

        var named = await Set.AskAsync(Set.Sentinels[0], "SENTINEL", "GET-MASTER-ADDR-BY-NAME", SetServers.Name);
        if (named.StartsWith($"{master.Address}\n", StringComparison.Ordinal))
            return stream;
        await stream.DisposeAsync();
        return null;
    }
}
