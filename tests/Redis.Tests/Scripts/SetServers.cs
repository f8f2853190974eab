using System.Collections.Immutable;
using Redis.Tests.Servers;
using RedisInfra.Components;

namespace Redis.Tests.Scripts;

/// <summary>
/// Members and Sentinels by the pods' scripts, each at an address of its own of loopback, which stands for the pod's
/// name: 127.X.1N.1 and 127.X.2N.1.
/// </summary>
internal sealed class SetServers : IDisposable
{
    public const int Size = 3;
    private const string MasterName = "cache";
    private const string Password = "a-\"quoted\"-\\pass'word#$HOME";
    private const string SentinelPassword = "another-\"one\"-\\x";
    private readonly ScriptPods _pods = new();
    private readonly int _net = Random.Shared.Next(2, 250);
    private readonly RedisPersistence _persistence;
    private readonly CancellationToken _deadline;
    private string _revision = "";
    private string _sentinelRevision = "";

    /// <param name="persistence">What members write.</param>
    /// <param name="deadline">When everything ends.</param>
    /// <param name="users">The lines of the members' users.</param>
    /// <param name="sentinelUsers">Those of the Sentinels'.</param>
    public SetServers(
        RedisPersistence persistence, CancellationToken deadline, string users = "", string sentinelUsers = "")
    {
        (_persistence, _deadline) = (persistence, deadline);
        GiveUsers(users, sentinelUsers);
        Directory.CreateDirectory(Path.Combine(_pods.Folder, "set"));
        File.WriteAllLines(Path.Combine(_pods.Folder, "set/members"), Enumerable.Range(0, Size).Select(Member));
        File.WriteAllLines(Path.Combine(_pods.Folder, "set/sentinels"), Enumerable.Range(0, Size).Select(Sentinel));
    }

    /// <summary>Changes the users of running pods, as the kubelet does.</summary>
    public void GiveUsers(string users, string sentinelUsers)
    {
        OwnUser[] own = [OwnUser.Admin, OwnUser.Replica, OwnUser.Sentinel, OwnUser.Exporter];
        _revision = AccessFiles.Write(_pods.Access, AccessFiles.Default(Password) + users, own);
        _sentinelRevision = AccessFiles.Write(
            SentinelAccess, AccessFiles.Default(SentinelPassword) + sentinelUsers, own, areSentinels: true);
    }

    /// <summary>Makes all servers and Sentinels use these users, as an update does.</summary>
    public async Task TakeUsersAsync(string users, string sentinelUsers)
    {
        GiveUsers(users, sentinelUsers);
        for (var index = 0; index < Size; index++)
        {
            Assert.Equal(0, await _pods.RunAsync(
                Member(index), $"access.sh {_revision}", Environment(), _deadline));
            Assert.Equal(0, await _pods.RunAsync(
                Sentinel(index), $"access.sh {_sentinelRevision}", SentinelEnvironment(), _deadline));
        }
    }

    private string SentinelAccess => $"{_pods.Access}-of-sentinels";

    public string Member(int index) => $"127.{_net}.{10 + index}.1";

    public string Sentinel(int index) => $"127.{_net}.{20 + index}.1";

    /// <summary>Whether members wait for missing ones for 2 rounds instead of 10 or 30, and look more often.</summary>
    public bool IsImpatient { get; init; }

    /// <param name="index">Its number.</param>
    /// <param name="directives">More lines for its redis.conf.</param>
    public void StartMember(int index, string directives = "") => Start(
        Member(index),
        IsImpatient ? SentinelConfigs.MemberScripts.ToDictionary(script => script.Key, Hurry)
            : SentinelConfigs.MemberScripts,
        "redis.conf",
        SentinelConfigs.Member(
            new RedisStorage.Claims(), _persistence, 1,
            new ServerConfigValues(
                Quantity.Mebibytes(256), 50, ImmutableDictionary<string, string>.Empty, [])) + directives,
        Environment());

    private static string Hurry(KeyValuePair<string, string> script) => script.Key != "watch.sh" ? script.Value
        : script.Value.Replace("is_decided 10", "is_decided 2").Replace("is_decided 30", "is_decided 2")
            .Replace("% 10", "% 3").Replace("% 30", "% 3").Replace("sleep 1", "sleep 0.3");

    public void StartSentinel(int index) => Start(
        Sentinel(index),
        SentinelConfigs.SentinelScripts.ToDictionary(
            script => script.Key, script => script.Value.Replace(Logins.Folder, SentinelAccess)),
        "sentinel.conf",
        SentinelConfigs.Sentinel(MasterName, 2, TimeSpan.FromSeconds(5), TimeSpan.FromSeconds(20)),
        SentinelEnvironment());

    public void StartAll()
    {
        for (var index = 0; index < Size; index++)
        {
            StartMember(index);
            StartSentinel(index);
        }
    }

    /// <summary>As its exporter.</summary>
    public async Task<string> AskAsExporterAsync(int sentinel, params string[] command) => (await RedisCli.RunAsync(
        _deadline,
        [
            "-h", Sentinel(sentinel), "-p", "26379", "--user", OwnUser.Exporter.Name,
            "--pass", AccessFiles.PasswordOf(OwnUser.Exporter),
            "--no-auth-warning", .. command,
        ])).Trim();

    /// <summary>As who may everything.</summary>
    public async Task<string> AskAsync(int sentinel, params string[] command) => (await RedisCli.RunAsync(
        _deadline,
        ["-h", Sentinel(sentinel), "-p", "26379", "--pass", SentinelPassword, "--no-auth-warning", .. command])).Trim();

    /// <summary>See <see cref="ScriptPods.Kill"/>.</summary>
    public void Kill(string pod, bool withDisk = false) => _pods.Kill(pod, withDisk);

    /// <summary>preStop.</summary>
    public Task StopAsync(int index) => _pods.RunAsync(
        Member(index), $"stop.sh {SentinelDefaults.PauseMilliseconds}", Environment(), _deadline);

    public Task<string> CliAsync(int index, params string[] command) =>
        AskAsync(["-h", Member(index), "--pass", Password, .. command]);

    /// <summary>The same as a user.</summary>
    public Task<string> CliAsync(int index, (string Name, string Password) user, params string[] command) =>
        AskAsync(["-h", Member(index), "--user", user.Name, "--pass", user.Password, .. command]);

    public Task<string> SentinelCliAsync(int index, (string Name, string Password) user, params string[] command) =>
        AskAsync([
            "-h", Sentinel(index), "-p", "26379", "--user", user.Name, "--pass", user.Password, .. command]);

    /// <summary>Damages a member's append-only file. It starts, ends by itself, and starts again.</summary>
    public async Task DamageAsync(int index)
    {
        _pods.Damage(Member(index));
        StartMember(index);
        await _pods.EndsAsync(Member(index), _deadline);
        StartMember(index);
    }

    /// <summary>See <see cref="ScriptPods.SeedAsync"/>.</summary>
    public Task SeedAsync(int index, params string[] commands) => _pods.SeedAsync(Member(index), commands, _deadline);

    /// <summary>See <see cref="ScriptPods.Log"/>.</summary>
    public string Log(string pod) => _pods.Log(pod);

    public async Task<IReadOnlyList<int>> MastersAsync()
    {
        var masters = new List<int>();
        for (var index = 0; index < Size; index++)
        {
            if ((await CliAsync(index, "INFO", "replication")).Contains("role:master"))
                masters.Add(index);
        }

        return masters;
    }

    /// <summary>Waits for one master that all others follow, ready to be promoted, that takes writes and that all
    /// Sentinels watch. The kubelet sees all of them ready.</summary>
    public async Task<int> FormedAsync()
    {
        while (true)
        {
            if (_pods.Addresses.All(pod => PulsePort.IsOpen(pod, ContainerParts.HealthPort))
                && await MastersAsync() is [var master] && await IsFollowedAsync(master))
            {
                return master;
            }

            await Task.Delay(100, _deadline);
        }
    }

    /// <summary>Waits until each Sentinel knows the others and the replicas. It learns them from the master.</summary>
    public async Task CanFailOverAsync()
    {
        for (var index = 0; index < Size; index++)
        {
            while (!(await AskSentinelAsync(index, "MASTER")).Contains("num-slaves\n2\nnum-other-sentinels\n2\n"))
                await Task.Delay(100, _deadline);
        }
    }

    /// <summary>A Sentinel forgets whom it knows besides the master.</summary>
    public async Task ForgetReplicasAsync(int sentinel) =>
        Assert.Equal("1", (await AskSentinelAsync(sentinel, "RESET")).Trim());

    public void Dispose() => _pods.Dispose();

    private async Task<bool> IsFollowedAsync(int master)
    {
        for (var index = 0; index < Size; index++)
        {
            if (index != master && !await IsReplicaAsync(index))
                return false;
            var watched = await WatchedAsync(index);
            if (!watched.StartsWith(Member(master) + "\n", StringComparison.Ordinal))
                return false;
        }

        return await CliAsync(master, "SET", "probe", "1") == "OK";
    }

    private async Task<bool> IsReplicaAsync(int member)
    {
        var info = await CliAsync(member, "INFO", "replication");
        return info.Contains("master_link_status:up") && info.Contains("slave_priority:100");
    }

    private Task<string> WatchedAsync(int sentinel) => AskSentinelAsync(sentinel, "GET-MASTER-ADDR-BY-NAME");

    private Task<string> AskSentinelAsync(int sentinel, string command) => AskAsync([
        "-h", Sentinel(sentinel), "-p", "26379", "--pass", SentinelPassword, "SENTINEL", command, MasterName]);

    /// <summary>Nothing where nobody answers.</summary>
    private async Task<string> AskAsync(string[] arguments)
    {
        try
        {
            return (await RedisCli.RunAsync(_deadline, ["--no-auth-warning", .. arguments])).Trim();
        }
        catch (InvalidOperationException)
        {
            return "";
        }
    }

    private void Start(
        string pod, IReadOnlyDictionary<string, string> scripts, string file, string config,
        Dictionary<string, string> environment) =>
        _pods.Start(pod, scripts.Append(new(file, config)), environment);

    private static Dictionary<string, string> Environment() => new() { ["MASTER_NAME"] = MasterName };

    private static Dictionary<string, string> SentinelEnvironment() =>
        new(Environment()) { ["SENTINEL_ID"] = "0123456789abcdef0123456789abcdef" };
}
