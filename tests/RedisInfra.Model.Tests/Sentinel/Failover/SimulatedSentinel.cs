using RedisInfra.Model.Sentinel.Failover;

namespace RedisInfra.Model.Tests.Sentinel.Failover;

/// <summary>A Sentinel and its agent. It monitors nothing while its term is <see cref="Term.None"/>.</summary>
internal sealed class SimulatedSentinel(SetWorld world, string host) : SimulatedNode(world, host)
{
    private const int ElectionTimeout = 10_000, InfoPeriod = 10_000, ConvertAfter = 8_000;
    private readonly int _failoverTimeout = world.OneIn(2) ? 10_000 : 60_000;
    private readonly SentinelAddress _address = new(host, 26379, host);
    private readonly List<SimulatedSentinel> _known = [];
    private readonly List<SimulatedServer> _replicas = [];
    private readonly Dictionary<SimulatedServer, long> _strayingSince = [];
    private long _epoch, _votedIn, _answeredAt, _infoAt, _electAt;
    private long? _demotedAt, _restartedAt;
    private int? _masterStarts;
    private bool _isMasterDown, _isPromoting;

    public Term Term { get; private set; } = Term.None;

    public SentinelReport Report() => new(_address, Term)
    {
        IsMasterDown = _isMasterDown,
        HasSeenReplica = _demotedAt is not null,
        IsPromoting = _isPromoting,
    };

    public void Restart(int downFor)
    {
        Monitor(Term.None);
        (_epoch, _votedIn, _electAt, _isPromoting) = (0, 0, 0, false);
        _known.Clear();
        _replicas.Clear();
        KillAgent(downFor);
    }

    public IEnumerable<int> Run()
    {
        for (var isSettled = false; ;)
        {
            yield return World.Between(500, 1_000);
            if (Asks(isSettled))
                isSettled = RunAgent();
            if (World.Server(Term.Master) is not { } master)
                continue;
            Watch(master);
            foreach (var other in _known)
            {
                if (Hears(other) && other.Term.Number >= 0 && World.OneIn(3))
                    other.Hello(this, Term, _epoch);
            }

            if (_isMasterDown && !_isPromoting && Now >= _electAt && _known.Any(Agrees))
                World.Begin(FailOver(isForced: false));
        }
    }

    /// <summary>An election, unless it is forced as by SENTINEL FAILOVER, and then a promotion.</summary>
    public IEnumerable<int> FailOver(bool isForced)
    {
        var (epoch, old) = (++_epoch, Term);
        (_votedIn, _electAt, _isPromoting) = (epoch, Now + (2 * _failoverTimeout), true);
        yield return World.Between(1, 100);
        var votes = 1 + _known.Count(other => Hears(other) && other.Term.Master == old.Master && other.Vote(epoch));
        var isLeader = isForced || (votes >= 2 && 2 * votes > _known.Count + 1);
        var best = _replicas.Where(one => isLeader && Commands(one) && one is { HasPriority: true, IsMaster: false })
            .MaxBy(one => one.Stream.Offset);
        yield return World.Between(1, 200);
        if (best is not null && ReferenceEquals(Term, old) && Obeys(best))
            best.Promote();
        yield return World.Between(1, 1_000);
        if (ReferenceEquals(Term, old) && best is { IsMaster: true } && Commands(best))
        {
            Monitor(new(epoch, best.Host));
            foreach (var replica in _replicas.Where(one => one.Host != old.Master && Obeys(one)))
                replica.Follow(best.Host);
        }
        else if (!isLeader || best is not null)
        {
            yield return isLeader ? _failoverTimeout : ElectionTimeout;
        }

        _isPromoting &= !ReferenceEquals(Term, old);
    }

    private bool Agrees(SimulatedSentinel other) =>
        Hears(other) && other._isMasterDown && other.Term.Master == Term.Master;

    private bool Vote(long epoch)
    {
        if (epoch <= _votedIn || epoch < _epoch)
            return false;
        (_epoch, _votedIn, _electAt) = (epoch, epoch, Now + (2 * _failoverTimeout));
        return true;
    }

    /// <summary>In a pause, its PUBLISH holds up its other commands, until it gives up the connection.</summary>
    private bool Commands(SimulatedServer server) => Reaches(server) && server.Phase != MemberPhase.Stopped
        && (Now >= server.Pause.Until || Now >= server.Pause.From + (World.DownAfter / 2));

    private bool Obeys(SimulatedServer server) =>
        Commands(server) && server is { Phase: MemberPhase.Running, HasJoined: true, IsHandingOver: false };

    private void Watch(SimulatedServer master)
    {
        if (Commands(master))
        {
            _answeredAt = Now;
            if (_masterStarts != master.Starts)
                (_restartedAt, _masterStarts, _infoAt) = (_masterStarts is null ? null : Now, master.Starts, Now);
            if (master.Phase == MemberPhase.Running)
                _restartedAt = null;
            if (Now >= _infoAt)
                ReadInfo(master);
        }

        _isMasterDown = Now - _answeredAt > World.DownAfter || Now - _restartedAt > World.DownAfter
            || Now - _demotedAt > World.DownAfter + (2 * InfoPeriod);
    }

    private void ReadInfo(SimulatedServer master)
    {
        (_infoAt, _demotedAt) = (Now + InfoPeriod, master.IsMaster ? null : _demotedAt ?? Now);
        if (master.IsMaster)
            _replicas.AddRange([.. master.Replicas.Except(_replicas)]);
        foreach (var replica in _replicas)
        {
            if (!Commands(replica) || replica.Upstream == master.Host)
                _strayingSince.Remove(replica);
            else if (!_strayingSince.TryAdd(replica, Now) && Now - _strayingSince[replica] > ConvertAfter)
                Convert(replica, master);
        }
    }

    private void Convert(SimulatedServer replica, SimulatedServer master)
    {
        if (master.IsMaster && !_isPromoting && Obeys(replica))
            replica.Follow(master.Host);
    }

    private void Hello(SimulatedSentinel sender, Term term, long epoch)
    {
        if (!_known.Contains(sender))
            _known.Add(sender);
        _epoch = Math.Max(_epoch, epoch);
        if (term.Number > Term.Number)
            Monitor(term);
    }

    private void Monitor(Term term)
    {
        World.Log?.Invoke($"{Host} names {term.Master} in term {term.Number}");
        if (World.Server(Term.Master) is { } old && !_replicas.Contains(old))
            _replicas.Add(old);
        _replicas.RemoveAll(one => one.Host == term.Master);
        if (term.Master != Term.Master)
        {
            (_answeredAt, _infoAt, _demotedAt, _restartedAt, _masterStarts) = (Now, Now, null, null, null);
            (_isMasterDown, _electAt) = (false, 0);
            _strayingSince.Clear();
        }

        (Term, _epoch, _isPromoting) = (new(term.Number, term.Master), Math.Max(_epoch, term.Number), false);
    }

    /// <summary>Whether there was nothing to do.</summary>
    private bool RunAgent()
    {
        var members = World.Agents.Select(agent => agent.Answer(this)).OfType<MemberReport>();
        var set = World.Observation([.. members], World.SentinelReports(this));
        if (Term.Number < 0)
        {
            if (SentinelPlanner.ToMonitor(set) is { Number: >= 0 } term)
                Monitor(term);
            return false;
        }

        var decision = SentinelPlanner.Next(Report(), [.. _known.Select(one => (one._address, !Hears(one)))], set);
        if (decision is { Step: SentinelStep.Tell, Term: { } told })
            Hello(World.Sentinels.First(one => one._address == decision.Sender), told, told.Number);
        else if (decision.Step != SentinelStep.Stay)
            Restart(World.Between(0, 1_000));
        return decision.Step == SentinelStep.Stay;
    }
}
