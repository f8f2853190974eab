using System.Text;
using RedisInfra.Agent.Tests.Cluster;
using RedisInfra.Agent.Tests.Harness;
using RedisInfra.Contract.Cluster;
using RedisInfra.Contract.Placement;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Agent.Tests.Placement;

/// <summary>A whole Redis Cluster on nodes and zones, its agents, and a client.</summary>
internal sealed class ClusterWorld : World
{
    private const int Tick = 500;
    private const string ZonesFile = $"{PodLayout.ZonesFolder}/{PodLayout.Zones}";

    private readonly List<ClusterMember> _members = [];
    private readonly int[] _acknowledged;
    private int _epoch = 1;
    private long _disturbedUntil;

    public ClusterWorld(int seed) : base(seed)
    {
        NodeTimeout = OneIn(2) ? 5_000 : 15_000;
        Shards = OneIn(2) ? 3 : Between(4, 7);
        var nodes = Datacenter.Nodes(Between(3, 7), zones: OneIn(2) ? 3 : Between(2, 5));
        Nodes = OneIn(4) ? [.. nodes.Select(node => node with { Zone = null })] : nodes;
        Referee = new(this);
        _acknowledged = new int[Shards];

        var claims = new Claim[Shards];
        for (var shard = 0; shard < Shards; shard++)
        {
            claims[shard] = new(_members.Count, Epoch: 1);
            AddShard(shard, size: Shards == 3 && OneIn(4) ? 3 : 2);
        }

        var list = MemberLists.Write(Members.Select(member => new ListedMember(member.Shard, member.Host)));
        foreach (var member in Members)
        {
            member.Declare(Persistence.Aof, $"cluster-node-timeout {NodeTimeout}");
            member.MountList(PodLayout.Members, [list]);
            member.Form(claims);
        }

        Begin(Run());
    }

    public int NodeTimeout { get; }

    public int Shards { get; }

    public IReadOnlyList<Place> Nodes { get; }

    public List<ClusterMember> Members => _members;

    public SpreadReferee Referee { get; }

    /// <summary>Whether each CLUSTER FAILOVER times out, as if all replicas were far behind.</summary>
    public bool AreSwitchoversFailing { get; set; }

    /// <summary>Whether the cluster is whole, and no fault or switchover is under way.</summary>
    public bool IsAtRest { get; private set; }

    public IEnumerable<ClusterMember> Masters => Members.Where(member => member.IsMaster);

    public int NewEpoch() => ++_epoch;

    /// <summary>Must be called before anything that keeps members from talking, or changes roles.</summary>
    public void Disturb(int duration = 0)
    {
        if (IsAtRest)
            Members.ForEach(member => member.EndRest());
        IsAtRest = false;
        _disturbedUntil = Math.Max(_disturbedUntil, Now + duration + Tick);
    }

    /// <summary>Gives a pod the table of zones, as <c>up</c> does.</summary>
    public static void MountZones(ClusterMember member, IReadOnlyCollection<Place> nodes) =>
        member.Files.Put(ZonesFile, nodes.Count == 0 ? "" : ZoneTable.Create(nodes, []).Text);

    /// <summary>CLUSTER NODES of a member.</summary>
    public string NodesOf(ClusterMember self)
    {
        var text = new StringBuilder();
        foreach (var member in Members)
        {
            var claim = self.Claims[member.Shard];
            var isMaster = claim.Owner == member.Index;
            var flags = (member == self ? "myself," : "") + (isMaster ? "master" : "slave");
            text.Append($"{IdOf(member.Index)} {member.Ip}:6379@{member.BusPort},{member.Host} {flags}");
            text.Append(self.Suspects(member) ? ",fail " : " ");
            var pingSent = self.Suspects(member) ? 1 : 0;
            var pong = self.PongFrom(member);
            text.Append($"{(isMaster ? "-" : IdOf(claim.Owner))} {pingSent} {pong} {claim.Epoch} connected");
            if (isMaster)
                text.Append($" {FirstSlotOf(member.Shard)}-{FirstSlotOf(member.Shard + 1) - 1}");
            if (member == self && member.HasOpenSlot)
                text.Append($" [0-<-{IdOf(self.Claims[0].Owner)}]");
            text.Append('\n');
        }

        return text.ToString();
    }

    /// <summary>Lets time pass until a condition holds. Returns false if it doesn't hold in time.</summary>
    public bool PassUntil(Func<bool> condition, int timeout)
    {
        for (var end = Now + timeout; Now < end && !condition();)
            Pass(Tick);
        return condition();
    }

    /// <summary>Waits until all faults have ended, the cluster is whole, and all pods are ready.</summary>
    public void Recover()
    {
        if (!PassUntil(() => IsAtRest, timeout: 400_000))
            throw Fail($"the cluster doesn't recover: {string.Join("; ", Members)}");
    }

    public void RequireAllWrites()
    {
        if (Masters.FirstOrDefault(master => master.Writes < _acknowledged[master.Shard]) is { } master)
            throw Fail($"acknowledged writes are lost at {master.Host}");
    }

    /// <summary>A failover may lose writes.</summary>
    public void ForgetLostWrites()
    {
        foreach (var master in Masters)
            _acknowledged[master.Shard] = master.Writes;
    }

    public static string IdOf(int index) => $"{index + 1}".PadLeft(NodeId.Length, '0');

    private int FirstSlotOf(int shard) => shard * SlotRange.SlotCount / Shards;

    /// <summary>The scheduler keeps the members of a shard on different nodes, but maybe in one zone.</summary>
    private void AddShard(int shard, int size)
    {
        List<Place> free = [.. Nodes];
        for (var number = 0; number < size; number++)
        {
            var member = new ClusterMember(this, shard, number) { IsPinned = OneIn(2) };
            Datacenter.Put(member, Pick(free));
            free.Remove(member.Place);
            _members.Add(member);
        }
    }

    private bool IsWhole(ClusterMember member)
    {
        var works = (member.IsMaster || member.IsLinked) && !member.IsLeaving && !member.IsSwitchingOver;
        return works && member.Agent?.Supervisor.Status.IsReady is true
            && member.Claims.SequenceEqual(Members[0].Claims);
    }

    private IEnumerable<int> Run()
    {
        while (true)
        {
            foreach (var member in Members)
            {
                member.RunKubelet();
                if (member.IsStarted && !IsAtRest)
                    member.Gossip();
                if (member.IsStarted && !member.IsMaster)
                    member.Replicate();
            }

            if (!IsAtRest)
            {
                Referee.Watch();
                IsAtRest = Now >= _disturbedUntil && Members.TrueForAll(IsWhole);
            }

            // The write is last, so that the next fault may find replicas that lack it. Each write counts once, so a
            // master that lacks a write stays behind the count.
            var target = Pick(Members);
            if (target.Accept())
                _acknowledged[target.Shard]++;
            yield return Tick;
        }
    }
}
