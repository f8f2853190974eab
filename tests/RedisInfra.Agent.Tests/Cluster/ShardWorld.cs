using System.Collections.Immutable;
using System.Text;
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

    /// <summary>The time of each acknowledged write.</summary>
    private readonly List<long> _acknowledged = [];

    private readonly OtherShards _third;
    private int _histories;

    public ShardWorld(int seed, Persistence? persistence = null) : base(seed)
    {
        Persistence = persistence ?? (Persistence)Between(0, 3);
        NodeTimeout = OneIn(2) ? 5_000 : 15_000;
        Members = [.. Enumerable.Range(0, Between(2, 4)).Select(index => new ShardMember(this, index))];
        Others = new(this, "others");
        _third = new(this, "third");
        foreach (var member in Members)
        {
            member.Declare(Persistence, $"cluster-node-timeout {NodeTimeout}\nappendfsync everysec");
            member.MountList(PodLayout.Members, [MemberLists.Write(
                Members.Select(peer => new ListedMember(0, peer.Host)).Append(new(1, Others.Host)))]);
            member.SaveNodes(Known);
        }

        Begin(Run());
    }

    public Persistence Persistence { get; }

    public int NodeTimeout { get; }

    public IReadOnlyList<ShardMember> Members { get; }

    public OtherShards Others { get; }

    /// <summary>Who has the slots of the shard, as the other masters believe.</summary>
    public Claim Known { get; private set; } = new(0, 1);

    /// <summary>Whether <see cref="Others"/> has given up slot 100, whose keys this shard gets in a move.</summary>
    public bool HasSlotMoved { get; set; }

    /// <summary>Whether <see cref="Others"/> imports a slot from this shard's master.</summary>
    public bool HasOpenSlot { get; set; }

    /// <summary>Until then, most other masters are gone.</summary>
    public long NoVotesUntil { get; set; }

    public override int LossPercent => 5;

    public ShardMember? Master => Members.Where(member => member.IsMaster).MaxBy(member => member.Claim!.Epoch);

    public IEnumerable<string> OtherMasterIds => [IdOf(Others), IdOf(_third)];

    private bool IsWhole => Members.Count(member => member.IsMaster) == 1 && !Master!.HasFence
        && Members.All(member => member.IsRunning && !member.IsLeaving && (member.IsMaster || member.IsLinked));

    public int NewHistory() => ++_histories;

    public override bool Connects(SimulatedPod first, SimulatedPod second)
    {
        var isCut = first is ShardMember { IsCut: true } || second is ShardMember { IsCut: true };
        var areApart = first is ShardMember one && second is ShardMember other
            && Now < Math.Max(one.ApartUntil, other.ApartUntil);
        return first == second || (!isCut && !areApart && (second is not OtherShards || Now >= NoVotesUntil));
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
        var openSlot = HasOpenSlot && self == Others ? $" [0-<-{IdOf(owner)}]" : "";
        AppendLine(Others, null, 0, (HasSlotMoved ? " 101-199" : " 100-199") + openSlot);
        AppendLine(_third, null, 0, " 200-16383");
        return text.ToString();

        void AppendLine(SimulatedPod node, SimulatedPod? master, long epoch, string slots)
        {
            var flags = (node == self ? "myself," : "") + (master is null ? "master" : "slave");
            if (self is ShardMember viewer ? viewer.Flags(node) : node is ShardMember { FailedAt: not null })
                flags += ",fail";
            if (node.SettingOf("cluster-replica-no-failover") == "yes")
                flags += ",nofailover";
            var pingAge = (self as ShardMember)?.PingAge(node) ?? 0;
            var ping = pingAge == 0 ? 0 : self.UnixTimeAt(Now - pingAge);
            var pong = self.UnixTimeAt((node as ShardMember)?.HeardByOthersAt ?? Now);
            text.Append($"{IdOf(node)} {node.Ip}:6379@16379,{node.Host} {flags} {IdOf(master)} ");
            text.Append($"{ping} {pong} {epoch} connected{slots}\n");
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

    /// <summary>A client's write.</summary>
    /// <returns>Whether it was acknowledged.</returns>
    public bool Write(ShardMember member)
    {
        var isAcknowledged = member.Accept(_acknowledged.Count);
        if (isAcknowledged)
            _acknowledged.Add(Now);
        return isAcknowledged;
    }

    /// <summary>The times of the acknowledged writes that the master doesn't have.</summary>
    public List<long> FindLostWrites() =>
        [.. Enumerable.Range(0, _acknowledged.Count).Except(Master!.Data).Select(write => _acknowledged[write])];

    public void RequireAllWrites()
    {
        if (FindLostWrites().Count is > 0 and var lost)
            throw Fail($"{lost} acknowledged writes are lost");
    }

    /// <summary>A member keeps its node id even if it loses its disk.</summary>
    public static string IdOf(SimulatedPod? node) =>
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
                if (member.IsMaster && member.Hears(Others) && member.Claim!.Beats(Known))
                    Known = member.Claim;
                if (Now >= QuietUntil && OneIn(3))
                    Write(member);
            }

            yield return Tick;
        }
    }
}

internal sealed record SavedWrites(ImmutableList<int> Data, long Offset, int History);

/// <summary>Which member has the slots of the shard. Redis also decides between equal epochs.</summary>
internal sealed record Claim(int Owner, long Epoch)
{
    public bool Beats(Claim other) => (Epoch, Owner).CompareTo((other.Epoch, other.Owner)) > 0;
}
