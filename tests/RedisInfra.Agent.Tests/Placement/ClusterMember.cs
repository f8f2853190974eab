using RedisInfra.Admin.Tests.Cluster.Simulation.Commands;
using RedisInfra.Agent.Cluster.Planning;
using RedisInfra.Agent.Tests.Cluster;
using RedisInfra.Agent.Tests.Harness;
using RedisInfra.Contract.Placement;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using static RedisInfra.Agent.Tests.Placement.ClusterWorld;

namespace RedisInfra.Agent.Tests.Placement;

/// <summary>
/// A member of a whole cluster, with an AOF. Unlike <see cref="ShardMember"/>, it knows all shards, and needs the votes
/// of real masters. Its data is the number of writes that it has, and each write adds a key.
/// </summary>
internal sealed class ClusterMember : SimulatedPod
{
    private const string NodesFile = $"{PodLayout.DataFolder}/nodes.conf";
    private const int BytesPerWrite = 30;
    private const int ManualFailoverTimeout = 5_000;

    private readonly ClusterWorld _world;
    private readonly SimulatedVolume<object> _volume;

    /// <summary>When this member has last exchanged a message with each member.</summary>
    private long[] _heardAt = [];
    private int _history;
    private int _starts;
    private bool _hasHadLink;
    private long _switchoverEndsAt;
    private long _forcedUntil;

    public ClusterMember(ClusterWorld world, int shard, int number)
        : base(world, $"member-{shard}-{number}", ServerKind.Cluster)
    {
        _world = world;
        _volume = new(Files);
        Shard = shard;
        Index = world.Members.Count;
    }

    public int Shard { get; }

    /// <summary>The member's position in <see cref="ClusterWorld.Members"/>.</summary>
    public int Index { get; }

    /// <summary>The master of each shard, as this member believes.</summary>
    public Claim[] Claims { get; private set; } = [];

    public int Writes { get; private set; } = 1_000;

    /// <summary>The keys that somebody has flushed on this replica.</summary>
    public int FlushedKeys { get; set; }

    public bool IsLinked { get; private set; }

    /// <summary>Whether the member's volume keeps its pod on one node.</summary>
    public bool IsPinned { get; init; }

    /// <summary>Where the next pod starts after a planned stop; null for the same node.</summary>
    public Place? NextPlace { get; set; }

    /// <summary>How long the next pod is missing after a planned stop.</summary>
    public int NextDowntime { get; set; }

    public bool HasOpenSlot { get; set; }

    /// <summary>The name and the user of one more client.</summary>
    public string OtherClient { get; set; } = "name=redisinfra-move:forged user=default";

    public Place Place => _world.Datacenter.PlaceOf(this);

    public override string NodeName => Place.Node;

    public override string ClientList => $"id=1 name= user=redisinfra-agent resp=2\nid=2 {OtherClient} resp=2\n";

    public bool IsMaster => IsStarted && Master == this;

    public bool IsSwitchingOver => Now < _switchoverEndsAt;

    /// <summary>Changes with each start, as the real bus port does.</summary>
    public int BusPort => 16379 + (_starts % 2);

    public ClusterMember Master => _world.Members[Claims[Shard].Owner];

    /// <summary>Whether the member reaches most masters, which Redis reports as cluster_state:ok.</summary>
    private bool IsInMajority => 2 * Claims.Count(claim => !Suspects(_world.Members[claim.Owner])) > Claims.Length;

    /// <summary>Gives the member the files that it has after the cluster was formed.</summary>
    public void Form(Claim[] claims)
    {
        Claims = [.. claims];
        _heardAt = new long[_world.Members.Count];
        OnExit();
    }

    public bool Suspects(ClusterMember other) =>
        other != this && !_world.IsAtRest && Now - _heardAt[other.Index] > _world.NodeTimeout;

    /// <summary>When the other member last answered a ping, on this member's clock.</summary>
    public long PongFrom(ClusterMember other) => UnixTimeAt(_world.IsAtRest ? Now : _heardAt[other.Index]);

    /// <summary>A client's write.</summary>
    public bool Accept()
    {
        if (!IsMaster || !IsInMajority || HasFence)
            return false;
        Writes++;
        return true;
    }

    /// <summary>Nobody gossips while the cluster is at rest, because nothing would be learned.</summary>
    public void EndRest() => Array.Fill(_heardAt, Now);

    public void Gossip()
    {
        foreach (var other in _world.Members)
        {
            if (!Talks(other))
                continue;
            _heardAt[other.Index] = Now;
            if (other.Claims[other.Shard].Beats(Claims[other.Shard]))
                Believe(other.Shard, other.Claims[other.Shard]);
            if (other.Claims[Shard].Beats(Claims[Shard]))
                Believe(Shard, other.Claims[Shard]);
        }
    }

    public void Replicate()
    {
        var master = Master;
        IsLinked = master.IsMaster && Hears(master);
        if (IsLinked)
        {
            Writes = master.Writes;
            _history = master._history;
            _hasHadLink = true;
        }

        var isSwitchover = IsSwitchingOver && IsLinked && !_world.AreSwitchoversFailing;
        var asksForVotes = isSwitchover || Now < _forcedUntil || (_hasHadLink && Suspects(master) && _world.OneIn(2));
        if (!asksForVotes || !GetsVotes())
            return;

        Promote();
        if (isSwitchover)
            master.Believe(Shard, Claims[Shard]);
    }

    public override string ToString() => $"{Host} on {Place.Node}, {Claims[Shard]}, {Agent?.Supervisor.Status.Reason}";

    protected override void OnStart()
    {
        var nodes = NodeTable.Parse(Files.Find(NodesFile)!.Text);
        foreach (var line in nodes.Lines.Where(line => line.HasSlots))
        {
            var owner = (ClusterMember)_world.FindPod(line.Hostname)!;
            Claims[owner.Shard] = new(owner.Index, line.ConfigEpoch);
        }

        _starts++;
        _history = _world.NewEpoch();
        _hasHadLink = false;
        _switchoverEndsAt = 0;
        _forcedUntil = 0;
        Settings["proc-title-template"] = "{title}";
        EndRest();
    }

    protected override void OnExit()
    {
        _volume.SaveAof(new(), bytes: Writes * BytesPerWrite);
        Files.Put(NodesFile, _world.NodesOf(this));
        IsLinked = false;
    }

    protected override void ShutDown()
    {
        Replace(NextDowntime);
        _world.Datacenter.Put(this, NextPlace ?? Place);
    }

    protected override string Info(string section) => section switch
    {
        "persistence" => $"aof_enabled:1\naof_current_size:{Writes * BytesPerWrite}\n",
        "keyspace" => $"db0:keys={Writes - FlushedKeys}\n",
        "replication" => $"master_replid:{_history}\n" + (IsMaster ? MasterInfo() : ReplicaInfo()),
        _ => "",
    };

    protected override RespValue? ExecuteOwn(string[] words) => words switch
    {
        ["PING"] or ["CLIENT", "PAUSE", ..] or ["CLUSTER", "SAVECONFIG" or "MEET", ..] => Replies.Ok,
        ["CLUSTER", "LINKS"] => LinksFrom(from other in _world.Members where Talks(other) select IdOf(other.Index)),
        ["CLUSTER", "NODES"] => RespValue.Bulk(_world.NodesOf(this)),
        ["CLUSTER", "INFO"] => RespValue.Bulk($"cluster_state:{(IsInMajority ? "ok" : "fail")}"),
        ["CLUSTER", "FAILOVER", ..] when IsMaster => Replies.Error("ERR You should send it to a replica"),
        ["CLUSTER", "FAILOVER", .. var options] => Ok(() => BeginFailover(options)),
        _ => null,
    };

    private void BeginFailover(string[] options)
    {
        _world.Disturb();
        if (options is ["TAKEOVER"])
        {
            Promote();
        }
        else if (options is ["FORCE"])
        {
            _forcedUntil = Now + ManualFailoverTimeout;
        }
        else
        {
            _world.Referee.JudgeSwitchover(this);
            _switchoverEndsAt = Now + ManualFailoverTimeout;
        }
    }

    /// <summary>Each of two members opens a link to the other, and one link carries messages both ways.</summary>
    private bool Talks(ClusterMember other) => other.IsStarted && (Hears(other) || other.Hears(this));

    private bool GetsVotes()
    {
        var voters = _world.Members.Count(
            voter => voter.IsMaster && Talks(voter) && !voter.Claims[Shard].Beats(Claims[Shard]));
        return 2 * voters > Claims.Length;
    }

    private void Promote()
    {
        _world.Log($"{Host} is the master");
        Believe(Shard, new(Index, _world.NewEpoch()));
        _history = _world.NewEpoch();
        foreach (var other in _world.Members.Where(other => other.Shard != Shard && Talks(other)))
            other.Believe(Shard, Claims[Shard]);
    }

    private void Believe(int shard, Claim claim)
    {
        Claims[shard] = claim;
        if (shard != Shard)
            return;
        IsLinked = false;
        _switchoverEndsAt = 0;
        _forcedUntil = 0;
    }

    private string MasterInfo()
    {
        var info = $"role:master\nmaster_repl_offset:{Writes * BytesPerWrite}\n";
        foreach (var replica in _world.Members)
        {
            if (replica.IsLinked && replica.Master == this)
                info += $"slave{replica.Index}:ip={replica.Ip},state=online,offset={Writes * BytesPerWrite}\n";
        }

        return info;
    }

    private string ReplicaInfo() => $"""
        role:slave
        master_host:{Master.Ip}
        master_link_status:{(IsLinked ? "up" : "down")}
        master_link_down_since_seconds:{(_hasHadLink ? 0 : -1)}
        slave_repl_offset:{Writes * BytesPerWrite}
        master_repl_offset:{Writes * BytesPerWrite}

        """;
}
