using RedisInfra.Admin.Tests.Cluster.Simulation.Commands;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Agent.Tests.Harness;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Sentinel;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent.Tests.Sentinel;

/// <summary>A Sentinel, after sentinel.c of Redis 7. Its term is <see cref="Term.None"/> while it is down.</summary>
internal sealed class SimulatedSentinel : SimulatedPod
{
    private const int ElectionTimeout = 10_000;
    private const int InfoPeriod = 10_000;
    private const int ConvertAfter = 8_000;

    private readonly SetWorld _world;
    private readonly int _failoverTimeout;
    private readonly List<SimulatedSentinel> _knownSentinels = [];
    private readonly List<SetMember> _knownReplicas = [];
    private MasterView _master = new(0);
    private long _epoch;
    private long _votedEpoch;
    private bool _isPromoting;

    public SimulatedSentinel(SetWorld world, string host) : base(world, host, ServerKind.Sentinel)
    {
        _world = world;
        _failoverTimeout = world.OneIn(2) ? 10_000 : 60_000;
        Files.Put(PodLayout.SentinelTemplate, "sentinel monitor main unknown 6379 2");
    }

    public Term Term { get; private set; } = Term.None;

    protected override string ConfigFiles => Files.Read(PodLayout.SentinelConfig)!;

    public IEnumerable<int> Run()
    {
        while (true)
        {
            yield return _world.Between(500, 1_000);
            if (_world.FindMember(Term.Master) is not { } master)
                continue;
            Watch(master);
            foreach (var other in _knownSentinels.Where(other => Hears(other) && other.IsStarted && _world.OneIn(3)))
                other.ReceiveHello(this, Term, _epoch);
            if (_master.IsDown && !_isPromoting && Now >= _master.NextElectionAt && _knownSentinels.Any(Agrees))
                _world.Begin(FailOver(isForced: false));
        }
    }

    /// <summary>An election, unless it is forced as by SENTINEL FAILOVER, and then a promotion.</summary>
    public IEnumerable<int> FailOver(bool isForced)
    {
        var epoch = ++_epoch;
        var oldTerm = Term;
        Vote(epoch);
        _isPromoting = true;
        yield return _world.Between(1, 100);

        var voters = _knownSentinels.Where(other => Hears(other) && other.Term.Master == oldTerm.Master);
        var votes = 1 + voters.Count(other => other.Vote(epoch));
        var isLeader = isForced || (votes >= 2 && 2 * votes > _knownSentinels.Count + 1);
        var candidates = _knownReplicas.Where(CanSendTo).Where(replica => replica.HasPriority && !replica.IsMaster);
        var best = isLeader ? candidates.MaxBy(replica => replica.Position.Offset) : null;
        yield return _world.Between(1, 200);

        if (best is not null && IsCurrent() && IsObeyedBy(best))
            best.Promote();
        yield return _world.Between(1, 1_000);

        if (IsCurrent() && best is { IsMaster: true } && CanSendTo(best))
        {
            Monitor(new(epoch, best.Host));
            foreach (var replica in _knownReplicas.Where(replica => replica.Host != oldTerm.Master).Where(IsObeyedBy))
                replica.Follow(best.Host);
        }
        else if (!isLeader || best is not null)
        {
            yield return isLeader ? _failoverTimeout : ElectionTimeout;
        }

        if (IsCurrent())
            _isPromoting = false;

        bool IsCurrent() => ReferenceEquals(Term, oldTerm);
    }

    /// <summary>Votes for a Sentinel that promotes nobody, as during a short outage of the master.</summary>
    public void VoteInVain() => Vote(_epoch + 1);

    protected override void OnStart()
    {
        var lines = ConfigText.Lines(ConfigFiles).Where(words => words[0] == "sentinel")
            .ToDictionary(words => words[1]);
        _epoch = long.Parse(lines["current-epoch"][^1]);
        _votedEpoch = long.Parse(lines["leader-epoch"][^1]);
        Monitor(new(long.Parse(lines["config-epoch"][^1]), lines["monitor"][3]));
    }

    protected override void OnExit()
    {
        Files.Put(PodLayout.SentinelConfig, $"sentinel current-epoch {_epoch}");
        Term = Term.None;
        Reset();
    }

    protected override void ShutDown() => Replace(_world.Duration());

    protected override string Info(string section) => "";

    protected override RespValue? ExecuteOwn(string[] words) => words switch
    {
        ["PING"] => Replies.Ok,
        ["SENTINEL", "MYID"] => RespValue.Bulk(Host),
        ["SENTINEL", "CONFIG", "GET", "announce-ip"] => Replies.Texts("announce-ip", Host),
        ["SENTINEL", "GET-MASTER-ADDR-BY-NAME", _] => Replies.Texts(Term.Master, $"{PodLayout.ServerPort}"),
        ["SENTINEL", "MASTER", _] => DescribeMaster(),
        ["SENTINEL", "SENTINELS", _] => RespValue.Create([.. _knownSentinels.Select(Describe)]),
        // The agent only looks for foreign addresses here, which the simulation doesn't have.
        ["SENTINEL", "REPLICAS", _] => RespValue.Create([]),
        ["SENTINEL", "RESET", _] => Ok(Reset),
        ["PUBLISH", "__sentinel__:hello", var hello] => Ok(() => ReceiveHello(hello.Split(','))),
        _ => null,
    };

    private RespValue DescribeMaster()
    {
        var flags = $"master{(_master.IsDown ? ",s_down" : "")}{(_isPromoting ? ",failover_in_progress" : "")}";
        var role = _master.DemotedAt is null ? "master" : "slave";
        return Replies.Texts(
            "ip", Term.Master, "flags", flags, "config-epoch", $"{Term.Number}", "role-reported", role,
            "down-after-milliseconds", $"{_world.DownAfter}", "runid", _master.Process is null ? "" : Term.Master,
            "last-ok-ping-reply", $"{Now - _master.AnsweredAt}");
    }

    private RespValue Describe(SimulatedSentinel other) => Replies.Texts(
        "ip", other.Host, "port", $"{PodLayout.SentinelPort}", "runid", other.Host,
        "flags", Hears(other) && other.IsStarted ? "sentinel" : "sentinel,s_down");

    private void Reset()
    {
        _knownSentinels.Clear();
        _knownReplicas.Clear();
        _master = new(Now);
        // Monitoring the same term anew ends a failover that is under way.
        Monitor(Term);
    }

    private bool Agrees(SimulatedSentinel other) =>
        Hears(other) && other._master.IsDown && other.Term.Master == Term.Master;

    private bool Vote(long epoch)
    {
        if (epoch <= _votedEpoch || epoch < _epoch)
            return false;
        _epoch = epoch;
        _votedEpoch = epoch;
        _master.NextElectionAt = Now + (2 * _failoverTimeout);
        return true;
    }

    /// <summary>In a pause, a Sentinel's PUBLISH holds up its other commands, until it reconnects.</summary>
    private bool CanSendTo(SetMember member)
    {
        var isHeldUp = Now < member.Pause.Until && Now < member.Pause.From + (_world.DownAfter / 2);
        return Reaches(member) && member.IsStarted && !isHeldUp;
    }

    private bool IsObeyedBy(SetMember member) => CanSendTo(member) && member.ObeysSentinels && !member.IsSwitchingOver;

    private void Watch(SetMember master)
    {
        if (CanSendTo(master))
        {
            _master.AnsweredAt = Now;
            if (_master.Process != master.Process)
            {
                _master.RestartedAt = _master.Process is null ? null : Now;
                _master.Process = master.Process;
                _master.NextInfoAt = Now;
            }

            if (master.IsRunning)
                _master.RestartedAt = null;
            if (Now >= _master.NextInfoAt)
                ReadInfo(master);
        }

        var downAfter = _world.DownAfter;
        _master.IsDown = Now - _master.AnsweredAt > downAfter || Now - _master.RestartedAt > downAfter
            || Now - _master.DemotedAt > downAfter + (2 * InfoPeriod);
    }

    /// <summary>Learns of replicas, and corrects those that have followed another master for a while.</summary>
    private void ReadInfo(SetMember master)
    {
        _master.NextInfoAt = Now + InfoPeriod;
        _master.DemotedAt = master.IsMaster ? null : _master.DemotedAt ?? Now;
        if (master.IsMaster)
            _knownReplicas.AddRange([.. master.Replicas.Except(_knownReplicas)]);
        foreach (var replica in _knownReplicas)
        {
            if (!CanSendTo(replica) || replica.Upstream == master.Host)
            {
                _master.StrayingSince.Remove(replica);
                continue;
            }

            _master.StrayingSince.TryAdd(replica, Now);
            var isOverdue = Now - _master.StrayingSince[replica] > ConvertAfter;
            if (isOverdue && master.IsMaster && !_isPromoting && IsObeyedBy(replica))
                replica.Follow(master.Host);
        }
    }

    /// <param name="fields">Host, port, id and epoch of the sender; name, host, port and epoch of its master.</param>
    private void ReceiveHello(string[] fields) => ReceiveHello(
        (SimulatedSentinel)_world.FindPod(fields[0])!, new(long.Parse(fields[7]), fields[5]), long.Parse(fields[3]));

    private void ReceiveHello(SimulatedSentinel sender, Term term, long epoch)
    {
        if (!_knownSentinels.Contains(sender))
            _knownSentinels.Add(sender);
        _epoch = Math.Max(_epoch, epoch);
        if (term.Number > Term.Number)
            Monitor(term);
    }

    private void Monitor(Term term)
    {
        _world.Log($"{Host} names {term.Master} in term {term.Number}");
        if (_world.FindMember(Term.Master) is { } oldMaster && !_knownReplicas.Contains(oldMaster))
            _knownReplicas.Add(oldMaster);
        _knownReplicas.RemoveAll(replica => replica.Host == term.Master);
        if (term.Master != Term.Master)
            _master = new(Now);
        Term = new(term.Number, term.Master);
        _epoch = Math.Max(_epoch, term.Number);
        _isPromoting = false;
    }

    /// <summary>What a Sentinel has seen of its current master.</summary>
    private sealed class MasterView(long since)
    {
        public bool IsDown { get; set; }

        public long AnsweredAt { get; set; } = since;

        public long NextInfoAt { get; set; } = since;

        public long NextElectionAt { get; set; }

        /// <summary>Since when the master reports that it is a replica.</summary>
        public long? DemotedAt { get; set; }

        /// <summary>Since when a new process of the master has been loading.</summary>
        public long? RestartedAt { get; set; }

        public ServerProcess? Process { get; set; }

        /// <summary>Since when a replica has followed another master.</summary>
        public Dictionary<SetMember, long> StrayingSince { get; } = [];
    }
}
