using RedisInfra.Model.Sentinel.Failover;

namespace RedisInfra.Model.Tests.Sentinel.Failover;

/// <summary>The agent of a member. It hears the others one after another, and acts a little later.</summary>
internal sealed class SimulatedAgent(SetWorld world, SimulatedServer server, Func<MemberTurn, MemberDecision> plan)
{
    private static readonly MemberDecision s_none = MemberDecision.Hold("");
    private MemberDecision _last = s_none;
    private MemberReport? _running;
    private (MemberPhase, string?, Term, bool)? _told;
    private long _lastAt;
    private int _kills;

    /// <summary>What another agent gets to know about this member.</summary>
    public MemberReport? Answer(SimulatedNode asker) => !asker.Hears(server) ? null : server.HasAgent ? Read()
        : server is { IsMaster: true, IsFrozen: false } ? server.Report(Term.None) : null;

    public IEnumerable<int> Run()
    {
        while (true)
        {
            yield return _last.Step is MemberStep.Stay or MemberStep.Wait ? world.Between(100, 1_000) : 100;
            if (!server.HasAgent)
                continue;
            var (self, life) = (Read(), (server.Starts, server.AgentKills));
            Poke(self);
            if (self.Phase != MemberPhase.Running
                || !server.Asks(MemberPlanner.IsSettled(self, world.Servers.Length, SimulatedServer.Port)))
            {
                continue;
            }

            List<MemberReport> members = [];
            var (sentinels, pauseAt) = (world.SentinelReports(server), world.Between(0, world.Agents.Length));
            foreach (var peer in world.Agents)
            {
                if (pauseAt-- == 0)
                    yield return world.Between(1, 50);
                if ((peer == this ? self : peer.Answer(server)) is { } report)
                    members.Add(report);
            }

            // It may have waited for one that doesn't answer.
            if (members.Count < world.Agents.Length && world.OneIn(4))
                yield return world.Between(1, 1_000);
            var set = world.Observation(members, sentinels);
            var since = TimeSpan.FromMilliseconds(world.Now - _lastAt);
            var decision = plan(new(self, set, SimulatedServer.Port, _last, since, world.Time));
            if (decision != _last)
            {
                (_last, _lastAt) = (decision, world.Now);
                world.Log?.Invoke($"{server.Host} ({server.Data}): {decision.Step}, {decision.Reason}");
            }

            if (decision.Step is MemberStep.Stay or MemberStep.Wait)
                continue;
            yield return world.Between(1, 50);
            // A frozen server finds the command when it goes on.
            while (server.IsFrozen)
                yield return 500;
            if (life == (server.Starts, server.AgentKills) && server.Phase != MemberPhase.Stopped)
                Do(decision);
        }
    }

    private MemberReport Read()
    {
        if (_kills != server.AgentKills)
            (_kills, _running, _last, _told) = (server.AgentKills, null, s_none, null);
        var phase = server.IsFrozen ? MemberPhase.Silent : server.Phase;
        if (phase == MemberPhase.Running)
        {
            _running = server.Report();
            return _last.Step is MemberStep.Stand or MemberStep.Promote
                ? _running with { IsCandidate = true } : _running;
        }

        _last = s_none;
        return _running is null ? new(server.Host, phase, server.History.Of(null))
            : _running with { Phase = phase, IsLeaving = server.IsLeaving };
    }

    private void Poke(MemberReport self)
    {
        if (_told == (self.Phase, self.Upstream, self.Term, self.IsLeaving))
            return;
        _told = (self.Phase, self.Upstream, self.Term, self.IsLeaving);
        foreach (var node in world.Nodes)
            node.IsPoked |= server.Hears(node);
    }

    private void Do(MemberDecision decision)
    {
        switch (decision.Step)
        {
            case MemberStep.Follow when !server.IsHandingOver:
                server.Follow(decision.Other!);
                break;
            case MemberStep.Join:
                (server.HasJoined, server.HasPriority) = (true, !server.IsLeaving);
                break;
            case MemberStep.Detach when !server.IsHandingOver:
                (server.HasJoined, server.HasPriority) = (false, false);
                server.Follow(SimulatedServer.Nobody);
                break;
            case MemberStep.Promote or MemberStep.NoteTerm:
                if (decision.Step == MemberStep.Promote)
                    server.Promote();
                server.History = server.History.With(decision.Term! with { ReplicationId = server.Stream.Id });
                break;
            case MemberStep.Decline:
                server.HasPriority = false;
                break;
            case MemberStep.HandOver:
                world.Begin(server.HandOver(world.Server(decision.Other)!));
                break;
            case MemberStep.AbortHandover when server.IsHandingOver:
                server.Promote();
                server.EndHandover();
                break;
            case MemberStep.Stop:
                server.StopIn(0);
                break;
        }
    }
}
