using System.Collections.Immutable;
using Redis.Tests.Servers;
using RedisInfra.Admin.Cluster;
using RedisInfra.Admin.Formation;
using RedisInfra.Components;
using RedisInfra.Model.Topology;

namespace Redis.Tests.Scripts;

/// <summary>The members of a RedisCluster by the pods' scripts, 3 shards of 2, each at 127.X.1SM.1.</summary>
internal sealed class ClusterPods : IAsyncDisposable
{
    public const int Shards = 3;
    private const string Password = "a-\"quoted\"-\\pass'word#$HOME";
    private static readonly TimeSpan s_nodeTimeout = TimeSpan.FromSeconds(2);
    private readonly ScriptPods _pods = new();
    private readonly int _net = Random.Shared.Next(2, 250);
    private readonly RedisPersistence _persistence;
    private readonly CancellationToken _deadline;

    /// <param name="persistence">Of all members.</param>
    /// <param name="deadline">Ends everything.</param>
    /// <param name="isExternal">Whether members report other names than their own to clients.</param>
    public ClusterPods(RedisPersistence persistence, CancellationToken deadline, bool isExternal = false)
    {
        (_persistence, _deadline) = (persistence, deadline);
        Desired = DesiredCluster.Of(
            "cache",
            [
                .. from shard in Enumerable.Range(0, Shards)
                from index in Enumerable.Range(0, 2)
                select new Member(
                    $"cache-{shard}-{index}", shard, index, $"127.{_net}.{100 + (shard * 10) + index}.1", 6379),
            ],
            (int)s_nodeTimeout.TotalMilliseconds);
        Connections = new ClusterConnections(new DirectReach(), new ClusterAccess { Password = Password });
        AccessFiles.Write(_pods.Access, AccessFiles.Default(Password), [OwnUser.Admin, OwnUser.Replica]);
        // 0177 is 127, but as a text it is another name.
        File.WriteAllLines(
            Path.Combine(_pods.Access, "external"),
            Desired.Members.Where(_ => isExternal).Select(
                member => $"{member.Host[..^2]} {member.Host.Replace("127.", "0177.")}"));
        Directory.CreateDirectory(Path.Combine(_pods.Folder, "set"));
        File.WriteAllLines(
            Path.Combine(_pods.Folder, "set/members"),
            Desired.Members.Select(member => $"{member.Shard} {member.Host}"));
    }

    public DesiredCluster Desired { get; }

    public ClusterConnections Connections { get; }

    public Member Of(int shard, int index) => Desired.Shards[shard].Members[index];

    public void Start(Member member)
    {
        var spec = RedisClusterSpec.From(
            "cache", new RedisClusterArgs { Persistence = _persistence, Storage = new RedisStorage.Ephemeral() });
        var conf = RedisClusterConfig.Render(spec, s_nodeTimeout, new ServerConfigValues(
            Quantity.Mebibytes(256), 50, ImmutableDictionary<string, string>.Empty, []));
        // Masters see their replicas at the addresses from which those connect.
        conf += $"bind-source-addr {member.Host}\n";
        _pods.Start(
            member.Host, RedisClusterConfig.Scripts.Append(new("redis.conf", conf)), Environment(member));
    }

    /// <summary>Its pod is deleted, as by a rolling update or a drain.</summary>
    public async Task EvictAsync(Member member)
    {
        await _pods.RunAsync(
            member.Host, $"stop.sh {RedisClusterDefaults.HandoverSeconds}", Environment(member), _deadline);
        await LoseAsync(member);
    }

    /// <summary>Its pod and its disk are gone at once.</summary>
    public Task LoseAsync(Member member) => KillAsync(member, withDisk: true);

    /// <summary>Its pod is gone at once.</summary>
    public async Task KillAsync(Member member, bool withDisk = false)
    {
        _pods.Kill(member.Host, withDisk);
        while (IsReady(member))
            await Task.Delay(20, _deadline);
    }

    /// <summary>Damages the append-only files of members, and starts them again.</summary>
    public void Damage(params Member[] members)
    {
        Array.ForEach(members, member => _pods.Damage(member.Host));
        Array.ForEach(members, Start);
    }

    public Task EndsAsync(Member member) => _pods.EndsAsync(member.Host, _deadline);

    /// <summary>What the kubelet sees.</summary>
    public static bool IsReady(Member member) => PulsePort.IsOpen(member.Host, ContainerParts.HealthPort);

    public async Task UntilReadyAsync(params IEnumerable<Member> members)
    {
        foreach (var member in members)
        {
            while (!IsReady(member))
                await Task.Delay(20, _deadline);
        }
    }

    public async Task<FormationOutcome> FormAsync() =>
        await new ClusterFormer(Connections, Desired).FormAsync(_deadline);

    public string Log(Member member) => _pods.Log(member.Host);

    public async Task<string> CliAsync(Member member, params string[] command) => (await RedisCli.RunAsync(
        _deadline, ["-c", "-h", member.Host, "--pass", Password, "--no-auth-warning", .. command])).Trim();

    public async ValueTask DisposeAsync()
    {
        await Connections.DisposeAsync();
        _pods.Dispose();
    }

    private static Dictionary<string, string> Environment(Member member) => new()
    {
        ["POD_IP"] = member.Host,
        ["REDIS_RESTART_DELAY_SECONDS"] = "6",
    };
}
