using System.Collections.Immutable;
using System.Globalization;
using Redis.Tests.Servers;
using RedisInfra.Components;

namespace Redis.Tests.Scripts;

/// <summary>Users that change while a pod with scripts runs.</summary>
public sealed class AccessScriptTests : IDisposable
{
    private static readonly (string Name, string Password) s_app = ("app", "a-\"quoted\"-\\pass'word#$HOME");
    private static readonly (string Name, string Password) s_young = ("app", "another-password-of-it");
    private static readonly (string Name, string Password) s_gone = ("gone", "a-password-of-nobody");
    private readonly string _pod =
        string.Create(CultureInfo.InvariantCulture, $"127.{Random.Shared.Next(2, 250)}.50.1");

    private readonly ScriptPods _pods = new();
    private readonly CancellationTokenSource _deadline = new(TimeSpan.FromSeconds(90));

    public void Dispose()
    {
        _pods.Dispose();
        _deadline.Dispose();
    }

    [Fact]
    public async Task Access_NewChangedAndRemovedUsers_AreThoseOfTheRunningServer()
    {
        Give(UserLines.Of("app", "~* +get", s_app.Password), UserLines.Of("gone", "+ping", s_gone.Password));
        Start();
        await ReadyAsync();
        Assert.Equal("PONG", await AskAsync(s_gone, "PING"));

        var revision = Give(
            UserLines.Of("app", "~a:* +set", s_young.Password, s_app.Password), UserLines.Of("new", "+ping", "x"));
        Assert.Equal(0, await AccessAsync(revision));

        Assert.Equal("OK", await AskAsync(s_app, "SET", "a:1", "1"));
        Assert.Equal("OK", await AskAsync(s_young, "SET", "a:1", "2"));
        Assert.StartsWith("NOPERM", await AskAsync(s_young, "GET", "a:1"));
        Assert.Equal("PONG", await AskAsync(("new", "x"), "PING"));
        Assert.StartsWith("NOAUTH", await AskAsync(s_gone, "PING"));

        // Nobody runs access.sh.
        Give(UserLines.Of("app", "~a:* +get", s_young.Password));
        while (!_pods.Log(_pod).Contains("users, ports or certificates have changed")
            || await AskAsync(s_young, "GET", "a:1") != "2")
        {
            await Task.Delay(100, _deadline.Token);
        }

        Assert.StartsWith("NOAUTH", await AskAsync(s_app, "GET", "a:1"));
    }

    [Fact]
    public async Task Access_EarlierRunFailedWithAShortReplTimeout_SetsItBack()
    {
        var revision = Give();
        Start();
        await ReadyAsync();
        await AskAsync(("default", s_app.Password), "CONFIG", "SET", "repl-timeout", "1");
        await File.WriteAllTextAsync(Path.Combine(_pods.Folder, _pod, "run", "repl-timeout"), "45");

        Assert.Equal(0, await AccessAsync(revision));

        Assert.Equal("45", await SettingsAsync("repl-timeout"));
    }

    /// <summary>If the pod noted a port or password that its server lacks, it could never log in again.</summary>
    [Theory]
    [InlineData("internal", "tls")]
    [InlineData("admin", "a-later-password")]
    public async Task Access_KubeletWritesFilesMeanwhile_ThePodCanStillLogIn(string file, string text)
    {
        var revision = Give();
        Start();
        await ReadyAsync();
        // access.sh runs this script before it changes the server.
        await File.WriteAllTextAsync(
            Path.Combine(_pods.Folder, _pod, "etc", "drift.sh"), $"echo {text} > {Path.Combine(_pods.Access, file)}");

        Assert.Equal(0, await AccessAsync(revision));

        Assert.Equal(0, await _pods.RunAsync(
            _pod, $"cli.sh -e -h {_pod} PING", ImmutableDictionary<string, string>.Empty, _deadline.Token));
    }

    /// <summary>The server doesn't end again and again, but waits until somebody repairs its file.</summary>
    [Fact]
    public async Task Start_DamagedFile_WaitsForRepair_AndKeepsWhatCanBeRead()
    {
        Give(UserLines.Of("app", "~* +@all", s_app.Password));
        Start(new RedisPersistence());
        await ReadyAsync();
        foreach (var key in Enumerable.Range(0, 100))
            Assert.Equal("OK", await AskAsync(s_app, "SET", $"{key}", "1"));
        _pods.Damage(_pod);

        Start(new RedisPersistence());
        while (!_pods.Log(_pod).Contains("run: ./redisinfra repair data"))
            await Task.Delay(100, _deadline.Token);
        Assert.Contains("bytes of appendonly.aof.1.incr.aof can not be read", _pods.Log(_pod));
        Assert.Equal(0, await _pods.RunAsync(_pod, "repair.sh", new Dictionary<string, string>(), _deadline.Token));

        // The container ends, and the kubelet starts it again.
        _pods.Kill(_pod);
        Start(new RedisPersistence());
        await ReadyAsync();
        Assert.InRange(int.Parse(await AskAsync(s_app, "DBSIZE"), CultureInfo.InvariantCulture), 10, 99);
        Assert.Single(Directory.GetDirectories(Path.Combine(_pods.Folder, _pod, "data"), "damaged-*"));
    }

    [Fact]
    public async Task Start_FilesOfANewerVersion_AreNotCalledDamaged()
    {
        var snapshot = Path.Combine(_pods.Folder, _pod, "data", "dump.rdb");
        Give(UserLines.Of("app", "~* +@all", s_app.Password));
        Start(RedisPersistence.Rdb());
        await ReadyAsync();
        Assert.Equal("OK", await AskAsync(s_app, "SAVE"));
        _pods.Kill(_pod);
        byte[] newer = [.. "REDIS0079"u8, .. File.ReadAllBytes(snapshot).Skip("REDIS0079".Length)];
        await File.WriteAllBytesAsync(snapshot, newer);

        Start(RedisPersistence.Rdb());
        while (!_pods.Log(_pod).Contains("set the image back"))
            await Task.Delay(100, _deadline.Token);

        Assert.Equal(1, await _pods.RunAsync(_pod, "repair.sh", new Dictionary<string, string>(), _deadline.Token));
        Assert.DoesNotContain("discard", _pods.Log(_pod));
        Assert.Equal(newer, await File.ReadAllBytesAsync(snapshot));
    }

    [Fact]
    public async Task Access_RuleThatRedisRefuses_IsReported_AndACheckChangesNothing()
    {
        const string Refusal = "ERR Error in ACL SETUSER modifier '+nosuch': Unknown command or category name in ACL";
        Give(UserLines.Of("app", "+ping", s_app.Password));
        Start();
        await ReadyAsync();

        Assert.Equal(0, await AccessAsync("check 'user app reset on ~x (+get ~y)'"));
        Assert.Equal(1, await AccessAsync("check 'user good reset on +get\nuser app reset on +nosuch\n'"));

        Assert.EndsWith($"\napp: {Refusal}\n", _pods.Log(_pod));
        Assert.Equal("PONG", await AskAsync(s_app, "PING"));
        Assert.Equal("app\ndefault\nredisinfra-admin", await AskAsync(("default", s_app.Password), "ACL", "USERS"));
        Assert.Equal(1, await AccessAsync(Give(UserLines.Of("app", "+nosuch", s_app.Password))));
        Assert.Equal("PONG", await AskAsync(s_app, "PING"));
    }

    /// <summary>A setting that isn't declared any more gets the value of redis.conf, or the default.</summary>
    [Fact]
    public async Task Access_ChangedSettings_AreThoseOfTheRunningServer()
    {
        GiveSettings("maxclients 500", "hz 20", "repl-backlog-ttl 60", "notify-keyspace-events KEA");
        Start();
        await ReadyAsync();
        Assert.Equal("20 60 AKE", await SettingsAsync("hz", "repl-backlog-ttl", "notify-keyspace-events"));

        Assert.Equal(1, await AccessAsync("try 'hz x\nof-a-newer-redis 1\ntimeout 7\n'"));
        Assert.Contains("hz x: argument couldn't be parsed", _pods.Log(_pod));
        Assert.Contains("of-a-newer-redis 1: Bad directive", _pods.Log(_pod));
        Assert.Equal(0, await AccessAsync("try 'timeout 7\nmaxclients 1\n'"));
        Assert.Equal("0", await SettingsAsync("timeout"));
        Assert.Equal(0, await AccessAsync(GiveSettings(
            "hz 30", "notify-keyspace-events \"\"", "client-output-buffer-limit normal 1mb 0 0")));

        Assert.Equal("30 3600 ", await SettingsAsync("hz", "repl-backlog-ttl", "notify-keyspace-events"));
        Assert.StartsWith("normal 1048576 0 0", await SettingsAsync("client-output-buffer-limit"));
        Assert.Equal("77", await SettingsAsync("maxclients"));

        // A change that fails half way is set back.
        Assert.Equal(1, await AccessAsync(GiveSettings("hz 40", "maxmemory-samples x", "unknown 1", "timeout 5")));
        Assert.Equal(0, await AccessAsync(GiveSettings("hz 30", "notify-keyspace-events 'Ex'")));
        Assert.Equal("30 0 xE", await SettingsAsync("hz", "timeout", "notify-keyspace-events"));
        Assert.Empty(await DriftAsync());
    }

    /// <summary>The server needs 20 s to load its data, and some time until it listens.</summary>
    [Fact]
    public async Task Access_ServerThatStartsAndLoads_HasTheNewUsers()
    {
        Give(UserLines.Of("app", "~* +get", s_app.Password));
        Start();
        await ReadyAsync();
        await AskAsync(("default", s_app.Password), "DEBUG", "POPULATE", "10000");
        await AskAsync(("default", s_app.Password), "SAVE");
        _pods.Kill(_pod);
        Start();

        var revision = Give(UserLines.Of("app", "~* +get", s_young.Password));
        while (await AccessAsync(revision) != 0)
            await Task.Delay(50, _deadline.Token);

        Assert.StartsWith("LOADING", await AskAsync(s_young, "GET", "key:1"));
        Assert.StartsWith("NOAUTH", await AskAsync(s_app, "GET", "key:1"));
    }

    [Fact]
    public async Task Drift_ChangesByHand_AreFound_AndSetBackIfThatIsSafe()
    {
        var revision = Give(UserLines.Of("app", "~* +get", s_app.Password));
        Start();
        await ReadyAsync();
        Assert.Empty(await DriftAsync());
        var admin = ("default", s_app.Password);

        await AskAsync(admin, "ACL", "DELUSER", "app");
        await AskAsync(admin, "ACL", "SETUSER", "other", "on", "nopass");
        await AskAsync(admin, "CONFIG", "SET", "save", "", "notify-keyspace-events", "KEA", "maxmemory", "1gb");

        const string Unsafe = "unsafe maxmemory 134217728";
        Assert.Equal(
            ["setting notify-keyspace-events", "setting save", Unsafe, "user app", "user other"], await DriftAsync());
        // As when a certificate is renewed, without an update.
        Assert.Equal(0, await AccessAsync(""));
        Assert.Equal(["setting notify-keyspace-events", "setting save", Unsafe], await DriftAsync());
        Assert.Equal(0, await AccessAsync(revision));
        Assert.Equal([Unsafe], await DriftAsync());
        Assert.Equal(" 1073741824", await SettingsAsync("notify-keyspace-events", "maxmemory"));
        Assert.NotEqual("", await SettingsAsync("save"));
    }

    private async Task<IEnumerable<string>> DriftAsync()
    {
        Assert.Equal(0, await _pods.RunAsync(
            _pod, "drift.sh > drift; :", ImmutableDictionary<string, string>.Empty, _deadline.Token));
        return File.ReadAllLines(Path.Combine(_pods.Folder, _pod, "drift")).Order(StringComparer.Ordinal);
    }

    private string Give(params string[] users) => AccessFiles.Write(
        _pods.Access, AccessFiles.Default(s_app.Password) + string.Concat(users), [OwnUser.Admin]);

    private string GiveSettings(params string[] lines) => AccessFiles.Write(
        _pods.Access, AccessFiles.Default(s_app.Password), [OwnUser.Admin],
        settings: string.Concat(lines.Select(line => line + "\n")));

    private async Task<string> SettingsAsync(params string[] names)
    {
        var values = new List<string>();
        foreach (var name in names)
        {
            var lines = (await AskAsync(("default", s_app.Password), "CONFIG", "GET", name)).Split('\n');
            values.Add(lines.Length > 1 ? lines[1] : "");
        }

        return string.Join(' ', values);
    }

    private void Start(RedisPersistence? persistence = null)
    {
        var values = new ServerConfigValues(
            Quantity.Mebibytes(256), 50, ImmutableDictionary<string, string>.Empty, []);
        var conf = ServerConfig.Render(new RedisStorage.Claims(), persistence ?? RedisPersistence.Rdb(), values)
            + "maxclients 77\nenable-debug-command yes\n"
            + "key-load-delay 2000\nloading-process-events-interval-bytes 1024\n";
        _pods.Start(
            _pod, ScriptPods.Shared.Append(new("redis.conf", ScriptPods.WithoutGate(conf))),
            ImmutableDictionary<string, string>.Empty);
    }

    private Task<int> AccessAsync(string arguments) => _pods.RunAsync(
        _pod, $"access.sh {arguments}", ImmutableDictionary<string, string>.Empty, _deadline.Token);

    private async Task ReadyAsync()
    {
        while (!PulsePort.IsOpen(_pod, ContainerParts.HealthPort))
            await Task.Delay(50, _deadline.Token);
    }

    private async Task<string> AskAsync((string Name, string Password) user, params string[] command)
    {
        string[] login = ["-h", _pod, "--user", user.Name, "--pass", user.Password, "--no-auth-warning"];
        return (await RedisCli.RunAsync(_deadline.Token, [.. login, .. command])).Trim();
    }
}
