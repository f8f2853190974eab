using System.Text;
using RedisInfra.Admin.Tests.Cluster.Simulation.Engine;
using RedisInfra.Agent.Tests.Harness;
using RedisInfra.Contract.Cluster;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.ClusterNodes;

namespace RedisInfra.Agent.Tests.Cluster;

/// <summary>
/// One shard of a Redis Cluster, its agents, and a client. A write is a number, and counts as one byte. Write 0 stands
/// for all data from before the faults.
/// </summary>
internal sealed class ShardWorld : World
{
    private const int Tick = 250;

    private static readonly string s_thirdMasterId = new('f', NodeId.Length);

    private readonly List<int> _acknowledged = [];
    private readonly SimulatedTime _clock;
    private int _histories;

    public ShardWorld(int seed) : base(seed)
    {
        _clock = new(Agenda, Pump, () => true);
        Persistence = (Persistence)Between(0, 3);
        NodeTimeout = OneIn(2) ? 5_000 : 15_000;
        Members = [.. Enumerable.Range(0, Between(2, 4)).Select(index => new ShardMember(this, index))];
        Others = new(this);
        foreach (var member in Members)
        {
            member.Declare(Persistence, $"cluster-node-timeout {NodeTimeout}");
            member.MountList(PodLayout.Members, [MemberLists.Write(
                Members.Select(peer => new ListedMember(0, peer.Host)).Append(new(1, Others.Host)))]);
            member.SaveNodes(Others.Known);
        }

        Begin(Run());
    }

    public Persistence Persistence { get; }

    public int NodeTimeout { get; }

    public IReadOnlyList<ShardMember> Members { get; }

    public OtherShards Others { get; }

    /// <summary>Until then, most other masters are gone.</summary>
    public long NoVotesUntil { get; set; }

    /// <summary>Until then, the client writes nothing.</summary>
    public long QuietUntil { get; set; }

    public override int LossPercent => 5;

    public ShardMember? Master => Members.Where(member => member.IsMaster).MaxBy(member => member.Claim!.Epoch);

    public IEnumerable<string> OtherMasterIds => [IdOf(Others), s_thirdMasterId];

    private bool IsWhole => Members.Count(member => member.IsMaster) == 1 && !Master!.HasFence
        && Members.All(member => member.IsRunning && !member.IsLeaving && (member.IsMaster || member.IsLinked));

    public int NewHistory() => ++_histories;

    public override bool Connects(SimulatedPod first, SimulatedPod second)
    {
        var isCut = first is ShardMember { IsCut: true } || second is ShardMember { IsCut: true };
        var areApart = first is ShardMember one && second is ShardMember other
            && Now < Math.Max(one.ApartUntil, other.ApartUntil);
        return first == second || (!isCut && !areApart && (second != Others || Now >= NoVotesUntil));
    }

    /// <summary>CLUSTER NODES of a server that believes in this claim.</summary>
    public string NodesOf(SimulatedPod self, Claim claim)
    {
        var owner = Members[claim.Owner];
        var text = new StringBuilder();
        foreach (var member in Members)
        {
            // After an election, a member is listed as a master without slots until it has said otherwise.
            var isMaster = member == owner || member.IsStray
                || (member != self && claim.Epoch > 1 && !member.IsLinked);
            AppendLine(member, isMaster ? null : owner, claim.Epoch, member == owner ? " 0-99" : "");
        }

        // The other shards are a majority.
        AppendLine(Others, null, 0, " 100-199");
        text.Append($"{s_thirdMasterId} 10.255.0.1:6379@16379 master - ");
        text.Append($"{PingSentTo(Others)} {long.MaxValue} 0 connected 200-16383\n");
        return text.ToString();

        void AppendLine(SimulatedPod node, SimulatedPod? master, long epoch, string slots)
        {
            var flags = (node == self ? "myself," : "") + (master is null ? "master" : "slave");
            if (self is ShardMember viewer && viewer.Flags(node))
                flags += ",fail";
            text.Append($"{IdOf(node)} {node.Ip}:6379@16379,{node.Host} {flags} {IdOf(master)} ");
            text.Append($"{PingSentTo(node)} {long.MaxValue} {epoch} connected{slots}\n");
        }

        long PingSentTo(SimulatedPod node)
        {
            var age = (self as ShardMember)?.PingAge(node) ?? 0;
            return age == 0 ? 0 : _clock.GetUtcNow().ToUnixTimeMilliseconds() - age;
        }
    }

    /// <summary>Starts all members, and waits until they have the first write.</summary>
    public void Start()
    {
        Recover();
        while (Members.Any(member => member.Data.IsEmpty))
            Pass(1_000);
    }

    /// <summary>Waits until the shard is whole. Somebody repairs files that stay damaged.</summary>
    public void Recover()
    {
        for (var waited = 0; !IsWhole || Members.Any(member => member.HasFault); waited += 1_000)
        {
            if (waited == 200_000)
                Members.ToList().ForEach(member => member.Volume.Repair());
            if (waited > 400_000)
                throw Fail($"the shard doesn't recover: {string.Join("; ", Members)}");
            Pass(1_000);
        }
    }

    /// <summary>Evicts a pod if a PodDisruptionBudget with maxUnavailable 1 allows that.</summary>
    public bool TryEvict(ShardMember member)
    {
        var isAllowed = Members.All(other => other == member || other.IsReady);
        if (isAllowed)
            member.Delete();
        return isAllowed;
    }

    public void RequireAllWrites()
    {
        var lost = _acknowledged.Except(Master!.Data).Count();
        if (lost > 0)
            throw Fail($"{lost} acknowledged writes are lost");
    }

    /// <summary>A member keeps its node id even if it loses its disk.</summary>
    private static string IdOf(SimulatedPod? node) =>
        node is null ? "-" : Convert.ToHexStringLower(node.Address.GetAddressBytes()).PadLeft(NodeId.Length, '0');

    private IEnumerable<int> Run()
    {
        while (true)
        {
            foreach (var member in Members)
            {
                member.RunKubelet();
                member.Tick();
            }

            // The writes are last, so that the next fault may find replicas that lack them.
            foreach (var member in Members)
            {
                if (member.IsMaster && member.Hears(Others) && member.Claim!.Beats(Others.Known))
                    Others.Known = member.Claim;
                if (Now >= QuietUntil && OneIn(3) && member.Accept(_acknowledged.Count))
                    _acknowledged.Add(_acknowledged.Count);
            }

            yield return Tick;
        }
    }
}

/// <summary>Which member has the slots of the shard. Redis also decides between equal epochs.</summary>
internal sealed record Claim(int Owner, long Epoch)
{
    public bool Beats(Claim other) => (Epoch, Owner).CompareTo((other.Epoch, other.Owner)) > 0;
}
