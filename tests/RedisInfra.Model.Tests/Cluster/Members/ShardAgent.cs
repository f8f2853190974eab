using RedisInfra.Model.Cluster.Members;

namespace RedisInfra.Model.Tests.Cluster.Members;

/// <summary>Does what the planners decide, as the real agent does. Answers and orders may be lost.</summary>
internal sealed class ShardAgent(ShardWorld world, ShardMember own)
{
    private MasterMark? _mark;
    private (NodeDecision Decision, int Time)? _order;
    private int? _ended, _handing;

    public int DownUntil { get; set; }

    /// <summary>Whether the pod that replaces this one has a new disk.</summary>
    public bool IsEphemeral { get; set; }

    public string Reason { get; private set; } = "";

    private NodeOrder? Order =>
        _order is var (decision, time) ? new(decision.Step, decision.Replica!, Since(time)) : null;

    public void Step()
    {
        if (world.Now < DownUntil)
            (_mark, _order, _ended, _handing) = (null, null, null, null);
        else if (own.IsLeaving && !own.IsRunning)
            Stop();
        else if (!own.HasProcess)
            BeforeStart();
        else if (own.IsRunning && (_handing is not null || world.Now % 1_000 == 0))
            Watch();
    }

    private TimeSpan Since(int? time) => TimeSpan.FromMilliseconds(world.Now - time!.Value);

    private void Stop() => own.End(world.Random.Next(500, 4_000), isPod: true, IsEphemeral);

    private void BeforeStart()
    {
        if (_ended is null)
            (_ended, _order, _handing) = (world.Now, null, null);
        var known = own.Claim is null ? new([]) : world.TableOf(own.Name, own.Claim);
        var names = new MemberNames(
            own.Name, [.. world.Members.Where(other => other != own).Select(other => other.Name)], [ShardWorld.Others]);
        var turn = new StartTurn(names, known, own.Saved, TimeSpan.FromMilliseconds(world.NodeTimeout), Since(_ended))
        {
            Mark = _mark,
            ReplicationId = own.NotedId,
            Order = Order,
        };
        var answers = Ask(StartPlanner.Hosts(turn));
        if (turn.Saved is SavedData.Damaged && StartPlanner.CopyOf(known, answers) is not null)
        {
            own.Discard();
        }
        else if (Do(world.PlanStart(turn, answers)) == NodeStep.Start && world.Now >= own.WaitsFrom
            && turn.Saved is not SavedData.Damaged)
        {
            _ended = null;
            own.Start();
        }
    }

    private void Watch()
    {
        _mark = own.Mark;
        if (own.IsMaster || own.IsLinked)
            own.NotedId = own.Report.ReplicationId;
        if (own.Report is not { Nodes.Self: { } self } report
            || !(own.IsLeaving || (own.IsMaster && report.HasDiskError)))
        {
            _handing = null;
            if (own.IsLeaving)
                Stop();
            return;
        }

        if (_handing is null)
            (_handing, _order) = (world.Now, null);
        string[] online =
            [.. world.Members.Where(one => one.IsLinked && one.Claim?.Owner == own.Index).Select(one => one.Name)];
        var turn = new HandoverTurn(self, own.IsLeaving, online, Since(_handing))
        {
            ClosedFor = Since(_handing),
            Order = Order,
        };
        if (Do(world.PlanHandover(turn, Ask(online))) == NodeStep.Stop
            || (own.IsLeaving && turn.Waited > HandoverPlanner.StopWithin))
        {
            Stop();
        }
    }

    private NodeStep Do(NodeDecision decision)
    {
        if (Reason != decision.Reason)
            world.Log?.Invoke($"{world.Now} {own.Name}: {decision.Step}, {decision.Reason}");
        Reason = decision.Reason;
        if (decision.Nodes is { Self: { } self } nodes)
        {
            var owner = nodes.Find(self.MasterId ?? self.Id)!;
            own.Claim = new(world.Members.Single(member => member.Name == owner.Id).Index, owner.Epoch);
        }

        if (decision.Replica is { } replica)
        {
            _order = (decision, world.Now);
            if (world.Random.Next(20) > 0)
                world.Members.Single(member => member.Name == replica).Order(decision.Step);
        }

        return decision.Step;
    }

    private Dictionary<string, NodeReport> Ask(IEnumerable<string> hosts) => hosts
        .Select(host => (Host: host, Report: world.Random.Next(20) > 0 ? Ask(host) : null))
        .Where(one => one.Report is not null).ToDictionary(one => one.Host, one => one.Report!);

    private NodeReport? Ask(string host) => world.Members.FirstOrDefault(member => member.Name == host) switch
    {
        null => world.ReachesOthers(own) ? new(world.TableOf(host, world.Known)) : null,
        var other when !own.Reaches(other) => null,
        { IsRunning: true } other => other.Report,
        { HasProcess: false, Saved.IsEmpty: true } other when world.Now >= other.Agent.DownUntil =>
            new(Nodes: null) { IsNew = other.Claim is null },
        _ => null,
    };
}
