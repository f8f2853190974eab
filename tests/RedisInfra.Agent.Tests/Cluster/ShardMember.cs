using System.Collections.Immutable;
using RedisInfra.Admin.Tests.Cluster.Simulation.Commands;
using RedisInfra.Agent.Cluster.Planning;
using RedisInfra.Agent.Tests.Harness;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent.Tests.Cluster;

/// <summary>A member of the shard. A history is a number that stands for a replication id.</summary>
internal sealed class ShardMember : SimulatedPod
{
    private const string NodesFile = $"{PodLayout.DataFolder}/nodes.conf";
    private const int WritableAfter = 2_000;
    private const int ManualFailoverTimeout = 5_000;
    private const int ReplicationTimeout = 60_000;
    private const int NoHistory = -1;

    private readonly ShardWorld _world;
    private readonly int _index;
    private long _offset;
    private int _history;
    private (int History, long Offset) _previous;
    private long _loadedAt;
    private long _heardAt;
    private long _heardOthersAt;
    private long? _flaggedMasterAt;
    private long? _linkedAt;
    private long _pausedUntil;
    private bool _hasHadLink;
    private bool _hasHeardOthers;
    private bool _hasWaitingWrite;
    private Failover _failover;
    private long _failoverEndsAt;
    private int _switchoverRequests;

    public ShardMember(ShardWorld world, int index) : base(world, $"member-{index}", ServerKind.Cluster)
    {
        _world = world;
        _index = index;
        Volume = new(Files);
    }

    private enum Failover
    {
        None,
        Coordinated,
        Force,
        Takeover,
    }

    public SimulatedVolume<SavedWrites> Volume { get; }

    /// <summary>What the running server believes; null if it isn't part of the cluster.</summary>
    public Claim? Claim { get; private set; }

    public ImmutableList<int> Data { get; private set; } = [];

    public bool IsLinked { get; private set; }

    /// <summary>Whether the pod that replaces this one after a planned stop has a new disk.</summary>
    public bool IsEphemeral { get; set; }

    public long CutUntil { get; set; }

    /// <summary>Until then, the member only reaches other shards, because links return one after another.</summary>
    public long ApartUntil { get; set; }

    /// <summary>The name of the only client in CLIENT LIST.</summary>
    public string ClientName { get; set; } = "";

    public override bool HasAofOpen => HasAof;

    public override string ClientList => $"id=1 name={ClientName} user=redisinfra-provider resp=2\n";

    /// <summary>When the other masters have flagged this member as failed; null if they don't flag it.</summary>
    public long? FailedAt { get; private set; }

    public long HeardByOthersAt { get; private set; }

    /// <summary>Until then, the member's replication is behind, but catches up in a switchover.</summary>
    public long SlowUntil { get; set; }

    /// <summary>Until then, the member regards the master of another shard as failed.</summary>
    public long DownUntil { get; set; }

    public int LoadingTime { get; set; }

    public bool IsCut => Now < CutUntil;

    public bool HasFault =>
        IsCut || IsCongested || IsFrozen || Files.IsFull || Now < SlowUntil || Now < _world.NoVotesUntil;

    public bool IsRunning => IsStarted && Now >= _loadedAt;

    public bool IsMaster => IsRunning && Claim?.Owner == _index;

    /// <summary>Whether the server is a master without slots, because its slots have gone to two masters.</summary>
    public bool IsStray { get; private set; }

    /// <summary>Whether the server becomes a stray when it learns that it was replaced.</summary>
    public bool MissesScaleOut { get; set; }

    /// <summary>After a cut, both ends keep the connection until the timeout.</summary>
    private bool IsConnected => Now - _linkedAt < ReplicationTimeout && Upstream.IsMaster;

    private long SilentSeconds => (Now - _linkedAt ?? 0) / 1_000;

    private bool HasAof => _world.Persistence == Persistence.Aof;

    private ShardMember Upstream => _world.Members[Claim?.Owner ?? _index];

    public void SaveNodes(Claim claim) => Files.Put(NodesFile, _world.NodesOf(this, claim));

    /// <summary>A client's write.</summary>
    public bool Accept(int write)
    {
        // A server that wakes from a hang reads its clients before it notices anything else.
        var isInMinority = Now - _heardAt > _world.NodeTimeout && !_hasWaitingWrite;
        _hasWaitingWrite = IsFrozen;
        var isHeldBack = Now < _loadedAt + WritableAfter || Now < _pausedUntil || HasFence;
        if (!IsMaster || IsFrozen || Files.IsFull || isInMinority || isHeldBack)
            return false;
        Data = Data.Add(write);
        _offset++;
        return true;
    }

    /// <summary>Whether this replica's CLUSTER NODES has the flag "fail" for the node.</summary>
    public bool Flags(SimulatedPod node) => node == Upstream && _flaggedMasterAt is not null;

    /// <summary>How long a ping to the node has been unanswered. It is sent after half of the node timeout.</summary>
    public long PingAge(SimulatedPod node)
    {
        if (!IsStarted || node == this || (node != Upstream && node is not OtherShards))
            return 0;
        var heardAt = node == Upstream ? _heardAt : _heardOthersAt;
        return Math.Max(0, Now - heardAt - (_world.NodeTimeout / 2));
    }

    public void Tick()
    {
        UpdateFailFlag();
        if (!IsRunning || IsFrozen)
            return;
        if (_hasWaitingWrite)
            _world.Write(this);

        // A new member joins when somebody runs up.
        Claim ??= Hears(_world.Others) ? _world.Known : null;
        if (Claim is null)
            return;
        Gossip();
        if (!IsMaster && !IsStray)
            Replicate();
        if (_world.Persistence == Persistence.Snapshots && _world.OneIn(80))
            Save();
    }

    /// <summary>SIGTERM without the preStop hook.</summary>
    public void Terminate(int downFor, bool losesVolume)
    {
        if (IsRunning)
            Save();
        Replace(downFor, losesVolume);
    }

    public override string ToString() => $"{Host} runs: {IsRunning}, {Claim}, {Agent?.Supervisor.Status.Reason}";

    protected override void OnStart()
    {
        _switchoverRequests = 0;
        var saved = HasAof ? Volume.Aof : Volume.Snapshot;
        Claim = ReadClaim();
        Data = saved?.Data ?? [];
        _offset = HasAof ? 0 : saved?.Offset ?? 0;
        // A replica continues the history of its snapshot. A master begins a new history.
        var savedHistory = HasAof ? null : saved?.History;
        var continuesHistory = savedHistory is not null && Claim?.Owner != _index;
        _history = continuesHistory ? savedHistory!.Value : _world.NewHistory();
        _previous = continuesHistory ? (NoHistory, 0) : (savedHistory ?? NoHistory, _offset);
        _loadedAt = Now + (Data.IsEmpty ? 0 : LoadingTime);
        _heardAt = Now;
        _heardOthersAt = Now;
        _flaggedMasterAt = null;
        _hasHadLink = false;
        _hasHeardOthers = false;
        _failoverEndsAt = 0;
        Settings["proc-title-template"] = "{title}";
        if (!Volume.IsDamaged)
            return;

        _loadedAt = long.MaxValue;
        Crash(_world.Between(500, 4_000));
    }

    protected override void OnExit()
    {
        if (IsRunning && HasAof)
            Save();
        if (Claim is not null)
            SaveNodes(Claim);
        IsLinked = false;
        _pausedUntil = 0;
        _hasWaitingWrite = false;
        foreach (var member in _world.Members.Where(member => member == this || member.Upstream == this))
            member._linkedAt = null;
    }

    protected override void ShutDown() => Terminate(_world.Between(500, 4_000), losesVolume: IsEphemeral);

    protected override string Info(string section) => section switch
    {
        "persistence" when !IsRunning => "loading:1\n",
        "persistence" when HasAof => $"aof_enabled:1\naof_current_size:{Data.Count}\n",
        "keyspace" when IsRunning && !Data.IsEmpty => "db0:keys=1\n",
        "replication" => $"master_replid:{_history}\nmaster_replid2:{_previous.History}\n"
            + $"second_repl_offset:{_previous.Offset + 1}\n"
            + (Upstream == this || IsStray ? MasterInfo() : ReplicaInfo()),
        _ => "",
    };

    protected override RespValue? ExecuteOwn(string[] words) => words switch
    {
        _ when !IsRunning => Replies.Error("LOADING Redis is loading the dataset in memory"),
        ["PING"] => Files.IsFull ? Replies.Error("MISCONF Errors writing to the disk") : Replies.Ok,
        ["CLUSTER", "NODES"] => RespValue.Bulk(Claim is null ? "" : _world.NodesOf(this, Claim)),
        ["CLUSTER", "INFO"] => RespValue.Bulk(
            $"cluster_state:{(Now < DownUntil ? "fail" : "ok")}\n"
            + $"cluster_current_epoch:{Claim?.Epoch}\ncluster_stats_messages_mfstart_sent:{_switchoverRequests}"),
        ["CLUSTER", "LINKS"] => LinksFrom(_hasHeardOthers ? _world.OtherMasterIds : []),
        ["CLUSTER", "SAVECONFIG" or "MEET", ..] => Replies.Ok,
        ["CLUSTER", "REPLICATE", _] => Ok(() => IsStray = false),
        ["CLIENT", "PAUSE", var milliseconds, "WRITE"] => Ok(() => _pausedUntil = Now + int.Parse(milliseconds)),
        ["CLIENT", "UNPAUSE"] => Ok(() => _pausedUntil = 0),
        ["CLUSTER", "FAILOVER", ..] when Upstream == this => Replies.Error("ERR You should send it to a replica"),
        ["CLUSTER", "FAILOVER"] => Ok(() => BeginFailover(Failover.Coordinated)),
        ["CLUSTER", "FAILOVER", var option] => Ok(() => BeginFailover(Enum.Parse<Failover>(option, ignoreCase: true))),
        _ => null,
    };

    private string MasterInfo()
    {
        var replicas = _world.Members.Where(member => member.IsConnected && member.Upstream == this)
            .Select((replica, index) =>
                $"slave{index}:ip={replica.Ip},state=online,offset={replica._offset},lag={replica.SilentSeconds}\n");
        return $"role:master\nmaster_repl_offset:{_offset}\nrdb_changes_since_last_save:{Data.Count}\n"
            + string.Concat(replicas);
    }

    private string ReplicaInfo() => $"""
        role:slave
        master_host:{Upstream.Ip}
        master_link_status:{(IsConnected ? "up" : "down")}
        master_last_io_seconds_ago:{SilentSeconds}
        master_link_down_since_seconds:{(_hasHadLink ? (Now - _heardAt) / 1000 : -1)}
        slave_repl_offset:{_offset}
        master_repl_offset:{_offset}

        """;

    private Claim? ReadClaim()
    {
        var nodes = NodeTable.Parse(Files.Find(NodesFile)?.Text ?? "");
        if (nodes.Self is not { } self)
            return null;
        var owner = nodes.Find(self.Master ?? self.Id)!;
        return new(((ShardMember)_world.FindPod(owner.Hostname)!)._index, owner.ConfigEpoch);
    }

    private void Save()
    {
        var saved = new SavedWrites(Data, _offset, _history);
        if (HasAof)
            Volume.SaveAof(saved, bytes: Data.Count);
        else if (_world.Persistence == Persistence.Snapshots)
            Volume.SaveSnapshot(saved, hasKeys: !Data.IsEmpty, $"{_history}", _offset);
    }

    private void BeginFailover(Failover kind)
    {
        _failover = kind;
        if (kind == Failover.Coordinated)
            _switchoverRequests++;
        _failoverEndsAt = Now + ManualFailoverTimeout;
    }

    /// <summary>As in cluster.c, a master that returns stays flagged until twice the node timeout is over.</summary>
    private void UpdateFailFlag()
    {
        var isHeard = IsStarted && !IsCut && !IsFrozen;
        if (isHeard)
            HeardByOthersAt = Now;
        if (Now - HeardByOthersAt > _world.NodeTimeout && Now >= _world.NoVotesUntil)
            FailedAt ??= Now;
        if (isHeard && (Upstream != this || Now - FailedAt > 2 * _world.NodeTimeout))
            FailedAt = null;
    }

    private void Gossip()
    {
        var claims = _world.Members.Where(other => other.IsRunning && Reaches(other)).Select(other => other.Claim);
        foreach (var claim in claims.Append(Hears(_world.Others) ? _world.Known : null))
        {
            if (claim is not null && claim.Beats(Claim!))
                Believe(claim);
        }

        if (IsMaster ? Hears(_world.Others) : Upstream.IsStarted && Reaches(Upstream))
            _heardAt = Now;
        if (Hears(_world.Others))
        {
            _heardOthersAt = Now;
            _hasHeardOthers = true;
        }

        // A replica that misses its master adopts the flag from the other masters.
        if (Upstream.FailedAt is null || IsMaster)
            _flaggedMasterAt = null;
        else if (Hears(_world.Others) && Now - _heardAt > _world.NodeTimeout)
            _flaggedMasterAt ??= Now;
    }

    private void Believe(Claim claim)
    {
        if (IsMaster && MissesScaleOut)
        {
            IsStray = true;
            Data = [];
        }

        Claim = claim;
        IsLinked = false;
        _linkedAt = null;
        _heardAt = Now;
        _flaggedMasterAt = null;
        _failoverEndsAt = 0;
    }

    private void Replicate()
    {
        var master = Upstream;
        var failover = Now < _failoverEndsAt ? _failover : Failover.None;
        var wasLinked = IsLinked && _history == master._history;
        IsLinked = master.IsMaster && Reaches(master);
        if (IsLinked)
            _linkedAt = Now;
        var isSwitchover = failover == Failover.Coordinated && wasLinked && IsLinked && !IsCongested;
        if (IsLinked && (!wasLinked || isSwitchover || (Now >= SlowUntil && !IsCongested)))
            Copy(master);

        var asksForVotes = isSwitchover || failover == Failover.Force || StartsElection();
        var getsVotes = Hears(_world.Others) && !_world.Known.Beats(Claim!);
        if (failover != Failover.Takeover && !(asksForVotes && getsVotes))
            return;

        _world.Log($"{Host} is the master");
        Believe(new(_index, Claim!.Epoch + 1));
        _previous = (_history, _offset);
        _history = _world.NewHistory();
        if (isSwitchover)
            master.Claim = Claim;
    }

    private bool StartsElection()
    {
        var unreachableFor = Now - _heardAt;
        var isValid = _hasHadLink && unreachableFor < 10 * _world.NodeTimeout;
        var isAllowed = Settings.GetValueOrDefault("cluster-replica-no-failover") != "yes";

        // As in cluster.c, a replica waits for up to half a second, and for a second for each replica that is ahead.
        var rank = _world.Members.Count(other => other.IsRunning && !other.IsMaster && other._offset > _offset);
        var overdue = Now - _flaggedMasterAt - (1_000 * rank);
        return overdue > 0 && isValid && isAllowed && (overdue > 500 || _world.OneIn(2));
    }

    private void Copy(ShardMember master)
    {
        if (Data is [0, ..] && master.Data is not [0, ..])
            throw _world.Fail($"{Host} has the data, and copies {master.Host}, which has none");
        var isBehindOnPreviousHistory = _history == master._previous.History && _offset <= master._previous.Offset;
        var isFullSync = _history != master._history && !isBehindOnPreviousHistory;
        Data = master.Data;
        _offset = master._offset;
        _history = master._history;
        _hasHadLink = true;
        if (isFullSync)
            Save();
    }
}
