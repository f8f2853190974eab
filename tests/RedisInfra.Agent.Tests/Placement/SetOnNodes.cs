using RedisInfra.Agent.Tests.Harness;
using RedisInfra.Agent.Tests.Sentinel;
using RedisInfra.Contract.Placement;
using RedisInfra.Contract.Pods;

namespace RedisInfra.Agent.Tests.Placement;

/// <summary>A Sentinel set whose pods are placed at random, and the faults of its nodes and zones.</summary>
internal sealed class SetOnNodes
{
    /// <summary>The time after down-after in which a master that is cut off may still take writes.</summary>
    private const int FenceMargin = 2_500;

    /// <summary>Replication is asynchronous, so replicas may lack the writes just before a fault.</summary>
    private const int ReplicationDelay = 1_200;

    private readonly SetWorld _world;
    private readonly Place[] _nodes;

    public SetOnNodes(SetWorld world)
    {
        _world = world;
        // Faults last for more than twice down-after, so long values are expensive.
        if (!world.OneIn(6))
            world.DownAfter = Math.Min(world.DownAfter, 5_000);
        _nodes = Datacenter.Nodes(world.Between(3, 6), zones: 3);
        foreach (var pod in world.Pods)
            world.Datacenter.Put(pod, world.Pick(_nodes));

        // Sentinels learn of the replicas within 10 s.
        world.Recover();
        world.Pass(world.Between(12_000, 15_000));
        if (world.OneIn(3))
            Array.ForEach(world.Sentinels, sentinel => sentinel.VoteInVain());
    }

    private Datacenter Datacenter => _world.Datacenter;

    private int ElectionTime => (2 * _world.DownAfter) + 10_000;

    private int FenceTime => Math.Max(_world.DownAfter, 3_000) + FenceMargin;

    public void Run()
    {
        switch (_world.Seed % 10)
        {
            case 0:
                Drain();
                break;
            case 1:
                LoseService(PickDomain());
                break;
            case 2 or 3:
                PowerOff(PickDomain());
                break;
            case 4:
                Flap();
                break;
            case 5:
                Partition(PickDomain(), Traffic.All);
                break;
            case 6:
                CutOffSuccessor();
                break;
            case 7:
                Partition(PickDomain(), _world.OneIn(2) ? Traffic.Inbound : Traffic.Outbound);
                break;
            case 8:
                LoseMajority();
                break;
            default:
                Overlap();
                break;
        }
    }

    /// <summary>Cuts the master's node off for a long time.</summary>
    public void CutOffMaster() =>
        Partition(Datacenter.PlaceOf(_world.Master!).DomainOf(FailureDomainKind.Node), Traffic.All);

    /// <summary>
    /// Cuts the new master of a switchover off, perhaps with the old master, while its term isn't known to all. Only
    /// the writes before its fence are lost, and none of a master that the other side elects.
    /// </summary>
    public void CutOffSuccessor()
    {
        var master = _world.Master!;
        var successor = _world.Pick([.. _world.Members.Except([master])]);
        var oldTerms = successor.Files.Read(PodLayout.Terms);
        _world.Call(master, new AgentCall.SwitchOver(successor.Host));
        for (var left = 3_000; left > 0 && successor.Files.Read(PodLayout.Terms) == oldTerms; left--)
            _world.Pass(1);
        _world.Pass(_world.OneIn(2) ? 0 : _world.Between(0, 300));

        var gone = new Place("gone", Zone: null);
        Datacenter.Put(successor, gone);
        if (_world.OneIn(2))
            Datacenter.Put(master, gone);
        var faultAt = Begin(successor, side: [successor]);
        var duration = ElectionTime + _world.Between(1_000, 60_000);
        Datacenter.CutOff(gone.DomainOf(FailureDomainKind.Node), Traffic.All, duration);
        _world.Pass(duration);
        _world.Recover();
        RequireOnlyLost(successor, faultAt);
    }

    /// <summary>The master's link fails again and again. In the gaps, only new connections work.</summary>
    public void Flap()
    {
        var master = _world.Master!;
        var flapping = new Place("flapping", Zone: null);
        Datacenter.Put(master, flapping);
        Begin(master, side: [master]);
        for (var cuts = _world.Between(3, 8); cuts > 0; cuts--)
        {
            var duration = cuts == 1 ? ElectionTime : _world.Between(4_000, 6_000);
            Datacenter.CutOff(flapping.DomainOf(FailureDomainKind.Node), Traffic.Peers, duration);
            _world.Pass(duration + _world.Between(500, 2_000));
        }

        _world.Recover();
        var lost = _world.FindLostWrites().Where(write => write.Master == master).ToList();
        var span = lost.Count == 0 ? 0 : lost[^1].At - lost[0].At;
        Require(span <= FenceTime + ReplicationDelay, $"the writes of {span} ms are lost");
    }

    /// <summary>Evicts the pods of each node in turn, as the budgets allow. No write is lost or fenced.</summary>
    private void Drain()
    {
        _world.MayFence = false;
        foreach (var node in _nodes.Take(3))
        {
            var domain = node.DomainOf(FailureDomainKind.Node);
            while (Datacenter.PodsIn(domain) is [_, ..] pods)
            {
                foreach (var pod in pods.DistinctBy(pod => pod.Kind))
                {
                    pod.Delete();
                    Datacenter.Put(pod, _world.Pick([.. _nodes.Except([node])]));
                }

                _world.Pass(1_000);
                _world.Recover();
            }
        }
    }

    /// <summary>Without DNS or the API server, nothing happens, even if a replica ends meanwhile.</summary>
    private void LoseService(FailureDomain domain)
    {
        _world.MayFence = false;
        var duration = FenceTime + 15_000;
        Datacenter.CutOff(domain, _world.OneIn(2) ? Traffic.Dns : Traffic.ApiServer, duration);
        _world.Pick([.. _world.Members.Except([_world.Master!])]).Replace(duration);
        _world.Pass(duration);
        _world.Recover();
    }

    private void PowerOff(FailureDomain domain)
    {
        var master = _world.Master!;
        var survivors = _world.Pods.Except(Datacenter.PodsIn(domain)).ToList();
        if (!survivors.OfType<SetMember>().Any())
            return;

        var faultAt = Begin(master, survivors);
        var duration = ElectionTime + _world.Between(1_000, 20_000);
        Datacenter.PowerOff(domain, duration);
        _world.Pass(ElectionTime);
        RequireMasterIfQuorum(survivors);
        _world.Pass(duration - ElectionTime);
        _world.Recover();

        // Without an AOF, a master that returns before an election lacks its last writes.
        if (_world.Persistence == Persistence.Aof || HasQuorum(survivors))
            RequireOnlyLost(master, faultAt);
    }

    private void Partition(FailureDomain domain, Traffic traffic)
    {
        var master = _world.Master!;
        var inside = Datacenter.PodsIn(domain);
        var outside = _world.Pods.Except(inside).ToList();
        var faultAt = Begin(master, inside.Contains(master) ? inside : outside);
        var duration = ElectionTime + _world.Between(1_000, 40_000);
        Datacenter.CutOff(domain, traffic, duration);
        _world.Pass(ElectionTime);
        if (traffic == Traffic.All)
        {
            RequireMasterIfQuorum(inside);
            RequireMasterIfQuorum(outside);
        }

        // A fence must outlast the agent that has closed it.
        if (master.IsFenced && _world.OneIn(2))
            master.KillAgent(_world.Between(100, 3_000));
        _world.Pass(duration - ElectionTime);
        _world.Recover();
        RequireOnlyLost(master, faultAt);
    }

    /// <summary>
    /// All pods but one member and at most one Sentinel are lost, and a person confirms that. The lost pods either end,
    /// or run on where nobody reaches them. The member takes writes, and keeps them when the others return.
    /// </summary>
    private void LoseMajority()
    {
        var survivor = _world.Pick(_world.Members);
        var lost = _world.Pods.Except([survivor, .. _world.Sentinels.Take(_world.Between(0, 2))]).ToList();
        var gone = new Place("gone", Zone: null);
        lost.ForEach(pod => Datacenter.Put(pod, gone));
        _world.MayLoseWrites = true;
        var restarts = _world.Persistence == Persistence.Aof && _world.OneIn(2);
        var duration = ElectionTime + (restarts ? 120_000 : 30_000);
        var hosts = new AgentCall.IgnoreLost([.. lost.Select(pod => pod.Host)]);
        Require(_world.Call(survivor, hosts).Outcome == AgentOutcome.Refused, "pods that answer count as lost");

        if (_world.OneIn(2))
            Datacenter.PowerOff(gone.DomainOf(FailureDomainKind.Node), duration);
        else
            Datacenter.CutOff(gone.DomainOf(FailureDomainKind.Node), Traffic.All, duration);
        var returnAt = _world.Now + duration;
        if (restarts)
            survivor.Replace(1_000);
        _world.Pass(ElectionTime + 10_000);
        while (!survivor.IsRunning)
            _world.Pass(1_000);
        Require(!survivor.IsMaster || survivor.IsFenced, $"{survivor.Host} takes writes without a quorum");

        Require(_world.Call(survivor, hosts).Outcome == AgentOutcome.Done, "the lost pods aren't ignored");
        if (_world.OneIn(2))
            survivor.KillAgent(_world.Between(100, 3_000));
        _world.Pass(10_000);
        Require(survivor is { IsMaster: true, IsFenced: false }, $"{survivor.Host} takes no writes");

        var servingSince = _world.Now;
        _world.ConnectedMember = survivor;
        _world.Pass((int)(returnAt - _world.Now));
        _world.Recover();
        var undone = _world.FindLostWrites().Any(write => write.Master == survivor && write.At >= servingSince);
        Require(!undone, $"the election of {survivor.Host} is undone");
    }

    /// <summary>Two faults overlap in any way. The set keeps its keys, and recovers.</summary>
    private void Overlap()
    {
        _world.MayLoseWrites = true;
        var endAt = _world.Now;
        for (var fault = 0; fault < 2; fault++)
        {
            var duration = _world.Between(1_000, ElectionTime + 30_000);
            endAt = Math.Max(endAt, _world.Now + duration);
            if (_world.OneIn(3))
                Datacenter.PowerOff(PickDomain(), duration);
            else
                Datacenter.CutOff(PickDomain(), (Traffic)_world.Between(1, (int)Traffic.All + 1), duration);
            _world.Pass(_world.Between(0, duration));
        }

        _world.Pass((int)Math.Max(0, endAt - _world.Now));
        _world.Recover();
    }

    /// <summary>Allows what a fault may cost, and returns the time of the fault.</summary>
    /// <param name="master">The master before the fault.</param>
    /// <param name="side">Pods that still reach each other.</param>
    private long Begin(SetMember master, List<SimulatedPod> side)
    {
        var keepsQuorum = side.Contains(master) && HasQuorum(side);
        _world.MayFence = !keepsQuorum;
        _world.MayLoseWrites = !keepsQuorum;
        _world.ConnectedMember = master;
        return _world.Now;
    }

    private bool HasQuorum(List<SimulatedPod> side) =>
        2 * _world.Sentinels.Count(side.Contains) > _world.Sentinels.Length || _world.Members.All(side.Contains);

    private void RequireMasterIfQuorum(List<SimulatedPod> side)
    {
        var members = side.OfType<SetMember>().ToList();
        if (members.Count > 0 && HasQuorum(side))
            Require(members.Any(member => member is { IsMaster: true, IsFenced: false }), "no master is elected");
    }

    private void RequireOnlyLost(SetMember master, long faultAt)
    {
        foreach (var write in _world.FindLostWrites())
        {
            var after = write.At - faultAt;
            var isUnreplicated = after is >= -ReplicationDelay and <= 0;
            var isBeforeFence = write.Master == master && after > 0 && after <= FenceTime;
            var failure = $"a write is lost that {write.Master.Host} took {after} ms after the fault";
            Require(isUnreplicated || isBeforeFence, failure);
        }
    }

    private void Require(bool condition, string failure)
    {
        if (!condition)
            throw _world.Fail(failure);
    }

    /// <summary>A node or a zone, often with the master.</summary>
    private FailureDomain PickDomain()
    {
        var master = _world.Members.FirstOrDefault(member => member.IsMaster && _world.OneIn(2));
        var place = master is null ? _world.Pick(_nodes) : Datacenter.PlaceOf(master);
        return place.DomainOf(_world.OneIn(2) ? FailureDomainKind.Node : FailureDomainKind.Zone);
    }
}
