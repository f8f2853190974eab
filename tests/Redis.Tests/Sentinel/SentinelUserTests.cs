using Redis.Tests.Harness;
using RedisInfra.Components;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Security;
using RedisInfra.Redis.Info;

namespace Redis.Tests.Sentinel;

/// <summary>ACL users of a RedisSentinel, with real servers and Sentinels.</summary>
public sealed class SentinelUserTests : SetTest
{
    private const string Rules = "~app:* %R~shared:* &app.* +@read +@write +publish -@dangerous (~counts:* +incr)";

    /// <summary>All that redis.conf and the shell have a meaning for.</summary>
    private static readonly (string Name, string Password) s_app = ("app", "a-\"quoted\"-\\pass'word#$HOME");
    private static readonly (string Name, string Password) s_watch = ("watch.er_1", "a-password-of-the-watcher");

    public SentinelUserTests() => Mount(
        UserLines.Format(s_app.Name, Rules, s_app.Password),
        UserLines.Format(s_app.Name, "+ping +subscribe +sentinel|get-master-addr-by-name", s_app.Password)
        + UserLines.Format(s_watch.Name, "+@all -@dangerous +sentinel|masters", s_watch.Password));

    [Fact]
    public async Task Users_OnMastersReplicasAndSentinels_MayWhatTheirRulesSay_AndStayAfterRestarts()
    {
        var master = await Set.FormAsync();
        await MayAsync(master);

        // After a switchover, the new master has the user too. Then all pods stop at once.
        await master.StopAsync(Set.Deadline);
        await Set.StartAsync(master);
        await MayAsync(await Set.FormedAsync());
        await MayAsync(await Set.FormAsync());
    }

    /// <summary>First all servers accept both passwords, then only the new one.</summary>
    [Fact]
    public async Task Users_ChangedWhileServersRun_AreTakenByMastersReplicasAndSentinels()
    {
        const string Ask = "+sentinel|get-master-addr-by-name";
        var desired = (s_app.Name, Password: "a-new-password-of-the-app");
        var (old, lines) =
            (UserLines.Format("app", "~*", s_app.Password), UserLines.Format("app", "~* +get", desired.Password));
        var (oldAsk, ask) = (
            UserLines.Format("app", Ask, s_app.Password), UserLines.Format("app", Ask, desired.Password));
        await Set.FormAsync();

        await TakeUsersAsync(AclLines.Both(old, lines), AclLines.Both(oldAsk, ask));
        await AcceptAsync(s_app);
        await AcceptAsync(desired);
        await TakeUsersAsync(lines, ask);
        await AcceptAsync(desired);

        for (var index = 0; index < SetServers.Size; index++)
        {
            Assert.StartsWith("NOAUTH", await Set.AskAsync(Set.Members[index], s_app, "GET", "key"));
            Assert.StartsWith("NOAUTH", await Set.AskAsync(Set.Sentinels[index], s_app, "SENTINEL", "MASTERS"));
            Assert.StartsWith("NOAUTH", await Set.AskAsync(Set.Sentinels[index], s_watch, "SENTINEL", "MASTERS"));
        }

        await Set.FormedAsync();
    }

    private List<string> Mount(string users, string sentinelUsers) =>
        [.. Set.All.Select(pod => pod.Mount(pod.Kind == ServerKind.Member ? users : sentinelUsers))];

    private async Task TakeUsersAsync(string users, string sentinelUsers)
    {
        foreach (var (pod, revision) in Set.All.Zip(Mount(users, sentinelUsers)))
            Assert.Equal(AgentReply.Done, await pod.CallAsync(new AgentCall.Reload(revision), Set.Deadline));
    }

    private async Task AcceptAsync((string Name, string Password) user)
    {
        for (var index = 0; index < SetServers.Size; index++)
        {
            Assert.Equal("", await Set.AskAsync(Set.Members[index], user, "GET", "key"));
            Assert.StartsWith("127.", await Set.AskAsync(
                Set.Sentinels[index], user, "SENTINEL", "GET-MASTER-ADDR-BY-NAME", "cache"));
        }
    }

    private async Task MayAsync(LocalPod master)
    {
        Assert.Equal("OK", await Set.AskAsync(master, s_app, "SET", "app:1", "x"));
        Assert.Equal("OK", await Set.AskAsync(master, "SET", "shared:1", "y"));
        for (var index = 0; index < SetServers.Size; index++)
        {
            // The last write: what follows has the others too.
            while (await Set.AskAsync(Set.Members[index], s_app, "GET", "shared:1") != "y")
                await Task.Delay(100, Set.Deadline);
            Assert.Equal("x", await Set.AskAsync(Set.Members[index], s_app, "GET", "app:1"));
            Assert.Equal("0", await Set.AskAsync(Set.Members[index], s_app, "PUBLISH", "app.news", "z"));
            foreach (var command in new string[][]
                     {
                         ["GET", "other"], ["SET", "shared:1", "z"], ["DEL", "counts:1"], ["CONFIG", "GET", "*"],
                         ["ACL", "LIST"], ["PUBLISH", "other", "z"], ["FLUSHALL"],
                     })
            {
                Assert.StartsWith("NOPERM", await Set.AskAsync(Set.Members[index], s_app, command));
            }

            Assert.StartsWith("NOAUTH", await Set.AskAsync(Set.Members[index], (s_app.Name, "wrong"), "GET", "app:1"));
            Assert.StartsWith("NOAUTH", await Set.AskAsync(Set.Members[index], s_watch, "PING"));
        }

        Assert.NotEqual("", await Set.AskAsync(master, s_app, "INCR", "counts:1"));
        foreach (var sentinel in Set.Sentinels)
            await MayAtSentinelAsync(sentinel, master);
    }

    private async Task MayAtSentinelAsync(LocalPod sentinel, LocalPod master)
    {
        string[] ask = ["SENTINEL", "GET-MASTER-ADDR-BY-NAME", "cache"];
        Assert.StartsWith(master.Address, await Set.AskAsync(sentinel, s_app, ask));
        Assert.StartsWith("NOPERM", await Set.AskAsync(sentinel, s_app, "SENTINEL", "MASTERS"));
        Assert.StartsWith("NOPERM", await Set.AskAsync(sentinel, s_app, "SENTINEL", "FAILOVER", "cache"));
        Assert.Contains("num-slaves", await Set.AskAsync(sentinel, s_watch, "SENTINEL", "MASTERS"));
        Assert.StartsWith("NOPERM", await Set.AskAsync(sentinel, s_watch, "SENTINEL", "FAILOVER", "cache"));
        Assert.StartsWith("NOAUTH", await Set.AskAsync(sentinel, ("app", "wrong"), ask));
    }
}
