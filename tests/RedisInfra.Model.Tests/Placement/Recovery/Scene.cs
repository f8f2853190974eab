using RedisInfra.Contract.Pods;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Pods;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Tests.Placement.Recovery;

/// <summary>A cluster of three shards with three members each. The member "c-shard-i" is on "node-i".</summary>
internal sealed class Scene
{
    private static readonly string[] s_slots = ["0-5000", "5001-10000", "10001-16383"];

    private readonly List<Member> _members =
    [
        .. from shard in Enumerable.Range(0, 3)
           from index in Enumerable.Range(0, 3)
           select new Member($"c-{shard}-{index}", shard, index, $"c-{shard}-{index}", 6379),
    ];

    /// <summary>The members that don't answer.</summary>
    public List<string> Down { get; init; } = [];

    /// <summary>Whether the others have noticed that these members are down.</summary>
    public bool IsNoticed { get; init; } = true;

    /// <summary>Lines of INFO that differ from a healthy member's, by the member's name.</summary>
    public Dictionary<string, string> Changes { get; } = [];

    /// <summary>The members that are down although their agents answer, and whether their volumes have data.</summary>
    public Dictionary<string, bool> Stopped { get; } = [];

    /// <summary>The replicas that follow the master of another shard, with the number of that shard.</summary>
    public Dictionary<string, int> Strays { get; } = [];

    public string OpenSlot { get; init; } = "";

    public bool IsStateOk { get; init; } = true;

    public int? PingSeconds { get; init; }

    public ObservedCluster Views => new([.. _members.Select(ViewOf)]);

    public Dictionary<string, HealthReport> Reports => _members.Where(member => ReportOf(member) is not null)
        .ToDictionary(member => member.Name, member => ReportOf(member)!);

    public Observation Observe() => new(DateTimeOffset.UnixEpoch)
    {
        Pods = [.. _members.Select(PodOf)],
        Topologies = [new ObservedTopology.RedisCluster("c", Views)],
    };

    /// <summary>The codes with which a planner refuses, each once.</summary>
    public static string Refusal(Func<object?> plan) =>
        string.Join(' ', Assert.Throws<DiagnosticException>(plan).Diagnostics.Select(found => found.Code).Distinct());

    private static string IdOf(int shard, int index) => $"{shard}{index}".PadRight(NodeId.Length, 'a');

    private ObservedPod PodOf(Member member)
    {
        var isUp = !Down.Contains(member.Name);
        return new(member.Name, member.Name, new Dictionary<string, string>())
        {
            Node = $"node-{member.Index}",
            Container = ServerContainers.Redis,
            DataPvcs = [$"data-{member.Name}"],
            IsReady = isUp,
            Agent = ReportOf(member) is { } report ? AgentReply.Done with { Health = report } : null,
        };
    }

    private HealthReport? ReportOf(Member member)
    {
        if (Stopped.TryGetValue(member.Name, out var hasData))
            return new HealthReport { IsStopped = true, IsStoppedWithoutData = !hasData };
        return Down.Contains(member.Name) ? null : new() { Info = InfoOf(member), PingSeconds = PingSeconds };
    }

    private string InfoOf(Member member)
    {
        var link = Down.Contains($"c-{member.Shard}-0") ? "down" : "up";
        return $"role:{(member.Index == 0 ? "master" : "slave")}\nmaster_replid:r\nmaster_repl_offset:100\n"
            + $"slave_repl_offset:100\nmaster_link_status:{link}\nmaster_last_io_seconds_ago:1\n"
            + $"master_link_down_since_seconds:40\ndb0:keys=9\n{Changes.GetValueOrDefault(member.Name)}";
    }

    private NodeView ViewOf(Member member)
    {
        if (Down.Contains(member.Name))
            return new NodeView.Unreachable(member, UnreachableReason.Unreachable, "timed out");
        var records = ClusterNodesText.Parse(string.Join('\n', _members.Select(other => LineOf(other, member))));
        var keys = InfoText.Parse(InfoOf(member)).KeyCount;
        return new NodeView.Live(member, records, IsStateOk, keys, IsMasterLinkUp: true, "8.0.0", 15000, 0);
    }

    private string LineOf(Member member, Member viewer)
    {
        var myself = member == viewer ? "myself," : "";
        var failing = IsNoticed && Down.Contains(member.Name) ? ",fail?" : "";
        var start = $"{IdOf(member.Shard, member.Index)} 10.0.{member.Shard}.{member.Index}:6379@16379,{member.Host}";
        var openSlot = member == viewer ? OpenSlot : "";
        var master = IdOf(Strays.GetValueOrDefault(member.Name, member.Shard), 0);
        return member.Index == 0
            ? $"{start} {myself}master{failing} - 0 0 {member.Shard + 1} connected {s_slots[member.Shard]} {openSlot}"
            : $"{start} {myself}slave{failing} {master} 0 0 {member.Shard + 1} connected";
    }
}
