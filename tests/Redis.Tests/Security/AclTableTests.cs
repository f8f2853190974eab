using System.Text;
using Redis.Tests.Harness;
using RedisInfra.Admin.Servers;
using RedisInfra.Components;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Resp;

namespace Redis.Tests.Security;

/// <summary>Real servers and Sentinels of all versions decide which ACL rules exist.</summary>
public sealed class AclTableTests : IAsyncLifetime
{
    private const int MaxColumns = 120;
    private static readonly string[] s_versions =
        [TestServers.System, .. TestServers.Pinned.Except([TestServers.Redis62])];

    /// <summary>Rules that depend on modules aren't here, because these servers have none.</summary>
    private static readonly string[] s_rules =
    [
        "+get", "-get", "+GET", "+vadd", "+gett", "+", "+get|x", "+get|a:b", "-get|x", "+get|x|y", "+get|",
        "+select|0", "-select|0", "+config|get", "-config|get", "+CONFIG|GET", "+config|gett", "-config|gett",
        "+config|get|x", "+config|", "+ping", "+ping|x", "-ping|x", "+client|setname", "-client|setname",
        "+sentinel|masters", "-sentinel|masters", "+sentinel|master|x", "+hotkeys|get", "+commandlog|get",
        "+@read", "-@read", "+@READ", "+@reads", "+@", "+@all", "-@all", "+@read|x", "get", "@read",
        "~x", "~*", "~a(b)", "~x)", "%R~x", "%w~x", "%RW~x", "%WR~x", "%RR~x", "%X~x", "%~x", "%", "&x", "&*",
        "allkeys", "ALLKEYS", "resetkeys", "allchannels", "resetchannels", "allcommands", "nocommands", "allkey",
        "on", "off", "sanitize-payload", "skip-sanitize-payload", "clearselectors",
        "alldbs", "resetdbs", "db=0", "DB=0,1", "db=", "db=0,", "db=x", "db=-1",
        "(~x)", "(~x +@read)", "(+ping ~x) (%R~y)", "(~a(b))", "(allkeys)", "(db=0)", "(+gett)", "(on)",
        "(sanitize-payload)", "(clearselectors)", "(~x", "(~x) (~y", "((~x))", "(~x) )", "+ping)",
        "~* ~x", "~* %R~x", "allkeys ~x", "~* ~*", "~* allkeys", "~x ~*", "%RW~* ~x", "~* resetkeys ~x", "~* &x",
        "&* &x", "allchannels &x", "&* &*", "&* resetchannels &x", "&* ~x",
        "(~* ~x)", "~* (~x)", "(~*) (~x)", "(~*) ~x", "~* (~x) ~y",
    ];

    /// <summary>Rules that Redis accepts, but that are a mistake, because they permit nothing.</summary>
    private static readonly string[] s_pointless = ["~", "&", "%R", "%R~", "()"];

    private readonly CancellationTokenSource _deadline = new(TimeSpan.FromSeconds(60));
    private readonly string _folder = ServerFolder.Create("redisinfra-acl-");
    private readonly List<RedisServer> _servers = [];
    private readonly ClusterConnections _connections = new(new DirectConnector(), new ClusterAccess());

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        await _connections.DisposeAsync();
        foreach (var server in _servers)
            server.Dispose();
        Directory.Delete(_folder, recursive: true);
        _deadline.Dispose();
    }

    [PinnedServersTheory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Table_OfServersOrSentinels_HasTheWordsOfAllVersions(bool isOfSentinels)
    {
        await StartAsync(isOfSentinels);

        await CheckAsync(nameof(AclTable.Categories), AclTable.Categories, "ACL", "CAT");
        await CheckAsync(
            isOfSentinels ? nameof(AclTable.SentinelCommands) : nameof(AclTable.Commands),
            isOfSentinels ? AclTable.SentinelCommands : AclTable.Commands, "COMMAND", "LIST");
    }

    [PinnedServersTheory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Rules_OfEveryKind_AreAcceptedIfAnyVersionAcceptsThem(bool isOfSentinels)
    {
        await StartAsync(isOfSentinels);
        var syntax = isOfSentinels ? AclSyntax.Sentinel : AclSyntax.Redis;

        var different = new List<string>();
        foreach (var rules in s_rules.Concat(s_pointless))
        {
            var found = new Violations("test");
            UserRules.Check("Users", [new() { Name = "app", Rules = rules }], syntax, new(false, found), found);
            var isAccepted = (await found.AllAsync()).Count == 0;
            var replies = await AskAsync(["ACL", "SETUSER", "app", "reset", .. UserLines.Words(rules)]);
            if (isAccepted != (replies.Any(reply => !reply.IsError) && !s_pointless.Contains(rules)))
                different.Add($"{rules}: {(isAccepted ? "accepted" : "refused")}, but {string.Join("; ", replies)}");
        }

        Assert.True(different.Count == 0, string.Join('\n', different));
    }

    private async Task CheckAsync(string name, string[] table, params string[] command)
    {
        var words = (await AskAsync(command)).SelectMany(reply => reply.Items)
            .Select(word => word.Text.ToLowerInvariant()).Distinct().Order(StringComparer.Ordinal).ToArray();
        Assert.True(
            words.SequenceEqual(table),
            $"The servers have other words than AclTable.{name}. To renew it, replace its words with:{Text(words)}");
    }

    /// <summary>The words as in AclTable.cs.</summary>
    private static string Text(string[] words)
    {
        const string Indent = "\n        ";
        var (text, column) = (new StringBuilder(), MaxColumns);
        foreach (var word in words)
        {
            var isNewLine = column + 1 + word.Length > MaxColumns;
            text.Append(isNewLine ? Indent : " ").Append(word);
            column = (isNewLine ? Indent.Length - 1 : column + 1) + word.Length;
        }

        return text.ToString();
    }

    private async Task StartAsync(bool isOfSentinels)
    {
        foreach (var version in s_versions)
        {
            var port = FreePorts.Next();
            var folder = Directory.CreateDirectory(Path.Combine(_folder, $"{port}")).FullName;
            await File.WriteAllTextAsync(
                Path.Combine(folder, "redis.conf"), $"port {port}\nbind 127.0.0.1\nlogfile log\n", _deadline.Token);
            string[] mode = isOfSentinels ? ["--sentinel"] : ["--save", ""];
            _servers.Add(RedisServer.Start(version, folder, port, ["redis.conf", .. mode]));
        }

        foreach (var server in _servers)
            await server.WaitUntilListeningAsync(_deadline.Token);
    }

    /// <summary>The reply of each version.</summary>
    private Task<RespValue[]> AskAsync(string[] command) => Task.WhenAll(_servers.Select(async server =>
    {
        var member = new Member($"{server.Port}", 0, 0, "127.0.0.1", server.Port);
        return (await _connections.SendAsync(member, [RespCommand.Create(command)], default, _deadline.Token))[0];
    }));
}
